/** Disables buttons for a moment after they appear, so that a double tap agrees to nothing. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";

const SETTLE_MS = 600;

export const Steady = ({ children }: { children: ComponentChildren }) => {
  const isNew = useSignal(true);
  useEffect(() => {
    const timer = setTimeout(() => {
      isNew.value = false;
    }, SETTLE_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <fieldset class="stack steady" disabled={isNew.value}>
      {children}
    </fieldset>
  );
};
