/** The courier's own page: performance, settings for deliveries, notifications, and the design of the app. */

import { useSignal } from "@preact/signals";
import { count, day, time } from "../../core/format.ts";
import type { Measure, Notifications, Quality } from "../../core/schema.ts";
import { t as companyText } from "../../core/texts/company/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { t as checkText } from "../../core/texts/device-check/index.ts";
import { t as rulesText } from "../../core/texts/rules/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { t as trackerText } from "../../core/texts/tracker/index.ts";
import { AccountSettings } from "../../screens/account.tsx";
import { sends } from "../../screens/channels.ts";
import { SupportContact } from "../../screens/company.tsx";
import { LegalLinks } from "../../screens/legal.tsx";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { chooseLook, LOOKS, look } from "./look.ts";
import { OwnPhone } from "./own-phone.tsx";
import "./me.css";
import { canSpeak, chooseVoice, isSpeaking } from "../route/voice.ts";

type Me = {
  quality?: Quality;
  notifications?: Notifications;
  onNotifications: (notifications: Notifications) => Promise<unknown>;
  /** Whether orders are added without an offer. `undefined` until the server has said so. */
  autoAccept?: boolean;
  onAutoAccept: (isOn: boolean) => Promise<unknown>;
  onLogOut: (where: "here" | "everywhere") => Promise<unknown>;
};

export const Me = (props: Me) => {
  const { quality, notifications, onNotifications, onLogOut } = props;
  return (
    <div class="me-page">
      <AccountSettings onLogOut={() => onLogOut("here")}>
        <Rows>
          <Row
            picture={<Icon name="list" />}
            title={shiftText("my_rota")}
            href={pages.to("rota")}
          />
          <Row
            picture={<Icon name="clock" />}
            title={shiftText("my_hours")}
            href={pages.to("hours")}
          />
        </Rows>
        <OwnPhone />
        {quality && <Score of={quality} />}
        <Riding {...props} />
        <Rows>
          <Row
            picture={<Icon name="note" />}
            title={companyText("decisions")}
            href={pages.to("decisions")}
          />
          <Row
            picture={<Icon name="map" />}
            title={rulesText("dispatch")}
            href={pages.to("rules")}
          />
          <Row
            picture={<Icon name="place" />}
            title={trackerText("title")}
            detail={trackerText("invite")}
            href={pages.to("tracker")}
          />
          <Row
            picture={<Icon name="shield" />}
            title={checkText("title")}
            href={pages.to("check")}
          />
        </Rows>
        {notifications && CHANNELS.some(sends) && (
          <Reach notifications={notifications} onChange={onNotifications} />
        )}
        <section class="card">
          <OneOf
            label={t("look")}
            value={look.value}
            options={LOOKS.map((value) => ({ value, text: t(`look_${value}`) }))}
            onChange={chooseLook}
          />
        </section>
      </AccountSettings>
      <Button kind="quiet" onPress={() => onLogOut("everywhere")}>
        {t("log_out_everywhere")}
      </Button>
      <SupportContact />
      <LegalLinks />
    </div>
  );
};

/** Settings for deliveries. A switch shows its new state only when the server has accepted it. */
const Riding = ({ autoAccept, onAutoAccept }: Me) => {
  const isSending = useSignal(false);
  const change = async (isOn: boolean) => {
    isSending.value = true;
    await onAutoAccept(isOn);
    isSending.value = false;
  };
  return (
    <section class="card stack">
      <Switch
        label={t("auto_accept")}
        detail={t("auto_accept_detail")}
        on={autoAccept ?? false}
        disabled={autoAccept === undefined}
        onChange={(isOn) => isSending.value || change(isOn)}
      />
      {isSending.value && (
        <p class="soft small" role="status">
          {shared("sending")}
        </p>
      )}
      {canSpeak() && (
        <Switch label={t("speak_turns")} on={isSpeaking.value} onChange={chooseVoice} />
      )}
    </section>
  );
};

const LOST = ["failed", "given_back", "late", "stars"] as const;
const lostText = (part: string) => t(`lost_${LOST.find((known) => known === part) ?? "other"}`);

const Score = ({ of: { score, window_days, parts, measure } }: { of: Quality }) => (
  <section class="card score">
    <h2>{t("quality")}</h2>
    {typeof score === "number" ? (
      <>
        <p class="points number">{count(score)}</p>
        <p class="soft">{t("quality_detail", { count: window_days })}</p>
        <ul>
          {parts
            .filter(({ lost }) => lost > 0)
            .map(({ part, lost }) => (
              <li key={part} class="side">
                <span class="grow">{lostText(part)}</span>
                <b class="number">{t("points", { count: lost })}</b>
              </li>
            ))}
        </ul>
      </>
    ) : (
      <p class="soft">{t("quality_none")}</p>
    )}
    {measure && <Holds measure={measure} />}
  </section>
);

const MEASURES = ["warn", "limit", "pause", "hide"] as const;

const Holds = ({ measure: { action, until, reason } }: { measure: Measure }) => (
  <div class="measure">
    <Icon name="alert" />
    <p>
      <b>{t(`measure_${MEASURES.find((known) => known === action) ?? "warn"}`)}</b>{" "}
      {until && t("measure_until", { time: `${day(until)} ${time(until)}` })}
      {reason && (
        <span class="detail">
          <bdi>{reason}</bdi>
        </span>
      )}
    </p>
  </div>
);

/**
 * Channels for messages besides push, which has its own setting. Other channels that were chosen
 * elsewhere stay unchanged.
 */
const CHANNELS = ["sms", "email"] as const;
type Channel = (typeof CHANNELS)[number];
/** Channels that the server uses if the courier has not chosen any. */
const USUAL = ["push", "sms", "email", "voice"];

const Reach = (props: {
  notifications: Notifications;
  onChange: (notifications: Notifications) => Promise<unknown>;
}) => {
  const { notifications, onChange } = props;
  const all = (notifications.channels?.work as string[] | undefined) ?? USUAL;
  const chosen = useSignal(CHANNELS.filter((channel) => all.includes(channel)));
  const change = (next: Channel[]) => {
    chosen.value = next;
    const others = all.filter((channel) => !CHANNELS.some((own) => own === channel));
    const channels = { ...notifications.channels, work: [...others, ...next] };
    void onChange({ ...notifications, channels });
  };
  return (
    <section class="card">
      <AnyOf
        label={t("reach_me")}
        values={chosen.value}
        options={CHANNELS.filter(sends).map((value) => ({ value, text: t(value) }))}
        onChange={change}
      />
    </section>
  );
};
