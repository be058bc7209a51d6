/** Repeats a request for content that changes without an event. */

import { useEffect, useRef } from "preact/hooks";

const POLL_MS = 15_000;

/** Calls `load` regularly while the page is visible, and when it becomes visible again. */
export const usePolling = (isWanted: boolean, load: () => unknown, every_ms = POLL_MS) => {
  const newest = useRef(load);
  newest.current = load;
  useEffect(() => {
    if (!isWanted) return;
    const poll = () => document.hidden || newest.current();
    const timer = setInterval(poll, every_ms);
    document.addEventListener("visibilitychange", poll);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", poll);
    };
  }, [isWanted]);
};
