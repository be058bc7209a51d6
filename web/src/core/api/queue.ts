/**
 * Queue for changes that were made without a network. They are stored on the device, and sent in
 * order and only once.
 *
 * An entry is removed only after the server has answered. Its idempotency key is created when it is
 * added, so that an entry without an answer can be sent again. Entries that the device cannot
 * store stay in memory, are sent all the same, and are stored as soon as it can.
 */

import { computed, signal } from "@preact/signals";
import { alone } from "../device/alone.ts";
import { keptAs, large, small } from "../device/device.ts";
import { CallError, type Refusal } from "./call-error.ts";
import { connection } from "./connection.ts";
import { pauseFor } from "./nodes.ts";
import { atMost } from "./patience.ts";
import { drawKey } from "./requests.ts";

const PAUSE_FIRST_MS = 1_000;
const PAUSE_LONGEST_MS = 30_000;
/** Maximum time that the user waits for the storage. */
const STORE_MS = 2_000;
/** Time between two comparisons with the storage while there are entries. */
const LOOK_MS = 6_000;
/** Number of removed entries whose keys are remembered. */
const REMOVED_KEPT = 300;

/** A change that waits to be sent, or that was rejected. */
export type Entry<Work> = {
  /** Key of the entry, which is also its `Idempotency-Key`. */
  key: string;
  /** Account that made the change. No other account sends it. */
  owner: string;
  at: number;
  work: Work;
  /** Reason if the server has rejected the change. */
  refused?: Refusal;
};

/**
 * Results of the entries in a request, in the same order: the error, or `undefined` for success.
 */
export type Results = (Refusal | undefined)[];

type Settings<Work> = {
  /** Name of the queue in the storage of the device. */
  name: string;
  /** Entries wait only for earlier ones of the same lane. By default all have the same. */
  lane?: (work: Work) => string;
  /**
   * Maximum number of entries in one request. It can be a function that selects how many of the
   * waiting entries, the oldest first, fit into one request. The default is 1.
   */
  most?: number | ((waiting: Entry<Work>[]) => number);
  /**
   * Sends entries to the server. If it throws, they are sent again later, unless the error is a
   * rejection.
   */
  send: (entries: Entry<Work>[], signal: AbortSignal) => Promise<Results>;
};

export class Queue<Work> {
  readonly #settings: Settings<Work>;
  /** Entries, the oldest first. */
  readonly #entries = signal<Entry<Work>[]>([]);
  /** Keys of the entries that are only in memory. */
  readonly #unstoredKeys = signal<string[]>([]);
  /** Entries that were not sent yet, the oldest first. */
  readonly waiting = computed(() => this.#entries.value.filter(({ refused }) => !refused));
  /** Entries that the server has rejected. The user sees the reason and can dismiss them. */
  readonly refused = computed(() => this.#entries.value.filter(({ refused }) => refused));
  /** Waiting entries that would be lost if the page were closed. */
  readonly unstored = computed(() =>
    this.waiting.value.filter(({ key }) => this.#unstoredKeys.value.includes(key)),
  );
  /** Ends the pauses of a running queue. */
  #woken = new AbortController();
  #read: Promise<void> | undefined;
  #isRead = false;
  #newest = 0;

  constructor(settings: Settings<Work>) {
    this.#settings = settings;
  }

  /** Reads the entries from the device, for pages that show them before the queue runs. */
  open(): Promise<void> {
    this.#read ??= atMost(STORE_MS, this.#look());
    return this.#read;
  }

  /** Adds a change. Afterwards it survives a reload, unless it is among the `unstored`. */
  async add(owner: string, work: Work): Promise<Entry<Work>> {
    await this.open();
    const at = Date.now();
    // Keys are sorted by the time of their creation, even if the device's clock was set back.
    this.#newest = Math.max(this.#newest + 1, at);
    const order = this.#newest.toString().padStart(15, "0");
    const entry: Entry<Work> = { key: `${order}-${drawKey()}`, owner, at, work };
    await atMost(STORE_MS, this.#store(entry));
    this.#show([entry]);
    this.#wake();
    return entry;
  }

  /** Removes a rejected entry, or one that is taken back before it was sent. */
  async dismiss(key: string): Promise<void> {
    small.write(this.#removedName, [...this.#removed().slice(-REMOVED_KEPT), key]);
    this.#show([]);
    void large.forget("work", this.#place(key)).catch(() => undefined);
  }

  /** Sends the entries of this account until `signal` ends it. */
  async run(owner: string, signal: AbortSignal): Promise<void> {
    const wake = () => this.#wake();
    const look = ({ key }: StorageEvent) => {
      if (key === keptAs(this.#removedName)) this.#show([]);
      if (key === keptAs(this.#settings.name)) void this.#look();
    };
    if (typeof window !== "undefined") {
      window.addEventListener("online", wake, { signal });
      window.addEventListener("storage", look, { signal });
    }
    signal.addEventListener("abort", wake);
    // A phone that leaves a cellar does not always report that it is online.
    const unwatch = connection.subscribe((state) => state === "on" && wake());
    await this.open();
    const running = new Map<string, Promise<unknown>>();
    while (!signal.aborted) {
      for (const lane of this.waiting.value.map((entry) => this.#laneOf(entry))) {
        if (running.has(lane)) continue;
        const end = () => running.delete(lane);
        running.set(lane, this.#drain(owner, lane, signal).finally(end));
      }
      // This also takes over what another tab has added and not sent.
      await this.#rest(LOOK_MS);
      if (!this.#isRead || this.#entries.value.length > 0) void this.#look();
    }
    unwatch();
    await Promise.all(running.values());
  }

  async #drain(owner: string, lane: string, signal: AbortSignal): Promise<void> {
    const { name, most = 1 } = this.#settings;
    const mine = () =>
      this.waiting.value.filter((entry) => entry.owner === owner && this.#laneOf(entry) === lane);
    const sendNext = async () => {
      // Another tab may have sent some of the entries meanwhile.
      this.#show([]);
      const entries = mine();
      if (entries.length === 0 || signal.aborted) return;
      const count = typeof most === "number" ? most : most(entries);
      await this.#send(entries.slice(0, Math.max(count, 1)), signal);
    };
    for (let pause = PAUSE_FIRST_MS; !signal.aborted && mine().length > 0;) {
      try {
        await alone(keptAs(`queue.${name}.${lane}`), sendNext);
        pause = PAUSE_FIRST_MS;
      } catch {
        if (signal.aborted) return;
        await this.#rest(pause);
        pause = Math.min(pause * 2, PAUSE_LONGEST_MS);
      }
    }
  }

  async #send(entries: Entry<Work>[], signal: AbortSignal): Promise<void> {
    const refusal = (error: unknown): Results => {
      if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
      const { problem } = error.failure;
      // An expired login is no answer to a change, which waits for the next login.
      if (problem.status === 401) throw error;
      return entries.map(() => problem);
    };
    const results = await this.#settings.send(entries, signal).catch(refusal);
    for (const [place, entry] of entries.entries()) {
      const refused = results[place];
      if (refused) {
        this.#show([{ ...entry, refused }]);
        void this.#store({ ...entry, refused });
      } else void this.dismiss(entry.key);
    }
  }

  #wake() {
    this.#woken.abort();
    this.#woken = new AbortController();
  }

  /** Waits until there is a new entry, or until this time is over. */
  #rest(ms: number): Promise<void> {
    return pauseFor(ms, this.#woken.signal).catch(() => undefined);
  }

  /** Adds or replaces entries, and drops those that any tab has removed. */
  #show(changed: Entry<Work>[]) {
    const all = new Map([...this.#entries.value, ...changed].map((entry) => [entry.key, entry]));
    for (const key of this.#removed()) all.delete(key);
    this.#entries.value = [...all.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  async #store(entry: Entry<Work>): Promise<void> {
    const others = () => this.#unstoredKeys.value.filter((key) => key !== entry.key);
    this.#unstoredKeys.value = [...others(), entry.key];
    try {
      await large.write("work", this.#place(entry.key), entry);
      this.#unstoredKeys.value = others();
      small.write(this.#settings.name, drawKey());
    } catch {
      // The next look tries again.
    }
  }

  /** Learns the entries of earlier pages and other tabs, and stores those that the device lacks. */
  async #look(): Promise<void> {
    const before = this.waiting.value;
    const stored = await large.all<Entry<Work>>("work", this.#place("")).catch(() => undefined);
    this.#isRead = stored !== undefined;
    const known = new Map(this.#entries.value.map((entry) => [entry.key, entry]));
    const isNews = ({ key, refused }: Entry<Work>) =>
      !this.#unstoredKeys.value.includes(key) &&
      (!known.has(key) || (refused && !known.get(key)?.refused));
    this.#show(stored?.filter(isNews) ?? []);
    this.#newest = Math.max(this.#newest, Number.parseInt(stored?.at(-1)?.key ?? "0", 10));
    const keys = new Set(stored?.map(({ key }) => key));
    for (const entry of before) {
      const isLacking = !keys.has(entry.key) || this.unstored.value.includes(entry);
      if (isLacking && this.waiting.value.includes(entry)) void this.#store(entry);
    }
    for (const key of this.#removed().filter((one) => keys.has(one))) {
      void large.forget("work", this.#place(key)).catch(() => undefined);
    }
  }

  /**
   * Keys of removed entries. They tell an entry that was sent or taken back from one that the
   * storage has lost, or has failed to delete.
   */
  #removed(): string[] {
    return small.read(this.#removedName) ?? [];
  }

  get #removedName(): string {
    return `${this.#settings.name}.removed`;
  }

  #laneOf({ work }: Entry<Work>): string {
    return this.#settings.lane?.(work) ?? "";
  }

  #place(key: string): string {
    return `${this.#settings.name}/${key}`;
  }
}
