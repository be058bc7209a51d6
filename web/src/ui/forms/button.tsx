/** Button, or link that looks like one. Each page has at most one of the kind `main`. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { shared } from "../../core/texts/shared/index.ts";
import { Icon, type IconName } from "../icon.tsx";
import { showInvalidField } from "./invalid.ts";
import "./button.css";

type Look = {
  /** Appearance: `quiet` has no border, and `bad` is for actions that delete something. */
  kind?: "main" | "plain" | "quiet" | "bad";
  /** Whether the button is large, for restaurants and couriers. */
  large?: boolean;
  /** Whether the button uses the full width. */
  wide?: boolean;
  icon?: IconName;
  /** Text for screen readers, if the visible one is not sufficient, as for "+5 min". */
  label?: string;
  children?: ComponentChildren;
};
type Pressed = Look & {
  /**
   * Action of the button. Until its promise is fulfilled, the button shows "Sending" and is
   * disabled, so that a double tap does nothing twice.
   */
  onPress: () => unknown;
  disabled?: boolean;
  /** Whether the option is selected, for a button that switches it on and off. */
  pressed?: boolean;
  /** Stops the action while a field nearby is invalid. This is the default for the kind `main`. */
  saves?: boolean;
};

const classOf = ({ kind = "plain", large, wide, icon, children }: Look) =>
  ["button", kind, large && "large", wide && "wide", icon && children === undefined && "round"]
    .filter(Boolean)
    .join(" ");

export const Button = (props: Pressed) => {
  const isBusy = useSignal(false);
  const press = async ({ currentTarget }: { currentTarget: Element }) => {
    if (isBusy.value || props.disabled) return;
    if ((props.saves ?? props.kind === "main") && showInvalidField(currentTarget)) return;
    const done = props.onPress();
    if (!(done instanceof Promise)) return;
    isBusy.value = true;
    try {
      await done;
    } finally {
      isBusy.value = false;
    }
  };
  return (
    <button
      type="button"
      class={classOf(props)}
      disabled={props.disabled}
      aria-disabled={isBusy.value || undefined}
      aria-pressed={props.pressed}
      aria-label={props.label}
      onClick={press}
    >
      {isBusy.value ? <Busy /> : props.icon && <Icon name={props.icon} />}
      {props.children}
    </button>
  );
};

const Busy = () => (
  <span class="busy" role="status">
    <span class="heard">{shared("sending")}</span>
  </span>
);

/** Button that submits its form, unless a field is invalid. `busy` comes from the form. */
export const Submit = (props: Look & { busy?: boolean; disabled?: boolean }) => (
  <button
    type="submit"
    class={classOf({ kind: "main", ...props })}
    disabled={props.disabled}
    aria-disabled={props.busy || undefined}
    onClick={(event) => {
      // Enter in a field clicks this button, too.
      if (showInvalidField(event.currentTarget)) event.preventDefault();
    }}
  >
    {props.busy ? <Busy /> : props.icon && <Icon name={props.icon} />}
    {props.children}
  </button>
);

/** Link to another page that looks like a button. */
export const ButtonLink = (props: Look & { href: string }) => (
  <a class={classOf(props)} href={props.href} aria-label={props.label}>
    {props.icon && <Icon name={props.icon} />}
    {props.children}
  </a>
);
