/** Page of the link that `fdnode serve` prints, on which the first operator chooses a login. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { untilAnswered } from "../../core/api/until-answered.ts";
import { account, forget } from "../../core/login/session.ts";
import { adopt } from "../../core/login/visits.ts";
import type { City } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-first/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { city } from "../../screens/city.ts";
import { AccountForm, type Problems } from "../../screens/login/form.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { openingPage } from "../opening/checklist.ts";

type Choice = { name: string; login: string; password: string };
type FirstForm = {
  of: Pick<City, "name" | "currency" | "time_zone">;
  onSend: (choice: Choice) => Promise<Problems | undefined>;
};

/** Loads the desk, and takes the link out of the browser's history. */
const openDesk = () => location.replace(openingPage());

export const FirstForm = ({ of, onSend }: FirstForm) => {
  const [name, login, password] = [useSignal(""), useSignal(""), useSignal("")];
  const send = () => onSend({ name: name.value, login: login.value, password: password.value });
  return (
    <div class="own-account stack">
      <h2>{t("title")}</h2>
      <p>{t("facts", { name: of.name, currency: of.currency, zone: of.time_zone })}</p>
      {of.name === "Marisol" && <p>{t("sample")}</p>}
      <AccountForm action={t("begin")} onSend={send}>
        {(problems) => (
          <>
            <Field
              label={shared("your_name")}
              value={name}
              problem={problems["/name"]}
              autocomplete="name"
            />
            <Field
              label={shared("contact")}
              hint={t("contact_hint")}
              value={login}
              problem={problems["/login"]}
              autocomplete="username"
            />
            <Field
              label={shared("password")}
              hint={t("password_hint")}
              value={password}
              problem={problems["/password"]}
              type="password"
              autocomplete="new-password"
            />
          </>
        )}
      </AccountForm>
    </div>
  );
};

export const UsedLink = () => (
  <Empty icon="lock" title={t("used")} action={<Button onPress={openDesk}>{t("open")}</Button>}>
    {t("used_what")}
  </Empty>
);

export const FirstOperator = ({ secret }: { secret: string }) => {
  const isAwaited = useSignal<boolean | undefined>(undefined);
  const look = async () => {
    const { awaited } = await untilAnswered(() =>
      call("GET /v1/first-operator", { anonymous: true }),
    );
    // The device may remember a city that was tried at this address before.
    if (awaited && account.peek()) await forget();
    isAwaited.value = awaited;
  };
  useEffect(() => void look().catch(openDesk), []);
  const send = async (choice: Choice): Promise<Problems | undefined> => {
    try {
      const body = { ...choice, secret };
      await adopt(await call("POST /v1/first-operator", { body, anonymous: true }));
    } catch (error) {
      if (isRefused(error, "contact_taken")) return { "/login": t("taken") };
      if (!isRefused(error, "code_wrong")) throw error;
      await look();
      return { "": t("incomplete") };
    }
    openDesk();
    return undefined;
  };
  const of = city().value;
  if (isAwaited.value === undefined || !of) return <Skeleton />;
  return isAwaited.value ? <FirstForm of={of} onSend={send} /> : <UsedLink />;
};
