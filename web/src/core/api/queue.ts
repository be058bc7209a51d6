/**
 * Queue for changes that were made without a network. They are stored on the device, and sent in
 * order and only once.
 *
 * An entry is removed only after the server has answered. Its idempotency key is created when it is
 * added, so that an entry without an answer can be sent again.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { keptAs, large, small } from "../device/device.ts";
import { CallError, type Refusal } from "./call-error.ts";
import { pauseFor } from "./nodes.ts";
import { drawKey } from "./requests.ts";

const PAUSE_FIRST_MS = 1_000;
const PAUSE_LONGEST_MS = 30_000;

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
  readonly #waiting = signal<Entry<Work>[]>([]);
  readonly #refused = signal<Entry<Work>[]>([]);
  /** Ends the pause of a running queue. */
  #wake = () => {};
  #read: Promise<void> | undefined;
  #newest = 0;

  constructor(settings: Settings<Work>) {
    this.#settings = settings;
  }

  /** Entries that were not sent yet, the oldest first. */
  get waiting(): ReadonlySignal<Entry<Work>[]> {
    return this.#waiting;
  }

  /** Entries that the server has rejected. The user sees the reason and can dismiss them. */
  get refused(): ReadonlySignal<Entry<Work>[]> {
    return this.#refused;
  }

  /** Reads the entries from the device, for pages that show them before the queue runs. */
  open(): Promise<void> {
    return this.#begin();
  }

  /**
   * Stores a change on the device. After the promise is fulfilled, the change survives a reload.
   */
  async add(owner: string, work: Work): Promise<Entry<Work>> {
    await this.#begin();
    const at = Date.now();
    // Keys are sorted by the time of their creation, even if the device's clock was set back.
    this.#newest = Math.max(this.#newest + 1, at);
    const order = this.#newest.toString().padStart(15, "0");
    const entry: Entry<Work> = { key: `${order}-${drawKey()}`, owner, at, work };
    await large.write("work", this.#place(entry.key), entry);
    this.#waiting.value = [...this.#waiting.value, entry];
    this.#wake();
    // The queue may be running in another tab.
    small.write(this.#settings.name, entry.key);
    return entry;
  }

  /** Removes a rejected entry, or one that is taken back before it was sent. */
  async dismiss(key: string): Promise<void> {
    await large.forget("work", this.#place(key));
    this.#waiting.value = this.#waiting.value.filter((entry) => entry.key !== key);
    this.#refused.value = this.#refused.value.filter((entry) => entry.key !== key);
  }

  /** Sends the entries of this account until `signal` ends it. */
  async run(owner: string, signal: AbortSignal): Promise<void> {
    const wake = () => this.#wake();
    const look = ({ key }: StorageEvent) => {
      if (key === keptAs(this.#settings.name)) void this.#look().then(wake);
    };
    if (typeof window !== "undefined") {
      window.addEventListener("online", wake, { signal });
      window.addEventListener("storage", look, { signal });
    }
    signal.addEventListener("abort", wake);
    const work = () => this.#run(owner, signal);
    // Only one tab runs the queue. Two tabs would send the same entries at once.
    const locks = typeof navigator === "undefined" ? undefined : navigator.locks;
    const turn = locks?.request(keptAs(`queue.${this.#settings.name}`), { signal }, work) ?? work();
    await turn.catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
  }

  async #run(owner: string, signal: AbortSignal): Promise<void> {
    // Another tab may have sent some of the entries meanwhile.
    await this.#look();
    for (let pause = PAUSE_FIRST_MS; !signal.aborted; ) {
      const mine = this.#waiting.value.filter((entry) => entry.owner === owner);
      if (mine.length === 0) {
        await this.#rest();
        continue;
      }
      try {
        const { most = 1 } = this.#settings;
        const count = typeof most === "number" ? most : most(mine);
        await this.#send(mine.slice(0, Math.max(count, 1)), signal);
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
      return entries.map(() => problem);
    };
    const results = await this.#settings.send(entries, signal).catch(refusal);
    for (const [place, entry] of entries.entries()) {
      const refused = results[place];
      const name = this.#place(entry.key);
      await (refused
        ? large.write("work", name, { ...entry, refused })
        : large.forget("work", name));
      if (refused) this.#refused.value = [...this.#refused.value, { ...entry, refused }];
      this.#waiting.value = this.#waiting.value.filter((one) => one.key !== entry.key);
    }
  }

  /** Waits until there is a new entry, or until this time is over. */
  async #rest(ms?: number): Promise<void> {
    const woken = new AbortController();
    this.#wake = () => woken.abort();
    const forever = new Promise<void>((resolve) => {
      woken.signal.addEventListener("abort", () => resolve());
    });
    await (ms === undefined ? forever : pauseFor(ms, woken.signal).catch(() => undefined));
  }

  #begin(): Promise<void> {
    this.#read ??= this.#look();
    return this.#read;
  }

  async #look(): Promise<void> {
    const entries = await large.all<Entry<Work>>("work", this.#place(""));
    this.#newest = Math.max(this.#newest, Number.parseInt(entries.at(-1)?.key ?? "0", 10));
    this.#waiting.value = entries.filter((entry) => !entry.refused);
    this.#refused.value = entries.filter((entry) => entry.refused);
  }

  #place(key: string): string {
    return `${this.#settings.name}/${key}`;
  }
}
