/** Lists the user's phone number and e-mail address, and changes them by a code. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { inCity } from "../../core/cities.ts";
import { digitsOf } from "../../core/login/send-code.ts";
import { me } from "../../core/login/session.ts";
import type { LoginWays } from "../../core/schema.ts";
import { t } from "../../core/texts/account/index.ts";
import { problem } from "../../core/texts/problems/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { useChannels, whyNoCode } from "../login/channels.ts";
import { AccountForm } from "../login/form.tsx";
import { RemoveSheet, readWays, WayRow } from "./ways.tsx";

export const ContactList = ({ ways }: { ways: LoginWays }) => {
  const { sms, email } = useChannels();
  const hasCodes = sms || email;
  const { contacts, verified } = ways;
  const sheet = useSignal<VNode | undefined>();
  const close = () => {
    sheet.value = undefined;
    readWays();
  };
  const enter = (first?: string) => () => {
    sheet.value = <ContactSheet ways={ways} first={first} onClose={close} />;
  };
  const remove = (contact: string) => () => {
    const send = () => call("DELETE /v1/me/contacts", { body: { contact } });
    sheet.value = <RemoveSheet name={contact} remove={send} onClose={close} />;
  };
  return (
    <div class="stack">
      {contacts.map((contact) => (
        <WayRow
          key={contact}
          name={contact}
          detail={verified ? undefined : t("unconfirmed")}
          onRemove={contacts.length > 1 ? remove(contact) : undefined}
        />
      ))}
      {hasCodes && !verified && !(me.value?.operator && contacts[0]?.endsWith(".example")) && (
        <Button icon="check" onPress={enter(contacts[0])}>
          {t("confirm_contact")}
        </Button>
      )}
      {hasCodes && (
        <Button icon="edit" onPress={enter()}>
          {t("change_contact")}
        </Button>
      )}
      {sheet.value}
    </div>
  );
};

type ContactSheet = { ways: LoginWays; first?: string; onClose: () => void };

const ContactSheet = ({ ways: { contacts, verified }, first, onClose }: ContactSheet) => {
  const channels = useChannels();
  const typed = useText(first);
  const code = useText();
  const sentTo = useSignal<string | undefined>();
  const contact = sentTo.value;
  const send = async () => {
    const why = whyNoCode(channels, typed.value);
    if (why) return { "": why };
    const body = { contact: typed.value.trim() };
    sentTo.value = (await call("POST /v1/me/contacts/code", { body })).login;
    return undefined;
  };
  const confirm = async (contact: string) => {
    const digits = digitsOf(code.value);
    if (!digits) return { "/code": shared("code_short") };
    try {
      await call("POST /v1/me/contacts", { body: { contact, code: digits } });
    } catch (error) {
      if (isRefused(error, "contact_taken")) return { "": t("contact_taken") };
      throw error;
    }
    onClose();
    return undefined;
  };
  const back = () => {
    sentTo.value = undefined;
    code.value = "";
  };
  const old = contacts.find((one) => !verified || one.includes("@") === contact?.includes("@"));
  return (
    <Sheet title={t(first ? "confirm_contact" : "change_contact")} onClose={onClose}>
      {contact ? (
        <AccountForm key="code" action={t("save")} onSend={() => confirm(contact)}>
          {(problems) => (
            <>
              <Field
                label={shared("code", { contact })}
                hint={shared(channels.test_mode ? "test_codes" : "code_hint")}
                value={code}
                inputMode="numeric"
                autocomplete="one-time-code"
                problem={problems["/code"]}
              />
              {channels.test_mode && me.value?.operator === "operator" && (
                <a href={inCity("/desk/city/opening?step=codes")} target="_blank" rel="noopener">
                  {t("read_code")}
                </a>
              )}
              {old && old !== contact && <p>{t("replaces", { contact: old })}</p>}
              <Button kind="quiet" onPress={back}>
                {shared("back")}
              </Button>
            </>
          )}
        </AccountForm>
      ) : (
        <AccountForm action={shared("send_code")} onSend={send}>
          {(problems) => (
            <Field
              label={shared("contact")}
              value={typed}
              inputMode="email"
              problem={problems["/contact"] && problem("field_login")}
            />
          )}
        </AccountForm>
      )}
    </Sheet>
  );
};
