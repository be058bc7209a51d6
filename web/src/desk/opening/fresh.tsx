/** Shows an answer of the server without keeping it on the device. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { now } from "../../core/clock.ts";
import { explain } from "../../core/problems.ts";
import { Loaded } from "../../ui/loaded.tsx";

type Fresh<T> = {
  read: () => Promise<T>;
  /** Pause before reading again. Without it, the answer is read once. */
  every_ms?: number;
  children: (value: T) => ComponentChildren;
};

export const Fresh = <T,>({ read, every_ms, children }: Fresh<T>) => {
  const state = useSignal<{ value?: T; at?: number; problem?: string }>({});
  const load = async () => {
    try {
      state.value = { value: await read(), at: now() };
    } catch (error) {
      state.value = { ...state.peek(), problem: explain(error).text };
    }
  };
  useEffect(() => void load(), []);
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
