/** Lists the user's passkeys and authenticator apps, adds them, and shows recovery codes. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { date } from "../../core/format.ts";
import { hasPasskeys, makePasskey } from "../../core/login/passkeys.ts";
import type { FactorSetup, ListedFactor, LoginWays, RecoveryCodes } from "../../core/schema.ts";
import { t } from "../../core/texts/account/index.ts";
import { t as loginText } from "../../core/texts/visits/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { QrCode } from "../../ui/qr-code.tsx";
import { AccountForm } from "../login/form.tsx";
import { saveFile } from "../save.tsx";
import { RemoveSheet, readWays, WayRow } from "./ways.tsx";

const nameOf = ({ name, kind }: ListedFactor) => name || (t.find(kind) ?? kind);

export const FactorList = ({ ways: { factors, recovery_codes_left } }: { ways: LoginWays }) => {
  const sheet = useSignal<VNode | undefined>();
  const close = () => {
    sheet.value = undefined;
    readWays();
  };
  const add = (kind: "passkey" | "authenticator") => async () => {
    try {
      const setup = await call("POST /v1/me/second-factor/setup", { body: { kind } });
      sheet.value = <FactorSheet title={t(`add_${kind}`)} setup={setup} onClose={close} />;
    } catch (error) {
      toast({ text: explain(error).text, kind: "bad" });
    }
  };
  const renew = () => {
    sheet.value = <FactorSheet title={t("new_codes")} onClose={close} />;
  };
  const remove = (factor: ListedFactor) => () => {
    const send = () =>
      call("DELETE /v1/me/second-factor/{factor}", { path: { factor: factor.factor_id } });
    sheet.value = <RemoveSheet name={nameOf(factor)} remove={send} onClose={close} />;
  };
  return (
    <div class="stack">
      <p class="soft">{t(factors.length > 0 ? "factor_on" : "factor_off")}</p>
      {factors.map((one) => (
        <WayRow
          key={one.factor_id}
          name={nameOf(one)}
          detail={t("last_used", { day: date(one.used_at) })}
          onRemove={remove(one)}
        />
      ))}
      {!hasPasskeys() && <p class="soft small">{t("no_passkeys")}</p>}
      {hasPasskeys() && (
        <Button icon="shield" onPress={add("passkey")}>
          {t("add_passkey")}
        </Button>
      )}
      <Button icon="phone" onPress={add("authenticator")}>
        {t("add_authenticator")}
      </Button>
      {factors.length > 0 && (
        <>
          <p class="soft">{t("codes_left", { left: `${recovery_codes_left}` })}</p>
          <Button onPress={renew}>{t("new_codes")}</Button>
        </>
      )}
      {sheet.value}
    </div>
  );
};

/** Without `setup`, the dialog only replaces the recovery codes. */
type FactorSheet = { title: string; setup?: FactorSetup; onClose: () => void };

const FactorSheet = ({ title, setup, onClose }: FactorSheet) => {
  const codes = useSignal<string[]>([]);
  const show = ({ recovery_codes }: RecoveryCodes) => {
    codes.value = recovery_codes;
    if (recovery_codes.length === 0) onClose();
  };
  const save = () =>
    saveFile(`recovery-codes-${location.hostname}.txt`, `${codes.value.join("\n")}\n`);
  return (
    <Sheet title={codes.value.length > 0 ? t("recovery_codes") : title} onClose={onClose}>
      {codes.value.length > 0 ? (
        <>
          <p role="status">{t("codes_hint")}</p>
          <ul>
            {codes.value.map((code) => (
              <li key={code}>
                <code>{code}</code>
              </li>
            ))}
          </ul>
          <Button icon="download" onPress={save}>
            {t("download")}
          </Button>
          <Button kind="main" onPress={onClose}>
            {t("codes_saved")}
          </Button>
        </>
      ) : setup ? (
        <SetupForm setup={setup} onAdded={show} />
      ) : (
        <AccountForm
          action={t("new_codes")}
          onSend={() => call("POST /v1/me/recovery-codes").then<void, never>(show)}
        >
          {() => <p>{t("new_codes_hint")}</p>}
        </AccountForm>
      )}
    </Sheet>
  );
};

type SetupForm = { setup: FactorSetup; onAdded: (codes: RecoveryCodes) => void };

const SetupForm = ({ setup: { setup, secret, uri, passkey }, onAdded }: SetupForm) => {
  const name = useText();
  const code = useText();
  const send = async () => {
    // Making the passkey again would replace one that a request without an answer has stored.
    if (passkey && !code.value) code.value = (await makePasskey(passkey)) ?? "";
    if (passkey && !code.value) return { "": loginText("passkey_failed") };
    const body = { setup, answer: code.value.normalize("NFKC"), name: name.value };
    onAdded(await call("POST /v1/me/second-factor", { body }));
    return undefined;
  };
  return (
    <AccountForm action={t("save")} onSend={send}>
      {(problems) => (
        <>
          {uri && (
            <>
              <p>{t("scan")}</p>
              <QrCode text={uri} />
              <a href={uri}>
                <code>{secret?.replace(/.{4}\B/g, "$& ")}</code>
              </a>
              <Field
                label={t("app_code")}
                value={code}
                inputMode="numeric"
                autocomplete="one-time-code"
              />
            </>
          )}
          <Field
            label={t("device_name")}
            value={name}
            maxLength={60}
            optional
            problem={problems["/name"]}
          />
          {problems["/setup"] && (
            <p class="problem" role="alert">
              {t("setup_expired")}
            </p>
          )}
        </>
      )}
    </AccountForm>
  );
};
