/**
 * Dialog for an action that cannot be undone. It explains the consequences and asks for the
 * required data. If the server rejects the action, the dialog stays open and shows the error.
 */

import { type Signal, useSignal } from "@preact/signals";
import { type ComponentChildren, isValidElement } from "preact";
import { useRef } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";

import { drawKey } from "../../core/api/requests.ts";
import { t } from "../../core/texts/desk/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Button, Submit } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { closeOver, openOver } from "./over.ts";
import { type FieldWords, said } from "./said.ts";
import "./deed.css";

type Deed = {
  title: string;
  /** Description of the consequences in one or two sentences. */
  what?: ComponentChildren;
  /** Text of the button. It names the action, for example "Cancel order" instead of "OK". */
  act: string;
  /** Whether the action deletes something or cannot be undone. The button is then red. */
  bad?: boolean;
  /** Message after the action was successful. */
  done?: string;
  /**
   * Executes the action. The key prevents a double press from executing it twice. A returned text
   * replaces the message `done`, for example if a second operator must confirm the action. A
   * returned dialog replaces this one.
   */
  onDo: (key: string) => Promise<unknown>;
  /** Whether required data is missing, so that the button is disabled. */
  waits?: boolean;
  /** Names of the fields, for errors of the server. */
  words?: FieldWords;
  children?: ComponentChildren;
};

export const Deed = ({ title, what, act, bad, done, onDo, waits, words, children }: Deed) => {
  const problem = useSignal<string | undefined>();
  const isBusy = useSignal(false);
  const key = useRef(drawKey());
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy.value || waits) return;
    isBusy.value = true;
    problem.value = undefined;
    try {
      const more = await onDo(key.current);
      if (isValidElement(more)) return openOver(more);
      closeOver();
      const text = typeof more === "string" ? more : done;
      if (text) toast({ text, kind: "good" });
    } catch (error) {
      const isOpen = error instanceof CallError && error.failure.kind === "unknown";
      // After a rejection the next attempt gets a new key.
      if (!isOpen) key.current = drawKey();
      problem.value = said(error, words);
    } finally {
      isBusy.value = false;
    }
  };
  return (
    <Sheet title={title} onClose={closeOver}>
      <form class="stack deed" onSubmit={submit}>
        {what && <div class={bad ? "what bad" : "what"}>{what}</div>}
        {children}
        {problem.value && (
          <p class="problem" role="alert">
            {problem.value}
          </p>
        )}
        <div class="side wrap">
          <Submit kind={bad ? "bad" : "main"} busy={isBusy.value} disabled={waits}>
            {act}
          </Submit>
          <Button kind="quiet" onPress={closeOver}>
            {shared("back")}
          </Button>
        </div>
      </form>
    </Sheet>
  );
};

/**
 * Field for the reason of an action. It is stored in the audit log, and often sent to the people
 * concerned.
 */
export const Reason = ({ value, hint }: { value: Signal<string>; hint?: string }) => (
  <Field
    label={t("reason")}
    value={value}
    lines={2}
    maxLength={500}
    hint={hint ?? t("reason_for")}
  />
);

/** Field for the reason that the person concerned reads. */
export const Explanation = ({ value }: { value: Signal<string> }) => (
  <Field
    label={t("explanation")}
    hint={t("explanation_hint")}
    value={value}
    lines={2}
    maxLength={2000}
  />
);
