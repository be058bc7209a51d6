/**
 * Remaining time until a deadline, by the server time. Screen readers do not read each second, but
 * can announce the end.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { countdown, time } from "../core/format.ts";
import { now } from "../core/time/clock.ts";
import "./countdown.css";

type Countdown = {
  until: string | number;
  /** Number of remaining seconds from which the countdown is red. */
  urgent_s?: number;
  /** Number of remaining seconds from which the countdown appears. Always, if absent. */
  shown_s?: number;
  onEnd?: () => void;
};

export const Countdown = ({ until, urgent_s = 30, shown_s, onEnd }: Countdown) => {
  const end = new Date(until).getTime();
  const left = useSignal((end - now()) / 1_000);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const tick = () => {
      left.value = (end - now()) / 1_000;
      if (left.value <= 0) return onEnd?.();
      // The next update is at the start of the next second, so that no second is skipped.
      timer = setTimeout(tick, (left.value * 1_000) % 1_000 || 1_000);
    };
    tick();
    return () => clearTimeout(timer);
  }, [end]);
  if (shown_s && left.value > shown_s) return null;
  return (
    <time
      class={left.value <= urgent_s ? "countdown number urgent" : "countdown number"}
      dateTime={new Date(end).toISOString()}
      title={time(end)}
    >
      {countdown(left.value)}
    </time>
  );
};
