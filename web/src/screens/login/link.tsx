/** Dialog that joins a guest's login with an older account of this city. */

import { useSignal } from "@preact/signals";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { openCity } from "../../core/cities.ts";
import { digitsOf } from "../../core/login/send-code.ts";
import type { Asking } from "../../core/login/session.ts";
import { link } from "../../core/login/visits.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { t } from "../../core/texts/visits/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { useChannels, whyNoCode } from "./channels.ts";
import { AccountForm } from "./form.tsx";

type LinkSheet = { asked: Asking; contact: string; onOther: () => void };

export const LinkSheet = ({ asked, contact, onOther }: LinkSheet) => {
  const city = openCity.value?.name ?? "";
  const channels = useChannels();
  const isByCode = useSignal(false);
  const unsent = useSignal<string | undefined>();
  const secret = useText();
  const choose = (byCode: boolean) => {
    isByCode.value = byCode;
    secret.value = "";
    unsent.value = undefined;
  };
  const sendCode = () =>
    call("POST /v1/otp", { body: { login: contact, purpose: "log_in" }, anonymous: true }).then(
      () => choose(true),
      (error) => {
        unsent.value = explain(error).text;
      },
    );
  const send = async () => {
    const code = digitsOf(secret.value);
    if (isByCode.value && !code) return { "/code": shared("code_short") };
    try {
      await link(isByCode.value ? { code } : { password: secret.value });
    } catch (error) {
      if (isRefused(error, "credentials_wrong")) return { "": t("link_wrong", { city }) };
      throw error;
    }
    asked.answer(true);
    return undefined;
  };
  return (
    <Sheet title={t("link_title")} onClose={() => asked.answer(false)}>
      <p>{t("link_why", { city, contact })}</p>
      <AccountForm key={`${isByCode.value}`} action={t("link")} onSend={send}>
        {(problems) =>
          isByCode.value ? (
            <Field
              label={shared("code", { contact })}
              hint={shared(channels.test_mode ? "test_codes" : "code_hint")}
              value={secret}
              inputMode="numeric"
              autocomplete="one-time-code"
              problem={problems["/code"]}
            />
          ) : (
            <Field
              label={t("link_password", { city })}
              type="password"
              value={secret}
              autocomplete="current-password"
              problem={problems["/password"]}
            />
          )
        }
      </AccountForm>
      {unsent.value && (
        <p class="problem" role="alert">
          {unsent.value}
        </p>
      )}
      {!whyNoCode(channels, contact) && (
        <Button kind="quiet" onPress={sendCode}>
          {shared(isByCode.value ? "send_again" : "send_code")}
        </Button>
      )}
      {isByCode.value && (
        <Button kind="quiet" onPress={() => choose(false)}>
          {shared("with_password")}
        </Button>
      )}
      <Button kind="quiet" onPress={onOther}>
        {t("link_not")}
      </Button>
    </Sheet>
  );
};
