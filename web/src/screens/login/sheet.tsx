/** Login dialog of all apps: contact, code, then the name of a new user. Or a password. */

import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { awaitedCode, forgetCode, type Purpose } from "../../core/login/codes.ts";
import { logIn, signUp } from "../../core/login/logins.ts";
import { sendCode } from "../../core/login/send-code.ts";
import { type Asking, account, type FactorAsking, guest, me } from "../../core/login/session.ts";
import { isHomeSilent, isLoginRefused, visit } from "../../core/login/visits.ts";
import type { LoginChannels, Me } from "../../core/schema.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { t } from "../../core/texts/visits/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { SupportContact } from "../company.tsx";
import { limitOf, useChannels, whyNoCode } from "./channels.ts";
import { CodeSteps } from "./code.tsx";
import { LegalConsent } from "./consent.tsx";
import { FactorSheet } from "./factor.tsx";
import { AccountForm } from "./form.tsx";
import { LinkSheet } from "./link.tsx";

type Way = Purpose | "password" | "new";

type LoginSheet = { asked: Asking; first?: "password" };

export const LoginSheet = ({
  asked,
  first,
}: {
  asked: Asking | FactorAsking;
  first?: "password";
}) =>
  asked.why === "factor" ? (
    <FactorSheet asked={asked} />
  ) : (
    <FirstFactor asked={asked} first={first} />
  );

/** Tries a guest's login from another city first, and opens only if that is not enough. */
const FirstFactor = ({ asked, first }: LoginSheet) => {
  const isTrying = useSignal(guest.peek() !== undefined && !awaitedCode.peek());
  const failure = useSignal<unknown>();
  const tryVisit = async () => {
    try {
      if (await visit()) return asked.answer(true);
      failure.value = undefined;
    } catch (error) {
      failure.value = error;
    }
    isTrying.value = false;
  };
  useEffect(() => void (isTrying.value && tryVisit()), []);
  if (isTrying.value) return null;
  const error = failure.value;
  if (isRefused(error, "link_needed") && guest.value) {
    const contact = guest.value.me?.contact ?? "";
    const skip = () => {
      failure.value = undefined;
    };
    return <LinkSheet asked={asked} contact={contact} onOther={skip} />;
  }
  const isSilent = isHomeSilent(error);
  return (
    <LoginSteps asked={asked} first={isSilent ? undefined : first}>
      {(isSilent || (error !== undefined && !isLoginRefused(error))) && (
        <>
          <p role="alert">{isSilent ? t("home_silent") : explain(error).text}</p>
          <Button onPress={tryVisit}>{shared("try_again")}</Button>
        </>
      )}
    </LoginSteps>
  );
};

const LoginSteps = ({ asked, first, children }: LoginSheet & { children: ComponentChildren }) => {
  const awaited = awaitedCode.value;
  const way = useSignal<Way>(awaited?.purpose ?? first ?? "login");
  const known = asked.why === "fresh" ? me.peek() : guest.peek()?.me;
  const contact = useText(awaited?.contact ?? known?.contact ?? "");
  const channels = useChannels();
  const link = (to: Way, text: string) => (
    <Button
      kind="quiet"
      onPress={() => {
        forgetCode();
        way.value = to;
      }}
    >
      {text}
    </Button>
  );
  const hasCodes = channels.sms || channels.email;
  const title = shared(
    way.value === "reset" ? "set_password" : way.value === "new" ? "create_account" : "log_in",
  );
  return (
    <Sheet harmless title={title} onClose={() => asked.answer(false)}>
      {asked.why === "ended" && <p class="soft">{shared("login_ended")}</p>}
      {asked.why === "fresh" && <p>{t("login_fresh")}</p>}
      {!awaited && children}
      {awaited ? (
        <CodeSteps awaited={awaited} isTest={channels.test_mode}>
          {(!account.value || asked.why === "fresh") && link(way.value, shared("other_contact"))}
        </CodeSteps>
      ) : way.value === "new" ? (
        <>
          <PasswordStep key="new" contact={contact} isNew />
          {link("password", shared("back"))}
        </>
      ) : way.value === "password" || (way.value === "login" && !hasCodes) ? (
        <>
          <PasswordStep contact={contact} />
          {link("reset", shared("forgot_password"))}
          {hasCodes
            ? link("login", shared("with_code"))
            : asked.why !== "fresh" && link("new", shared("create_account"))}
        </>
      ) : (
        <>
          <ContactStep
            contact={contact}
            purpose={way.value}
            channels={channels}
            own={asked.why === "fresh" ? known : undefined}
          />
          {link("password", shared("with_password"))}
        </>
      )}
    </Sheet>
  );
};

/** With `own`, only a contact of that user is taken, since another would open a new account. */
type ContactStep = { own?: Me; contact: Signal<string>; purpose: Purpose; channels: LoginChannels };

const ContactStep = ({ contact, purpose, channels, own }: ContactStep) => {
  const { sms, email } = channels;
  if (!(sms || email)) {
    return (
      <>
        <p>{limitOf(channels)}</p>
        <SupportContact />
      </>
    );
  }
  const send = async () => {
    const typed = contact.value.replace(/\s/g, "").toLowerCase();
    const all = [own?.contact, own?.second_contact].flatMap((one) => one?.toLowerCase() ?? []);
    if (all.length > 0 && !all.includes(typed))
      return { "/login": t("own_contact", { contact: all.join(", ") }) };
    const why = whyNoCode(channels, contact.value);
    if (!why) await sendCode(contact.value, purpose);
    return { "/login": why };
  };
  return (
    <AccountForm action={shared("send_code")} onSend={send}>
      {(problems) => (
        <>
          {purpose === "login" && !own && <p class="soft">{shared("login_hint")}</p>}
          <Field
            label={shared(sms && email ? "contact" : sms ? "contact_sms" : "contact_email")}
            value={contact}
            hint={limitOf(channels)}
            inputMode={email ? "email" : "tel"}
            autocomplete="username"
            problem={problems["/login"]}
          />
        </>
      )}
    </AccountForm>
  );
};

/** With `isNew` it creates the account, as a city without codes must. */
const PasswordStep = ({ contact, isNew }: { contact: Signal<string>; isNew?: boolean }) => {
  const name = useText();
  const password = useText();
  const send = () =>
    isNew
      ? signUp(name.value.trim(), contact.value, password.value)
      : logIn(contact.value, password.value);
  return (
    <AccountForm action={shared(isNew ? "create_account" : "log_in")} onSend={send}>
      {(problems) => (
        <>
          {isNew && (
            <Field
              label={shared("your_name")}
              value={name}
              autocomplete="name"
              problem={problems["/name"]}
            />
          )}
          <Field
            label={shared("contact")}
            value={contact}
            inputMode="email"
            autocomplete="username"
            problem={problems["/login"] ?? problems["/email"] ?? problems["/phone"]}
          />
          <Field
            label={shared("password")}
            type="password"
            value={password}
            autocomplete={isNew ? "new-password" : "current-password"}
            problem={problems["/password"]}
          />
          {isNew && <LegalConsent />}
        </>
      )}
    </AccountForm>
  );
};
