/** Warnings that the staff must see on every page, each with a button to solve the problem. */

import type { ComponentChildren } from "preact";
import { explain } from "../../core/api/problems.ts";
import { canRing, hasNoSound, unlockSound } from "../../core/device/alarm.ts";
import { isLockRefused } from "../../core/device/awake.ts";
import { list, minutes, time } from "../../core/format.ts";
import { needLogin } from "../../core/login/session.ts";
import { t as consentText } from "../../core/texts/consent/index.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { DeviceCheckLink } from "../../screens/device/check.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Cancellations } from "../board/cancellations.tsx";
import { orders } from "../board/current.ts";
import { numberOf } from "../board/view.ts";
import { SetupBar } from "../join/setup.tsx";
import { pages } from "../pages.ts";
import { dropUnprinted, printWaiting, unprinted } from "../print/print.tsx";
import { house, isBlocked, sayHowItIs } from "./house.ts";
import { silentSince } from "./life.ts";
import { isAlarming, noteSilence } from "./shift.ts";
import { isOnShift, manages } from "./tablet.ts";
import { refused } from "./watch.ts";
import "./bars.css";

type Bar = {
  look: "bad" | "warm";
  icon: IconName;
  text: ComponentChildren;
  action?: ComponentChildren;
};

const Bar = ({ look, icon, text, action }: Bar) => (
  <div class={`bar ${look}`}>
    <Icon name={icon} />
    <p class="grow">{text}</p>
    {action}
  </div>
);

/**
 * Shows the warnings. With `board`, new orders are left out, because the page shows them itself.
 */
export const Bars = ({ board }: { board?: boolean }) => (
  <div class="bars" role="status">
    {isOnShift() && <Faults />}
    {isOnShift() && <Cancellations />}
    {unprinted.value.length > 0 && <Unprinted numbers={unprinted.value.map(numberOf)} />}
    {isBlocked() ? <Blocked /> : <HowItIs />}
    <SetupBar />
    {isOnShift() && !board && <Waiting />}
  </div>
);

/** Reasons why this tablet may miss an order. */
const Faults = () => (
  <>
    {!canRing.value && <Muted />}
    {isLockRefused.value && <GoesDark />}
    {(hasNoSound.value || isLockRefused.value) && pages.now.value.name !== "check" && (
      <DeviceCheckLink href={pages.to("check")} />
    )}
    {silentSince.value !== undefined && <Silent since={silentSince.value} />}
    {refused.value && (
      <Bar
        look="bad"
        icon="lock"
        text={refused.value}
        action={<Button onPress={needLogin}>{shared("log_in")}</Button>}
      />
    )}
  </>
);

/**
 * Warning that the sound is blocked. The whole bar is a button, because browsers allow sound after
 * any tap.
 */
const Muted = () => (
  <button type="button" class="bar bad" onClick={unlockSound}>
    <Icon name="bell" />
    <span class="grow">{t(hasNoSound.value ? "no_sound" : "muted")}</span>
  </button>
);

/** Warning that the screen may turn off. The button needs no action, because any tap asks again. */
const GoesDark = () => (
  <button type="button" class="bar warm">
    <Icon name="sun" />
    <span class="grow">{t("may_go_dark")}</span>
  </button>
);

const Silent = ({ since }: { since: number }) => (
  <Bar
    look="bad"
    icon="wifi_off"
    text={t("silent", { time: time(since) })}
    action={isAlarming() && <Button onPress={noteSilence}>{t("quiet")}</Button>}
  />
);

export const Unprinted = ({ numbers }: { numbers: string[] }) => (
  <Bar
    look="bad"
    icon="print"
    text={t("unprinted", { numbers: list(numbers) })}
    action={
      <>
        <Button onPress={() => void printWaiting()}>{t("print_again")}</Button>
        <Button onPress={dropUnprinted}>{shared("close")}</Button>
      </>
    }
  />
);

const Blocked = () => (
  <Bar
    look="bad"
    icon="lock"
    text={t("blocked_bar")}
    action={
      manages() &&
      pages.now.value.name !== "decisions" && (
        <ButtonLink href={pages.to("decisions")}>{consentText("read_why")}</ButtonLink>
      )
    }
  />
);

/** Bar that shows until when the restaurant is paused or busy, with a button to end this. */
const HowItIs = () => {
  const { value } = house.content();
  if (!value) return null;
  const { paused_until: paused, busy_minutes: more, busy_until: until } = value;
  const open = async () => {
    await sayHowItIs({ mode: "open" }).catch((error: unknown) =>
      toast({ text: explain(error).text, kind: "bad" }),
    );
  };
  if (paused) {
    const text = t("paused_until", { time: time(paused) });
    const action = <Button onPress={open}>{t("open_again")}</Button>;
    return <Bar look="warm" icon="pause" text={text} action={action} />;
  }
  if (!more) return null;
  const longer = minutes(more);
  const text = until ? t("busy_until", { longer, time: time(until) }) : t("busy", { longer });
  const action = <Button onPress={open}>{t("as_usual")}</Button>;
  return <Bar look="warm" icon="clock" text={text} action={action} />;
};

const Waiting = () => {
  const count = (orders.content().value ?? []).filter(({ state }) => state === "placed").length;
  if (count === 0) return null;
  const action = <ButtonLink href={pages.to("board")}>{t("to_board")}</ButtonLink>;
  return <Bar look="warm" icon="bell" text={t("orders_wait", { count })} action={action} />;
};
