/** Input field with its name above, a hint below, and an error message. */

import { type Signal, useSignal } from "@preact/signals";
import { useId } from "preact/hooks";
import { shared } from "../../core/texts/shared/index.ts";
import { Icon, type IconName } from "../icon.tsx";
import "./field.css";

type Field = {
  label: string;
  /** Usually a signal. The field writes each change into it. */
  value: { value: string };
  hint?: string;
  /** Error message of the server, for example `explain(error).fields["/phone"]`. */
  problem?: string;
  /** Reason why the typed text cannot be used. While it is set, the form is not saved. */
  invalid?: string;
  optional?: boolean;
  icon?: IconName;
  /** Hides the name if the context is clear, as for a search. Screen readers still read it. */
  bare?: boolean;
  /** Number of lines, for a field with several lines. */
  lines?: number;
  type?: "text" | "search" | "tel" | "email" | "password" | "date" | "time";
  onInput?: (value: string) => void;
  placeholder?: string;
  autocomplete?:
    | "name"
    | "tel"
    | "email"
    | "username"
    | "current-password"
    | "new-password"
    | "one-time-code"
    | "street-address"
    | "off";
  inputMode?: "text" | "numeric" | "decimal" | "tel" | "email";
  maxLength?: number;
  disabled?: boolean;
};

const OTHER_DIGITS = /[\u0660-\u0669\u06f0-\u06f9]/g;

/** Lets Enter press the only main button of a dialog or card, as a form does by itself. */
const saveOnEnter = (event: KeyboardEvent) => {
  const input = event.target as HTMLInputElement;
  if (event.key !== "Enter" || event.isComposing || input.form || input.type === "search") return;
  const mains = (
    input.closest("dialog, .terms") ?? input.closest(".card")
  )?.querySelectorAll<HTMLElement>("button.main");
  if (mains?.length !== 1) return;
  event.preventDefault();
  mains[0]?.click();
};

export const Field = (field: Field) => {
  const id = useId();
  const { label, value, hint, invalid, icon, lines, bare, optional } = field;
  const problem = invalid || field.problem;
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }) => {
    // Text from a spreadsheet brings tabs, which nobody sees and the server refuses.
    const keepsTabs = lines || field.type === "password";
    const text = keepsTabs ? currentTarget.value : currentTarget.value.replaceAll("\t", " ");
    // Arabic and Persian keyboards have their own digits, which nothing else here reads.
    value.value =
      field.inputMode || field.type === "tel"
        ? text.replace(OTHER_DIGITS, (it) => `${it.charCodeAt(0) % 16}`)
        : text;
    field.onInput?.(value.value);
  };
  const own = {
    id,
    onInput,
    placeholder: field.placeholder,
    maxLength: field.maxLength,
    disabled: field.disabled,
    value: value.value,
    "data-invalid": invalid ? "" : undefined,
    "data-empty": /date|time/.test(field.type ?? "") && !value.value ? "" : undefined,
    "aria-invalid": problem ? true : undefined,
    "aria-describedby": hint || problem ? `${id}-more` : undefined,
  };
  return (
    <div class={problem ? "field wrong" : "field"}>
      <label for={id} class={bare ? "heard" : "name"}>
        {label}
        {optional && <span class="soft"> ({shared("optional")})</span>}
      </label>
      <div class="box">
        {icon && <Icon name={icon} />}
        {lines ? (
          <textarea {...own} rows={lines} />
        ) : (
          <input
            {...own}
            // Input and text area have different types, but the same attributes here.
            type={(field.type ?? "text") as "text"}
            autocomplete={field.autocomplete}
            inputMode={field.inputMode}
            onKeyDown={saveOnEnter}
          />
        )}
      </div>
      {(problem || hint) && (
        <p id={`${id}-more`} class={problem ? "problem" : "soft small"}>
          {problem ? <Icon name="alert" /> : null}
          {problem ?? hint}
        </p>
      )}
    </div>
  );
};

/** Creates a signal for the value of a field. It exists as long as the component. */
export const useText = (first = ""): Signal<string> => useSignal(first);
