/**
 * Events of the city, from one stream that all pages share. An event only says that data must be
 * loaded again.
 */

import { useEffect, useRef } from "preact/hooks";
import { follow } from "../../core/api/follow.ts";
import type { Event } from "../../core/schema.ts";

/**
 * Types of events that pages need. Frequent ones without use here, such as quotes, are left out.
 */
const TYPES = [
  "order.*",
  "delivery.*",
  "offer.*",
  "payment.*",
  "refund.*",
  "claim.*",
  "rating.*",
  "fraud.*",
  "decision.*",
  "courier.*",
  "restaurant.*",
  "account.*",
  "mark.*",
  "role.*",
  "coupon.put",
  "payout.*",
  "city.terms_changed",
];
/**
 * Minimum time between two calls for the same page, because a busy city has events all the time.
 */
const REST_MS = 3_000;

type Listener = { wants: (event: Event) => boolean; look: () => void };
const listeners = new Set<Listener>();

/** Follows the events of the city until `signal` ends it. */
export const followCity = (signal: AbortSignal): Promise<void> =>
  follow(
    "GET /v1/events/stream",
    { query: { types: TYPES.join() }, signal },
    {
      onEvent: (event) => {
        for (const { wants, look } of listeners) if (wants(event)) look();
      },
      // Events may have been missed, so all data is loaded again.
      onOpen: () => {
        for (const { look } of listeners) look();
      },
    },
  );

/**
 * Limits how often a function runs: at once, and then again after a pause at the earliest. The last
 * call is never dropped.
 */
export const seldom = (act: () => unknown, rest = REST_MS) => {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isWanted = false;
  const go = () => {
    if (timer !== undefined) {
      isWanted = true;
      return;
    }
    isWanted = false;
    void act();
    timer = setTimeout(() => {
      timer = undefined;
      if (isWanted) go();
    }, rest);
  };
  return { go, stop: () => clearTimeout(timer) };
};

/** Calls `look` after an event whose type begins with one of these, or which is about this id. */
export const useTold = (about: { types?: string[]; id?: string }, look: () => unknown) => {
  const { types = [""], id } = about;
  // A page with a filter passes another function when the filter changes.
  const newest = useRef(look);
  newest.current = look;
  useEffect(() => {
    const { go, stop } = seldom(() => newest.current());
    const wants = ({ type, subject, data }: Event) =>
      types.some((beginning) => type.startsWith(beginning)) &&
      (id === undefined || subject === id || Object.values(data ?? {}).includes(id));
    const listener = { wants, look: go };
    listeners.add(listener);
    return () => {
      stop();
      listeners.delete(listener);
    };
  }, [types.join(), id]);
};
