/** Steps of the login dialog after a code was sent: the code, then a name or a password. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { isRefused } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import type { AwaitedCode } from "../../core/login/codes.ts";
import { enterCode, resetPassword } from "../../core/login/logins.ts";
import { digitsOf, sendCode } from "../../core/login/send-code.ts";
import { account, me } from "../../core/login/session.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { LegalConsent } from "./consent.tsx";
import { AccountForm } from "./form.tsx";

const useCodeSteps = ({ contact, purpose }: AwaitedCode) => {
  const step = useSignal<"code" | "name" | "password" | "new_password">("code");
  const code = useText();
  const name = useText();
  const password = useText();
  /** Error at the code's field. A code can also expire during a later step. */
  const wrong = useSignal<string | undefined>();
  const isResent = useSignal(false);
  const canKeep = useSignal(false);
  const redeem = async (digits: string) => {
    if (purpose === "reset") {
      await resetPassword(contact, digits, password.value);
      toast({ text: shared("password_saved"), kind: "good" });
      return;
    }
    const missing = await enterCode({
      login: contact,
      code: digits,
      name: (step.value !== "password" && name.value.trim()) || undefined,
      password: step.value.endsWith("password") ? password.value : undefined,
      keep: (canKeep.value && step.value === "password") || undefined,
    });
    canKeep.value = !!missing?.can_keep;
    if (missing) step.value = missing.needs_name ? "name" : "password";
  };
  const send = async () => {
    const digits = digitsOf(code.value);
    wrong.value = digits ? undefined : shared("code_short");
    try {
      if (digits) await redeem(digits);
    } catch (error) {
      if (!isRefused(error, "code_wrong")) throw error;
      step.value = "code";
      wrong.value = explain(error).text;
    }
  };
  const sendAgain = async () => {
    isResent.value = false;
    wrong.value = undefined;
    try {
      await sendCode(contact, purpose);
      code.value = "";
      isResent.value = true;
    } catch (error) {
      wrong.value = explain(error).text;
    }
  };
  return { step, code, name, password, wrong, isResent, send, sendAgain };
};

type CodeSteps = { awaited: AwaitedCode; isTest: boolean; children: ComponentChildren };

export const CodeSteps = ({ awaited, isTest, children }: CodeSteps) => {
  const { step, code, name, password, wrong, isResent, send, sendAgain } = useCodeSteps(awaited);
  const isReset = awaited.purpose === "reset";
  const isNew = isReset || step.value === "new_password";
  const warning = account.value ? "clears_account" : "opens_new_account";
  const nameField = (problem: string | undefined) => (
    <Field
      label={shared("your_name")}
      value={name}
      autocomplete="name"
      maxLength={200}
      problem={problem}
    />
  );
  const passwordField = (problem: string | undefined) => (
    <Field
      label={shared(isNew ? "new_password" : "password")}
      type="password"
      autocomplete={isNew ? "new-password" : "current-password"}
      value={password}
      hint={shared("password_hint")}
      problem={problem}
    />
  );
  if (step.value === "name") {
    return (
      <AccountForm key="name" action={shared("create_account")} onSend={send}>
        {(problems) => (
          <>
            <p>{shared("welcome")}</p>
            {nameField(problems["/name"])}
            <LegalConsent />
          </>
        )}
      </AccountForm>
    );
  }
  if (step.value !== "code") {
    const other = () => {
      step.value = isNew ? "password" : "new_password";
    };
    return (
      <AccountForm
        key={step.value}
        action={shared(isNew ? "save_password" : "log_in")}
        onSend={send}
      >
        {(problems) => (
          <>
            <p>{shared(isNew ? warning : "keep_password")}</p>
            {isNew && !account.value && nameField(problems["/name"])}
            {passwordField(problems["/password"])}
            <Button kind="quiet" onPress={other}>
              {shared(isNew ? "back" : "forgot_password")}
            </Button>
          </>
        )}
      </AccountForm>
    );
  }
  const hint = isReset && !account.value ? "reset_hint" : "code_hint";
  return (
    <>
      <AccountForm action={shared(isReset ? "save_password" : "log_in")} onSend={send}>
        {(problems) => (
          <>
            <Field
              label={shared("code", { contact: awaited.contact })}
              value={code}
              onInput={(typed) => {
                code.value = digitsOf(typed) ?? typed;
              }}
              hint={shared(isTest ? "test_codes" : hint)}
              problem={wrong.value}
              inputMode="numeric"
              autocomplete="one-time-code"
            />
            {isResent.value && <p role="status">{shared("sent_again")}</p>}
            {isReset && passwordField(problems["/password"])}
            {isReset && !me.value?.verified && <p class="soft small">{shared(warning)}</p>}
          </>
        )}
      </AccountForm>
      <Button kind="quiet" onPress={sendAgain}>
        {shared("send_again")}
      </Button>
      {children}
    </>
  );
};
