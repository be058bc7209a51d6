/** Shows an answer of the server without keeping it on the device. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { now } from "../../core/time/clock.ts";
import { Loaded } from "../../ui/loaded.tsx";

type Fresh<T> = {
  read: () => Promise<T>;
  /** Pause before reading again. Without it, the answer is read once. */
  every_ms?: number;
  /** Each change of this number reads the answer again. */
  revision?: number;
  children: (value: T) => ComponentChildren;
};

export const Fresh = <T,>({ read, every_ms, revision, children }: Fresh<T>) => {
  const state = useSignal<{ value?: T; at?: number; problem?: string }>({});
  const turn = useRef(0);
  const load = async () => {
    const own = ++turn.current;
    const next = await read().then(
      (value) => ({ value, at: now() }),
      (error: unknown) => ({ ...state.peek(), problem: explain(error).text }),
    );
    // An answer that was overtaken by a later request is ignored.
    if (own === turn.current) state.value = next;
  };
  useEffect(() => void load(), [revision]);
  useEffect(() => {
    const timer = every_ms && setTimeout(load, every_ms);
    return () => clearTimeout(timer);
  }, [state.value]);
  const { value, at, problem } = state.value;
  return (
    <Loaded value={value} at={at} problem={problem} onRetry={load}>
      {children}
    </Loaded>
  );
};
