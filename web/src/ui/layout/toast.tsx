/** Short messages about events. Screen readers read each of them once. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { Icon, type IconName } from "../icon.tsx";
import "./toast.css";

type Toast = {
  text: string;
  kind?: "good" | "bad";
  /** Button for an action, such as to undo a change. */
  action?: { text: string; onPress: () => unknown };
};
type Shown = Toast & { id: number };

/** Time for which a message is shown. Messages with a button stay longer. */
const SHOWN_MS = 5_000;
const WITH_ACTION_MS = 10_000;
const SIGNS: Record<NonNullable<Toast["kind"]>, IconName> = { good: "check", bad: "alert" };

const shown = signal<Shown[]>([]);
const heard = signal("");
let count = 0;

/** Messages that are shown at the moment. */
export const toasts: ReadonlySignal<Toast[]> = shown;

/** Shows a message for a few seconds. Returns a function that removes it earlier. */
export const toast = (message: Toast) => {
  const id = ++count;
  // An equal message replaces the earlier one.
  shown.value = [...shown.value.filter(({ text }) => text !== message.text), { ...message, id }];
  announce(message.text);
  setTimeout(() => remove(id), message.action ? WITH_ACTION_MS : SHOWN_MS);
  return () => remove(id);
};

/**
 * Announces a change to screen readers that the page already shows, such as a new state of an
 * order.
 */
export const announce = (text: string) => {
  heard.value = text;
};

const remove = (id: number) => {
  shown.value = shown.value.filter((one) => one.id !== id);
};

/** Container for messages. The frame of the page contains it. */
export const Toasts = () => {
  const box = useRef<HTMLDivElement>(null);
  const newest = shown.value.at(-1)?.id;
  useEffect(() => {
    // This is repeated for each message, so that it appears above a dialog that was opened
    // meanwhile.
    if (box.current?.matches(":popover-open")) box.current.hidePopover();
    if (newest !== undefined) box.current?.showPopover();
  }, [newest]);
  return (
    <>
      <div ref={box} class="toasts" popover="manual" role="status" aria-live="off">
        {shown.value.map(({ id, text, kind, action }) => (
          <p key={id} class={kind ? `toast ${kind}` : "toast"}>
            {kind && <Icon name={SIGNS[kind]} />}
            <span class="grow">{text}</span>
            {action && (
              <button
                type="button"
                onClick={() => {
                  remove(id);
                  action.onPress();
                }}
              >
                {action.text}
              </button>
            )}
          </p>
        ))}
      </div>
      <p class="heard" aria-live="polite">
        {heard.value}
      </p>
    </>
  );
};
