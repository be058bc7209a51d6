/** Shows how each channel sends messages, and sends a test on it. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { list } from "../../core/format.ts";
import type { NoticeChannel, Routes } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-channels/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Submit } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { openingPage } from "./checklist.ts";

type Channels = Routes["GET /v1/admin/notices/channels"]["answer"];
type Channel = Channels["channels"][number];
type Tested = Routes["POST /v1/admin/notices/test"]["answer"];

const LOOK_MS = 10_000;

const providerName = (provider: string) => t.find(`by_${provider}`) ?? provider;

export const ChannelsLink = () => <a href={openingPage("channels")}>{t("link")}</a>;

export const ChannelsPage = () => (
  <Fresh read={() => call("GET /v1/admin/notices/channels")} every_ms={LOOK_MS}>
    {(channels) => <ChannelList of={channels} />}
  </Fresh>
);

export const ChannelList = ({ of: { channels, twilio } }: { of: Channels }) => (
  <>
    <section class="card stack">
      <h2>{t("title")}</h2>
      <p class="soft">{t("about")}</p>
      <a href={openingPage("messages")}>{t("configure")}</a>
    </section>
    {channels.map((one) => (
      <ChannelCard key={one.channel} of={one} />
    ))}
    {twilio && (
      <section class="card stack">
        <h3>Twilio</h3>
        <label>
          {t("sent_today", { sent: twilio.sent_today, limit: twilio.daily_limit })}
          <progress value={twilio.sent_today} max={twilio.daily_limit} />
        </label>
        {twilio.sent_today >= twilio.daily_limit && <p class="problem">{t("limit_reached")}</p>}
        {twilio.countries.length > 0 && (
          <p class="soft">{t("countries", { countries: list(twilio.countries) })}</p>
        )}
      </section>
    )}
  </>
);

const State = ({ of: { providers, problem } }: { of: Channel }) => {
  if (providers.length === 0) return <Badge>{t("off")}</Badge>;
  if (problem) {
    return (
      <Badge kind="bad" icon="alert">
        {t("fails")}
      </Badge>
    );
  }
  return providers.every((provider) => provider === "unsent") ? (
    <Badge kind="warm" icon="alert">
      {t("stored_only")}
    </Badge>
  ) : (
    <Badge kind="good" icon="check">
      {t("on")}
    </Badge>
  );
};

/** Text of a provider. It is English, and is shown in every language because it names the cause. */
export const Reason = ({ text }: { text?: string | null }) =>
  text ? (
    <pre lang="en" dir="ltr">
      {text}
    </pre>
  ) : null;

const ChannelCard = ({ of }: { of: Channel }) => {
  const { channel, providers, problem } = of;
  const name = t.find(channel) ?? channel;
  return (
    <section class="card stack" aria-label={name}>
      <div class="side wrap">
        <h3 class="grow">{name}</h3>
        <State of={of} />
      </div>
      <p class="soft">
        {providers.length > 0
          ? t("provider", { names: list(providers.map(providerName)) })
          : t("off_about")}
      </p>
      <Reason text={problem} />
      {providers.length > 0 && may("operator") && <TestForm channel={channel as NoticeChannel} />}
    </section>
  );
};

const TestForm = ({ channel }: { channel: NoticeChannel }) => {
  const to = useText();
  const isBusy = useSignal(false);
  const result = useSignal<{ tested?: Tested; field?: string; refusal?: string }>({});
  const send = async (event: Event) => {
    event.preventDefault();
    if (isBusy.value) return;
    const body = channel === "push" ? { channel } : { channel, to: to.value.trim() };
    result.value = body.to === "" ? { field: t("to_missing") } : {};
    if (body.to === "") return;
    isBusy.value = true;
    try {
      result.value = { tested: await call("POST /v1/admin/notices/test", { body, slow: true }) };
    } catch (error) {
      const { text, fields } = explain(error);
      const isField = fields["/to"] && channel !== "push";
      result.value = isField
        ? { field: t(`${channel === "email" ? "email" : "phone"}_wrong`) }
        : { refusal: text };
    } finally {
      isBusy.value = false;
    }
  };
  const { tested, field, refusal } = result.value;
  return (
    <form class="stack" noValidate onSubmit={send}>
      {channel === "push" ? (
        <p>{t.parts("to_own", { account: <a href={pages.to("account")}>{t("account")}</a> })}</p>
      ) : (
        <Field
          label={t(channel === "email" ? "to_email" : "to_phone")}
          type={channel === "email" ? "email" : "tel"}
          value={to}
          problem={field}
        />
      )}
      <div>
        <Submit kind="plain" busy={isBusy.value}>
          {t("send")}
        </Submit>
      </div>
      {refusal && (
        <p class="problem" role="alert">
          {refusal}
        </p>
      )}
      {tested && <TestResult of={tested} />}
    </form>
  );
};

export const TestResult = ({ of: { sent, provider, reason } }: { of: Tested }) => (
  <div class="stack" role={sent ? "status" : "alert"}>
    {provider === "unsent" ? (
      <a href={openingPage("codes")}>{t("was_stored")}</a>
    ) : (
      <p class={sent ? "strong" : "problem"}>
        {t(sent ? "was_sent" : "not_sent", { name: providerName(provider) })}
      </p>
    )}
    <Reason text={reason} />
  </div>
);
