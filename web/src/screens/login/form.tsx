/** Form of a login or an account setting, which shows each error at its field. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { t } from "../../core/texts/consent/index.ts";
import { Submit } from "../../ui/forms/button.tsx";

/** Errors by JSON pointer. The pointer "" stands for the whole form. */
export type Problems = Record<string, string | undefined>;

type AccountForm = {
  action: string;
  /** Sends the form. It throws the server's refusal, or returns errors that it found itself. */
  onSend: () => Promise<Problems | undefined> | Promise<void>;
  children: (problems: Problems) => ComponentChildren;
};

export const AccountForm = ({ action, onSend, children }: AccountForm) => {
  const problems = useSignal<Problems>({});
  const isBusy = useSignal(false);
  const form = useRef<HTMLFormElement>(null);
  // The field with the focus went away with the step before. A frame later, keys would be lost.
  useLayoutEffect(() => form.current?.querySelector("input")?.focus(), []);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy.value) return;
    isBusy.value = true;
    problems.value = {};
    try {
      problems.value = (await onSend()) ?? {};
    } catch (error) {
      const { text, fields } = explain(error);
      const link =
        error instanceof CallError && error.failure.kind === "refused"
          ? error.failure.problem.decision_url
          : undefined;
      problems.value =
        Object.keys(fields).length > 0
          ? fields
          : { "": text, link: typeof link === "string" ? link : undefined };
    } finally {
      isBusy.value = false;
    }
  };
  return (
    <form ref={form} class="stack" onSubmit={submit}>
      {children(problems.value)}
      {problems.value[""] && (
        <p class="problem" role="alert">
          {problems.value[""]}
        </p>
      )}
      {problems.value.link && (
        <a href={problems.value.link} target="_blank" rel="noopener">
          {t("read_why")}
        </a>
      )}
      <Submit wide large busy={isBusy.value}>
        {action}
      </Submit>
    </form>
  );
};
