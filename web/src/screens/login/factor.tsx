/** Dialog for the second factor of a login: a passkey, the code of an app, or a recovery code. */

import { useSignal } from "@preact/signals";
import { hasPasskeys, signWithPasskey } from "../../core/login/passkeys.ts";
import type { FactorAsking } from "../../core/login/session.ts";
import { problem as say } from "../../core/texts/problems/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t } from "../../core/texts/visits/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { AccountForm } from "./form.tsx";

type Challenge = { ticket: string; options: PublicKeyCredentialRequestOptionsJSON };

export const FactorSheet = ({ asked: { problem, answer } }: { asked: FactorAsking }) => {
  const passkey = hasPasskeys() ? (problem.passkey as Challenge | undefined) : undefined;
  const isTyping = useSignal(!passkey || problem.code === "second_factor_wrong");
  const wrong = problem.code === "second_factor_wrong" ? say(problem.code) : undefined;
  const note = useSignal(problem.locked_until ? t("factor_locked") : wrong);
  const code = useText();
  const label = t(problem.authenticator ? "factor_code" : "recovery_code");
  const sign = async ({ ticket, options }: Challenge) => {
    const signed = await signWithPasskey(options);
    if (signed) answer(`${ticket} ${signed}`);
    else note.value = t("passkey_failed");
  };
  const send = async () => {
    const text = code.value.normalize("NFKC").replace(/\W/g, "");
    if (text) answer(text);
    return { "/code": text ? undefined : say("field") };
  };
  const type = () => {
    isTyping.value = true;
  };
  return (
    <Sheet title={t("second_factor")} onClose={() => answer()}>
      {note.value && (
        <p class="problem" role="alert">
          {note.value}
        </p>
      )}
      {!(passkey || problem.authenticator) && <p>{t("passkey_elsewhere")}</p>}
      {passkey && (
        <Button
          kind={isTyping.value ? "plain" : "main"}
          large
          icon="shield"
          onPress={() => sign(passkey)}
        >
          {t("use_passkey")}
        </Button>
      )}
      {isTyping.value ? (
        <AccountForm action={shared("log_in")} onSend={send}>
          {(problems) => (
            <Field
              label={label}
              value={code}
              maxLength={40}
              autocomplete="one-time-code"
              hint={t("factor_lost")}
              problem={problems["/code"]}
            />
          )}
        </AccountForm>
      ) : (
        <Button kind="quiet" onPress={type}>
          {label}
        </Button>
      )}
    </Sheet>
  );
};
