/** Draft of a setting that is being edited, while other users may change the same setting. */

import { type Signal, signal } from "@preact/signals";
import { type Change, merge, same } from "./merge.ts";

export class Draft<T> {
  /** Value with the changes of this user. */
  readonly value: Signal<T>;
  /** Changes that other users have made since the form was opened. */
  readonly others: Signal<Change[]> = signal([]);
  /** Number of resets. As the key of a form, it also discards text that was not valid. */
  readonly resets = signal(0);
  /** Version on which the draft is based, for `If-Match`. */
  version: number;
  #base: Signal<T>;

  constructor(value: T, version: number) {
    this.value = signal(value);
    this.#base = signal(value);
    this.version = version;
  }

  /** Last value that was received from the server. */
  get base(): T {
    return this.#base.value;
  }

  get isChanged(): boolean {
    return !same(this.#base.value, this.value.value);
  }

  /**
   * Merges a new value from the server into the draft. Returns whether it contains changes of other
   * users.
   */
  arrive(theirs: T, version: number): boolean {
    this.version = version;
    if (same(this.#base.peek(), theirs)) return false;
    const { merged, changes } = merge(this.#base.peek(), this.value.peek(), theirs);
    if (!same(this.#base.peek(), this.value.peek())) {
      this.others.value = [...this.others.peek(), ...changes];
    }
    this.#base.value = theirs;
    this.value.value = merged;
    return changes.length > 0;
  }

  /** Discards the changes of this user. */
  reset() {
    this.value.value = this.#base.peek();
    this.others.value = [];
    this.resets.value++;
  }

  /** Changes the given fields of the draft. */
  set(members: Partial<T>) {
    this.value.value = { ...this.value.peek(), ...members };
  }
}
