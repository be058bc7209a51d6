/** Keeps the first page light: browsers would load even lazy pictures several screens ahead. */

import { signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";

const isPageUsed = signal(false);
for (const type of ["scroll", "pointerdown", "keydown"]) {
  const note = () => {
    isPageUsed.value = true;
  };
  globalThis.addEventListener?.(type, note, { capture: true, once: true, passive: true });
}

/** Says when to load the content of an element: once it is in view, or the user begins to act. */
export const useInView = () => {
  const ref = useRef<HTMLSpanElement>(null);
  const wasSeen = useSignal(false);
  const isWanted = isPageUsed.value || wasSeen.value;
  useEffect(() => {
    if (isWanted || !ref.current) return;
    const observer = new IntersectionObserver((entries) => {
      if (entries.some((entry) => entry.isIntersecting)) wasSeen.value = true;
    });
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, [isWanted]);
  return { ref, isWanted };
};
