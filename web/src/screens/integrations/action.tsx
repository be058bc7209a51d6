/** Dialog that confirms a change of a key or webhook, and then shows its secret once. */

import { useSignal } from "@preact/signals";
import type { ComponentChild, ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { CallError } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { t } from "../../core/texts/integrations/index.ts";
import { copyFrom } from "../../ui/copy.ts";
import { Button, Submit } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";

/** Opens a dialog, or closes it with `null`. */
export type Show = (sheet: ComponentChild) => void;
/** Restaurant of the keys or webhooks. Without one they belong to the city. */
export type Owned = { restaurant_id?: string; show: Show };

type Action = {
  title: string;
  show: Show;
  bad?: boolean;
  /** Disables the button, because data is missing. */
  waits?: boolean;
  /** Makes the change. It returns a new secret as text, or `null` if that was lost on the way. */
  onDo: (key: string) => Promise<unknown>;
  /** Loads the list again. */
  onDone: () => unknown;
  children: ComponentChildren;
};

const textOf = (error: unknown): string => {
  const { text, fields } = explain(error);
  return t.find(`wrong_${Object.keys(fields)[0]?.split("/")[1]}`) ?? text;
};

export const Action = ({ title, show, bad, waits, onDo, onDone, children }: Action) => {
  const problem = useSignal("");
  const secret = useSignal<string | null | undefined>(undefined);
  const isBusy = useSignal(false);
  const key = useRef(drawKey());
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy.value || waits) return;
    isBusy.value = true;
    try {
      const result = await onDo(key.current);
      void onDone();
      if (typeof result === "string" || result === null) secret.value = result;
      else show(null);
    } catch (error) {
      if (error instanceof CallError && error.failure.kind === "refused") key.current = drawKey();
      problem.value = textOf(error);
    } finally {
      isBusy.value = false;
    }
  };
  return (
    <Sheet title={title} onClose={() => show(null)}>
      {secret.value === undefined ? (
        <form class="stack" onSubmit={submit}>
          {children}
          {problem.value && (
            <p class="problem" role="alert">
              {problem.value}
            </p>
          )}
          <Submit kind={bad ? "bad" : "main"} busy={isBusy.value} disabled={waits}>
            {title}
          </Submit>
        </form>
      ) : (
        <Secret text={secret.value} />
      )}
    </Sheet>
  );
};

const Secret = ({ text }: { text: string | null }) => {
  const isCopied = useSignal(false);
  const shown = useRef<HTMLElement>(null);
  if (text === null) return <p role="alert">{t("secret_lost")}</p>;
  const copy = async () => {
    isCopied.value = await copyFrom(shown.current);
    if (!isCopied.value) toast({ text: t("copy_by_hand"), kind: "bad" });
  };
  return (
    <>
      <p role="status">{t("secret_once")}</p>
      <code ref={shown} class="card">
        {text}
      </code>
      <Button kind="main" onPress={copy}>
        {t(isCopied.value ? "copied" : "copy")}
      </Button>
    </>
  );
};
