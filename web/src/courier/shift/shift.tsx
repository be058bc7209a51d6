/**
 * Page between deliveries: the switch for the shift, today's earnings, and reasons why there are no
 * offers.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { type Amount, day, distance, money, time } from "../../core/format.ts";
import type { NoOffers, WaitingPlace } from "../../core/schema.ts";
import { t as consentText } from "../../core/texts/consent/index.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { t as trackerText } from "../../core/texts/tracker/index.ts";
import { metresBetween, type Place } from "../../map/projection.ts";
import { sends } from "../../screens/channels.ts";
import { DeviceCheckLink } from "../../screens/device/check.tsx";
import { PushInvitation } from "../../screens/push/card.tsx";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { VehicleFacts } from "../offers/load.tsx";
import type { Trouble } from "../route/riding.ts";
import "./shift.css";
import type { Times } from "../../screens/shift-times.tsx";
import { Stage } from "../delivery/stage.tsx";
import { navigationTo, Ways } from "../delivery/stop-head.tsx";
import { TRACCAR_START, TRACCAR_STOP, type TrackerApp } from "../tracker/links.ts";
import { ShiftTimes } from "./shift-times.tsx";

export const VEHICLES = ["foot", "bicycle", "scooter", "car"] as const;
export type Vehicle = (typeof VEHICLES)[number];

export type Shift = {
  isOn: boolean;
  city: { name: string; centre: Place };
  here?: Place;
  /** End of this shift, and the next one. */
  times?: Times;
  today?: { earned: Amount; deliveries: number };
  /** Whether the courier gets wages, which `today` does not include. */
  isEmployed?: boolean;
  vehicle?: Vehicle;
  /** Place at which the courier will probably get an offer sooner. */
  waitAt?: WaitingPlace;
  /** Deliveries that the courier can take. */
  waiting?: ComponentChildren;
  trouble?: Trouble;
  /** Reason why no offers come, with the page that explains it. */
  barred?: { why: NoOffers; href: string };
  /** End of the city's pause. */
  pausedUntil?: string | null;
  /** Whether the phone keeps its screen on. */
  isAwake: boolean;
  /** Whether a tap may let the phone keep its screen on. */
  needsTap?: boolean;
  isSilent: boolean;
  /** The tracker app, if the courier has a key for one, and the page that sets it up. */
  tracker?: { app?: TrackerApp; href: string };
  payHref: string;
  checkHref: string;
  /** The courier's number for calls, and the page that changes it. */
  phone?: { number?: string | null; href: string };
  onTurn: (isOn: boolean) => Promise<unknown>;
  onVehicle: (vehicle: Vehicle) => Promise<unknown>;
};

export const Shift = (shift: Shift) => {
  const { isOn, city, here, today, vehicle, payHref, trouble, onVehicle } = shift;
  const at = (isOn && here) || city.centre;
  const me = { name: "me", at, label: t("you_are_here"), icon: "bike", kind: "warm" } as const;
  const { barred, pausedUntil, isEmployed } = shift;
  const isIdle = Boolean(barred ?? pausedUntil);
  const waitAt = isOn && !isIdle ? shift.waitAt : undefined;
  const pins: Pin[] = isOn && here ? [me] : [];
  if (waitAt) pins.push({ name: "wait", at: waitAt.point, label: waitAt.label, icon: "pot" });
  return (
    <Stage
      map={<MapView label={city.name} pins={pins} fit={waitAt ? [at, waitAt.point] : [at]} />}
      ways={waitAt && <Ways ways={[navigationTo(waitAt)]} />}
      foot={<ShiftSwitch isOn={isOn} isIdle={isIdle} onTurn={shift.onTurn} />}
    >
      {barred ? (
        <Hint icon="lock" isBad title={t.find(`barred_${barred.why}`) ?? t("no_offers")}>
          <a href={barred.href}>{consentText("read_why")}</a>
        </Hint>
      ) : (
        pausedUntil && (
          <p class="hint warm" role="status">
            <Icon name="pause" />
            <span>
              <b>{t("city_paused")}</b>
              {fix("until", { time: `${day(pausedUntil)}, ${time(pausedUntil)}` })}
            </span>
          </p>
        )
      )}
      {isOn && !isIdle && (
        <p class="looking" role="status">
          {t("waiting")}
        </p>
      )}
      {isOn && !barred && shift.waiting}
      {(!isEmployed || Boolean(today?.earned.amount)) && (
        <a class="today" href={payHref}>
          <span class="grow">
            <span class="soft">{t("today")}</span>
            <b class="number">{today ? money(today.earned) : "–"}</b>
          </span>
          <span class="number">
            {isEmployed
              ? shiftText("besides_wages")
              : today && t("deliveries", { count: today.deliveries })}
          </span>
          <Icon name="next" />
        </a>
      )}
      {trouble && (
        <Hint icon="place" isBad title={t(`place_${trouble}`, { city: city.name })}>
          {t(`place_${trouble}_detail`)}
        </Hint>
      )}
      <div aria-live="polite">
        {waitAt && (
          <Hint icon="place" title={t("wait_near", { name: waitAt.label })}>
            {here && (
              <span class="number" aria-live="off">
                {t("from_here", { distance: distance(metresBetween(here, waitAt.point)) })}.{" "}
              </span>
            )}
            {t("wait_near_detail")}
          </Hint>
        )}
      </div>
      {shift.times && <ShiftTimes of={shift.times} isOn={isOn} />}
      <PushInvitation app="courier" />
      <Hints {...shift} />
      {!isOn && vehicle && (
        <OneOf
          chips
          label={t("vehicle")}
          value={vehicle}
          options={VEHICLES.map((value) => ({ value, text: t(value) }))}
          onChange={onVehicle}
        />
      )}
      {!isOn && vehicle && <VehicleFacts vehicle={vehicle} />}
      {(!isOn || trouble || shift.isSilent || !shift.isAwake) && (
        <DeviceCheckLink href={shift.checkHref} />
      )}
    </Stage>
  );
};

const Hints = ({ isOn, trouble, isAwake, needsTap, isSilent, phone, tracker }: Shift) => (
  <>
    {tracker && <TrackerHint isOn={isOn} {...tracker} />}
    {!isOn && phone && (
      <Hint icon="phone">
        {phone.number && `${t("own_phone_seen")} `}
        <a href={phone.href}>
          <bdi>{phone.number ?? t("own_phone_missing")}</bdi>
        </a>
      </Hint>
    )}
    {isOn && isSilent && <Hint icon="bell">{t("is_silent")}</Hint>}
    {isOn && !trouble && (
      <Hint icon="sun">
        {t(isAwake ? "stays_on" : sends("push") ? "goes_dark" : "keep_screen_on")}{" "}
        {needsTap && t("tap_for_screen")}
      </Hint>
    )}
  </>
);

/** Starts the tracker with the shift and stops it afterwards, or offers to set one up. */
const TrackerHint = ({ isOn, app, href }: { isOn: boolean; app?: TrackerApp; href: string }) => {
  if (app !== "traccar") {
    const invitation = <a href={href}>{trackerText("invite")}</a>;
    return <Hint icon="place">{app ? trackerText("owntracks_modes") : invitation}</Hint>;
  }
  const step = isOn ? "start" : "stop";
  return (
    <div class="side wrap">
      <ButtonLink icon={isOn ? "play" : "pause"} href={isOn ? TRACCAR_START : TRACCAR_STOP}>
        {trackerText(step)}
      </ButtonLink>
      <p class="tracker-hint soft small">{trackerText(`${step}_about`)}</p>
    </div>
  );
};

type Hint = { icon: IconName; title?: string; isBad?: boolean; children: ComponentChildren };

const Hint = ({ icon, title, isBad, children }: Hint) => (
  <p class={isBad ? "hint bad" : "hint"} role={isBad ? "alert" : undefined}>
    <Icon name={icon} />
    <span>
      {title && <b>{title}</b>}
      {children}
    </span>
  </p>
);

/** Switch for the shift. It is as wide as the screen, so that it can be used with gloves. */
const ShiftSwitch = ({
  isOn,
  isIdle,
  onTurn,
}: Pick<Shift, "isOn" | "onTurn"> & { isIdle: boolean }) => {
  const turned = useSignal<boolean | undefined>();
  const turn = async () => {
    if (turned.value !== undefined) return;
    turned.value = !isOn;
    await Promise.resolve(onTurn(!isOn)).finally(() => {
      turned.value = undefined;
    });
  };
  const busy = turned.value === undefined ? undefined : t(turned.value ? "starting" : "ending");
  return (
    <button
      type="button"
      role="switch"
      class={isIdle ? "shift-switch idle" : "shift-switch"}
      aria-checked={isOn}
      aria-disabled={busy !== undefined || undefined}
      onClick={turn}
    >
      <span class="grow">
        <b>{busy ?? t(isOn ? "on_shift" : "off_shift")}</b>
        <span>{t(isIdle ? "no_offers" : isOn ? "on_detail" : "off_detail")}</span>
      </span>
      <span class="track">{busy ? <span class="busy" /> : null}</span>
    </button>
  );
};
