/** List that is loaded page by page. Loaded rows stay visible while more are requested. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { said } from "./said.ts";

/** Answer of the API with one page of a list. */
export type Answered<T> = { data: T[]; next_cursor?: string | null; has_more?: boolean };
export type Ask<T> = (cursor: string | undefined) => Promise<Answered<T>>;

/** Maximum number of empty pages that one load skips. An empty page need not be the last one. */
const EMPTY_PAGES = 20;
/** Maximum number of rows in one request. */
export const PAGE = 100;

export class Rows<T> {
  readonly #ask: Ask<T>;
  readonly #all = signal<T[] | undefined>();
  readonly #problem = signal<string | undefined>();
  readonly #isLoading = signal(false);
  readonly #cursor = signal<string | undefined>();
  #turn = 0;

  constructor(ask: Ask<T>) {
    this.#ask = ask;
  }

  /** All loaded rows. `undefined` before the first answer. */
  get all(): T[] | undefined {
    return this.#all.value;
  }

  get problem(): string | undefined {
    return this.#problem.value;
  }

  get hasMore(): boolean {
    return this.cursor !== undefined;
  }

  /** Cursor of the next page. `undefined` at the end. */
  get cursor(): string | undefined {
    return this.#cursor.value;
  }

  /** True if the whole list was read and has no rows. */
  get isEmpty(): boolean {
    return this.all?.length === 0 && !this.hasMore && !this.problem;
  }

  get isLoading(): ReadonlySignal<boolean> {
    return this.#isLoading;
  }

  /**
   * Loads the list again from its start, with as many rows as before. The old rows stay visible
   * until then.
   */
  async again(): Promise<void> {
    const turn = ++this.#turn;
    const wanted = this.#all.peek()?.length ?? 0;
    await this.#read(turn, [], wanted);
  }

  /** Loads the next page. */
  async more(): Promise<void> {
    if (this.#isLoading.peek() || !this.hasMore) return;
    const all = this.#all.peek() ?? [];
    await this.#read(++this.#turn, all, all.length + 1, this.cursor);
  }

  async #read(turn: number, before: T[], wanted: number, from?: string) {
    this.#isLoading.value = true;
    this.#problem.value = undefined;
    try {
      let all = before;
      let cursor = from;
      for (let page = 0; ; page++) {
        const { data, next_cursor: next, has_more: hasMore } = await this.#ask(cursor);
        // The list was changed meanwhile, so this answer is ignored.
        if (turn !== this.#turn) return;
        all = [...all, ...data];
        cursor = (hasMore && next) || undefined;
        if (cursor && all.length < Math.max(wanted, 1) && page < EMPTY_PAGES) continue;
        this.#all.value = all;
        this.#cursor.value = cursor;
        return;
      }
    } catch (error) {
      if (turn === this.#turn) this.#problem.value = said(error);
    } finally {
      if (turn === this.#turn) this.#isLoading.value = false;
    }
  }
}

/** Returns the rows of a list for a component. Another name starts another list. */
export const useRows = <T>(name: string, ask: Ask<T>): Rows<T> => {
  const rows = useMemo(() => new Rows(ask), [name]);
  useEffect(() => void rows.again(), [rows]);
  return rows;
};
