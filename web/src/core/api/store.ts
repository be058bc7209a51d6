/**
 * Content of the pages. The last known content is shown at once, and then replaced by the answer of
 * the server. It is stored on the device, so that a page without a network can show it with its
 * age.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { large } from "../device/device.ts";
import { now } from "../time/clock.ts";
import type { Done } from "./nodes.ts";
import { untilAnswered } from "./until-answered.ts";

/** Maximum age of stored content. Older content is deleted when the app starts. */
const KEEP_MS = 14 * 24 * 3_600_000;

/** Maximum time that a request waits for the version that is stored on the device. */
const RECALL_MS = 50;

/** Time for which content counts as streamed. Streams confirm it at least every 30 seconds. */
const STREAMED_MS = 40_000;

/** Time for which an answer wins over older states. A restored city may use log indexes again. */
const OVERTAKEN_MS = 5_000;

type Stored<T> = { name: string; value: T; at: number; etag?: string };
/** Header with the known version, for routes that answer 304 if it is the current one. */
export type Known = { "If-None-Match"?: string };
export type Read<T> = (known: Known) => Promise<Done<T>>;

export class Content<T> {
  readonly #name: string;
  readonly #value = signal<T | undefined>();
  readonly #at = signal<number | undefined>();
  readonly #error = signal<unknown>();
  readonly #isLoading = signal(false);
  #etag: string | undefined;
  #loading: Promise<void> | undefined;
  #again: Promise<void> | undefined;
  /** Log index and time of the last answer. */
  #answered = { index: 0, at: 0 };
  /** Log index and time of the last state of a stream. */
  #streamed: { index: number; at: number } | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  /** Newest known content. `undefined` if it was never loaded. */
  get value(): T | undefined {
    return this.#value.value;
  }

  /** Time at which the server sent the content, in milliseconds. */
  get at(): number | undefined {
    return this.#at.value;
  }

  /** Error of the last attempt to load the content. `undefined` if it succeeded. */
  get error(): unknown {
    return this.#error.value;
  }

  get isLoading(): boolean {
    return this.#isLoading.value;
  }

  /** True if a stream keeps the content current, so that it needs no polling. */
  get isStreamed(): boolean {
    return this.#streamed !== undefined && now() - this.#streamed.at < STREAMED_MS;
  }

  /** Notes that a stream which sends only changes is alive. */
  confirm() {
    if (this.#streamed) this.#streamed.at = now();
  }

  /** Sets content from a stream, unless an answer was newer. */
  take(value: T, index: number) {
    if (index < this.#answered.index && now() - this.#answered.at < OVERTAKEN_MS) return;
    this.#streamed = { index, at: now() };
    this.set(value);
  }

  /**
   * Loads the content from the server. Calls at the same time share one request, so use `refresh`
   * after an event or a change. Errors are in `error`.
   */
  load(read: Read<T>): Promise<void> {
    this.#loading ??= this.#load(read).finally(() => {
      this.#loading = undefined;
      this.#isLoading.value = false;
    });
    return this.#loading;
  }

  /**
   * Loads the content, and repeats this until the server accepts or rejects the request, or
   * `signal` ends it.
   */
  async loadUntilAnswered(read: Read<T>, signal?: AbortSignal): Promise<void> {
    const load = async () => {
      await this.load(read);
      const error = this.#error.peek();
      if (error !== undefined) throw error;
    };
    // The caller finds the error in `error`.
    await untilAnswered(load, signal).catch(() => undefined);
  }

  /**
   * Loads the content again after an event. A request that is already running may return older
   * data, so this waits for its end first. Many events in a row cause only one request.
   */
  refresh(read: Read<T>): Promise<void> {
    this.#again ??= Promise.resolve(this.#loading).then(() => {
      this.#again = undefined;
      return this.load(read);
    });
    return this.#again;
  }

  /**
   * Sets content that is already known from another answer, such as an order after it was changed.
   */
  set(value: T, at = now(), etag?: string) {
    this.#value.value = value;
    this.#at.value = at;
    this.#etag = etag;
    this.#error.value = undefined;
    const stored: Stored<T> = { name: this.#name, value, at, etag };
    void large.write("content", this.#name, stored).catch(() => undefined);
  }

  /** Reads the content that is stored on the device, without a request to the server. */
  async recall(): Promise<void> {
    const stored = await large.read<Stored<T>>("content", this.#name).catch(() => undefined);
    if (stored === undefined || this.#value.peek() !== undefined) return;
    this.#value.value = stored.value;
    this.#at.value = stored.at;
    this.#etag = stored.etag;
  }

  async #load(read: Read<T>): Promise<void> {
    this.#isLoading.value = true;
    const before = this.#streamed;
    const recalled = this.#value.peek() === undefined ? this.recall() : undefined;
    // Opening the storage can take seconds on a busy device. The request does not wait that long.
    if (recalled) await Promise.race([recalled, new Promise((go) => setTimeout(go, RECALL_MS))]);
    try {
      const known = this.#etag ? { "If-None-Match": this.#etag } : {};
      const { value, status, etag, age_ms, index } = await read(known);
      // The stream has overtaken this answer.
      if (index && this.#streamed !== before && index < (this.#streamed?.index ?? 0)) return;
      this.#answered = { index: index ?? 0, at: now() };
      const kept = status === 304 ? this.#value.peek() : value;
      this.set(kept as T, now() - (age_ms ?? 0), etag ?? this.#etag);
    } catch (error) {
      await recalled;
      this.#error.value = error;
    }
  }
}

const contents = new Map<string, Content<unknown>>();

/**
 * Returns the content with this name. All callers share it. The name contains the ids of the
 * content.
 */
export const contentOf = <T>(name: string): Content<T> => {
  const found = (contents.get(name) as Content<T> | undefined) ?? new Content<T>(name);
  contents.set(name, found as Content<unknown>);
  return found;
};

/** Returns the content for a component, and loads it from the server when the page opens. */
export const useContent = <T>(name: string, read: Read<T>): Content<T> => {
  const content = contentOf<T>(name);
  useEffect(() => {
    const end = new AbortController();
    void content.loadUntilAnswered(read, end.signal);
    return () => end.abort();
  }, [name]);
  return content;
};

/** Deletes all content when the account changes, so that the next user cannot see it. */
export const forgetContent = async (): Promise<void> => {
  contents.clear();
  revision.value++;
  await large.clear("content").catch(() => undefined);
};

const revision = signal(0);
/** Increases when all content must be loaded again. The pages are then rendered from scratch. */
export const contentRevision: ReadonlySignal<number> = revision;

/** Deletes old content from the device. Called once after the start of the app. */
export const forgetOldContent = async (): Promise<void> => {
  const stored = await large.all<Stored<unknown>>("content", "").catch(() => []);
  const old = stored.filter(({ at }) => at < now() - KEEP_MS);
  await Promise.all(old.map(({ name }) => large.forget("content", name))).catch(() => undefined);
};
