/** Settings for messages about orders: channels, and times without messages. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Notifications } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { sends } from "../../screens/channels.ts";
import { PushCard } from "../../screens/push/card.tsx";
import { Shown } from "../../screens/shown.tsx";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { toast } from "../../ui/layout/toast.tsx";

const NAME = "notifications";
const CHANNELS = ["push", "sms", "email"] as const;
type Channel = (typeof CHANNELS)[number];
/** Channels that are used if the customer has not chosen any. */
const USUAL: Channel[] = ["push", "sms", "email"];

export const MessagesPage = () => (
  <Shown<Notifications> name={NAME} read={() => answer("GET /v1/me/notifications")}>
    {(known) => <Messages known={known} />}
  </Shown>
);

const channelsOf = ({ channels }: Notifications, topic: string): Channel[] | undefined => {
  const chosen = (channels as Record<string, string[]> | undefined)?.[topic];
  return chosen && CHANNELS.filter((one) => chosen.includes(one));
};

const Messages = ({ known }: { known: Notifications }) => {
  const problem = useSignal<string | undefined>();
  const from = useText(known.quiet_hours?.from ?? "22:00");
  const to = useText(known.quiet_hours?.to ?? "08:00");
  const save = async (change: Partial<Notifications>) => {
    problem.value = undefined;
    try {
      const body = { ...known, ...change };
      contentOf<Notifications>(NAME).set(await call("PUT /v1/me/notifications", { body }));
      toast({ text: t("saved"), kind: "good" });
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  const choose = (topic: string, channels: string[]) =>
    save({ channels: { ...known.channels, [topic]: channels } });
  const quiet = known.quiet_hours;
  const missing = (text: string) => (text ? undefined : t("time_missing"));
  const wrongEnd = () =>
    missing(to.value) ?? (to.value === from.value ? t("same_time") : undefined);
  const setQuiet = async () => {
    if (from.value && !wrongEnd()) await save({ quiet_hours: { from: from.value, to: to.value } });
  };
  const endQuiet = () => {
    // The hidden fields return to the saved times, so that the switch can turn them on again.
    from.value = quiet?.from ?? from.value;
    to.value = quiet?.to ?? to.value;
    return save({ quiet_hours: null });
  };
  const options = CHANNELS.filter(sends).map((value) => ({ value, text: t(`by_${value}`) }));
  const hasOffers = (channelsOf(known, "offers") ?? []).length > 0;
  return (
    <div class="column stack">
      <PushCard />
      <section class="card" hidden={options.length === 0}>
        <AnyOf
          label={t("about_orders")}
          hint={t("about_orders_hint")}
          values={channelsOf(known, "orders") ?? USUAL}
          options={options}
          onChange={(values) => choose("orders", values)}
        />
      </section>
      <section class="card" hidden={!sends("email")}>
        <Switch
          label={t("about_offers")}
          detail={t("about_offers_hint")}
          on={hasOffers}
          onChange={(on) => choose("offers", on ? ["email"] : [])}
        />
      </section>
      <section class="card stack">
        <Switch
          label={t("quiet_hours")}
          detail={t("quiet_hint")}
          on={quiet != null}
          onChange={(on) => (on ? setQuiet() : endQuiet())}
        />
        {quiet && (
          <div class="side" onChange={setQuiet}>
            <Field type="time" label={t("from")} value={from} invalid={missing(from.value)} />
            <Field type="time" label={t("to")} value={to} invalid={wrongEnd()} />
          </div>
        )}
      </section>
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
    </div>
  );
};
