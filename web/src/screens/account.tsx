/** Settings of the user's account, for all apps: name, password, push, language, logging out. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { isRefused } from "../core/api/call-error.ts";
import { call } from "../core/api/nodes.ts";
import { explain } from "../core/api/problems.ts";
import { untilAnswered } from "../core/api/until-answered.ts";
import { small } from "../core/device/device.ts";
import { chooseLanguage, language } from "../core/language.ts";
import { changePassword, logOut } from "../core/login/logins.ts";
import { sendCode } from "../core/login/send-code.ts";
import { askForCode, guest, me } from "../core/login/session.ts";
import { isLoggedIn, learnHome, readUser, user, userHasPassword } from "../core/login/visits.ts";
import { t } from "../core/texts/account/index.ts";
import { problem } from "../core/texts/problems/index.ts";
import { shared } from "../core/texts/shared-later/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { OneOf } from "../ui/forms/choice.tsx";
import { Field, useText } from "../ui/forms/field.tsx";
import { Sheet } from "../ui/layout/sheet.tsx";
import { toast } from "../ui/layout/toast.tsx";
import { city, selectLanguage } from "./city.ts";
import { CitySwitch } from "./city-list.tsx";
import { ExportCard } from "./export.tsx";
import { languageName, offeredLanguages } from "./languages.ts";
import { useChannels, whyNoCode } from "./login/channels.ts";
import { AccountForm } from "./login/form.tsx";
import { IntegrationList } from "./own-integrations.tsx";
import { PushCard } from "./push/card.tsx";
import { SecurityCards } from "./security/cards.tsx";

type AccountSettings = {
  /** Replaces `logOut`, for an app that has more to end, such as a shift. */
  onLogOut?: () => unknown;
  /** Settings of the app, which are shown below the name. */
  children?: ComponentChildren;
  /** True if the app offers the export of personal data on another page. */
  hasDataPage?: boolean;
};

/** Shows only the language while nobody is logged in. */
export const AccountSettings = ({
  onLogOut = () => logOut(),
  hasDataPage,
  children,
}: AccountSettings) => (
  <div class="stack">
    <CitySwitch />
    {isLoggedIn() && <Person />}
    {!!(me.value?.operator || me.value?.restaurants.length) && <IntegrationList />}
    {children}
    {me.value && <SecurityCards />}
    {isLoggedIn() && <PushCard />}
    <section class="card">
      <OneOf
        label={shared("language")}
        value={language.value}
        options={offeredLanguages().map((value) => ({
          value,
          // Everybody finds their language by its own name.
          text: <bdi lang={value}>{languageName(value, value)}</bdi>,
        }))}
        onChange={speak}
      />
    </section>
    {isLoggedIn() && !hasDataPage && <ExportCard />}
    {isLoggedIn() && (
      <Button wide onPress={onLogOut}>
        {shared("log_out")}
      </Button>
    )}
  </div>
);

const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });

/** Changes the language of the page, and also that of messages. */
const speak = (chosen: string) => {
  chooseLanguage(chosen);
  void selectLanguage(city().value);
  // A repeated request sends the latest choice, whose pack may still be loading.
  const save = async () =>
    isLoggedIn() &&
    call("PATCH /v1/me", {
      body: { locale: small.read<string>("language") },
      city: guest.value?.city,
    });
  void untilAnswered(save).catch(complain);
};

const Person = () => {
  const open = useSignal<"name" | "password" | undefined>();
  const channels = useChannels();
  // A password may have been set on another device.
  useEffect(() => void untilAnswered(readUser).then(learnHome, () => undefined), []);
  const show = (sheet?: "name" | "password") => () => {
    open.value = sheet;
  };
  const contact = user()?.contact ?? "";
  const setByCode = async () => {
    open.value = undefined;
    const why = whyNoCode(channels, contact);
    if (why) toast({ text: why, kind: "bad" });
    else await sendCode(contact, "reset").then(askForCode, complain);
  };
  const hasPassword = userHasPassword();
  return (
    <section class="card stack">
      <div class="side">
        <div class="grow">
          <p class="strong">
            <bdi>{user()?.name}</bdi>
          </p>
          <p class="soft small">
            <bdi>{contact}</bdi>
          </p>
        </div>
        <Button icon="edit" label={t("change_name")} onPress={show("name")} />
      </div>
      <Button icon="lock" onPress={hasPassword ? show("password") : setByCode}>
        {hasPassword ? t("change_password") : shared("set_password")}
      </Button>
      {open.value === "name" && <NameSheet onClose={show()} />}
      {open.value === "password" && <PasswordSheet onClose={show()} onForgot={setByCode} />}
    </section>
  );
};

const NameSheet = ({ onClose }: { onClose: () => void }) => {
  const name = useText(user()?.name ?? "");
  const save = async () => {
    await call("PATCH /v1/me", { body: { name: name.value.trim() }, city: guest.value?.city });
    await readUser();
    onClose();
  };
  return (
    <Sheet title={t("change_name")} onClose={onClose}>
      <AccountForm action={t("save")} onSend={save}>
        {(problems) => (
          <Field
            label={shared("your_name")}
            autocomplete="name"
            maxLength={200}
            value={name}
            invalid={name.value.trim() ? undefined : problem("field_name")}
            problem={problems["/name"]}
          />
        )}
      </AccountForm>
    </Sheet>
  );
};

const PasswordSheet = ({ onClose, onForgot }: { onClose: () => void; onForgot: () => unknown }) => {
  const old = useText();
  const password = useText();
  const save = async () => {
    try {
      await changePassword(old.value, password.value);
    } catch (error) {
      if (isRefused(error, "credentials_wrong")) return { "/old": t("old_wrong") };
      throw error;
    }
    toast({ text: shared("password_saved"), kind: "good" });
    onClose();
    return undefined;
  };
  return (
    <Sheet title={t("change_password")} onClose={onClose}>
      <AccountForm action={shared("save_password")} onSend={save}>
        {(problems) => (
          <>
            <Field
              label={t("old_password")}
              type="password"
              autocomplete="current-password"
              value={old}
              problem={problems["/old"]}
            />
            <Field
              label={shared("new_password")}
              type="password"
              autocomplete="new-password"
              value={password}
              hint={shared("password_hint")}
              problem={problems["/new"] && problem("field_password")}
            />
          </>
        )}
      </AccountForm>
      <Button kind="quiet" onPress={onForgot}>
        {shared("forgot_password")}
      </Button>
    </Sheet>
  );
};
