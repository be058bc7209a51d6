/** Frame of all pages of the kitchen app, with the name and state of the restaurant. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { answer } from "../core/api/nodes.ts";
import { useContent } from "../core/api/store.ts";
import { day, time } from "../core/format.ts";
import { t } from "../core/texts/kitchen/index.ts";
import { m } from "../core/texts/kitchen-manage/index.ts";
import { t as shop } from "../core/texts/shops/index.ts";
import { now } from "../core/time/clock.ts";
import { CitySwitch } from "../screens/city-list.tsx";
import { Brand, SupportContact } from "../screens/company.tsx";
import { DecisionBanner } from "../screens/decisions/banner.tsx";
import { Frame } from "../screens/frame.tsx";
import { LegalLinks } from "../screens/legal.tsx";
import { LoginSheet } from "../screens/login/sheet.tsx";
import { PhoneSheet } from "../screens/shops/phone-sheet.tsx";
import { RequestSheet } from "../screens/shops/request-sheet.tsx";
import { Badge, Count } from "../ui/badge.tsx";
import { Button, ButtonLink } from "../ui/forms/button.tsx";
import type { Way } from "../ui/layout/shell.tsx";
import { Pauses } from "./board/pauses.tsx";
import { pages } from "./pages.ts";
import { Bars } from "./shift/bars.tsx";
import { minuteNow } from "./shift/clock.ts";
import { house, isBlocked } from "./shift/house.ts";
import { BusySheet, PauseSheet } from "./shift/how-it-is-sheet.tsx";
import { here, workplace } from "./shift/tablet.ts";
import { isOut, stock } from "./stock/stock.ts";
import "./kitchen.css";

/** Frame of pages before the start of a shift. It has no menu. */
export const Quiet = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <Frame
    login={LoginSheet}
    title={title}
    app={t("app")}
    menu="none"
    tools={
      <>
        <CitySwitch />
        <ButtonLink icon="person" href={pages.to("account")} label={m("way_account")} />
      </>
    }
  >
    {workplace() && <Restricted />}
    {children}
    <div class="operated-by">
      <Brand />
      <SupportContact />
      <LegalLinks />
    </div>
  </Frame>
);

/** Frame of the page with current orders. It uses the full width. */
export const OnBoard = ({ children }: { children: ComponentChildren }) => {
  const sheet = useSignal<"busy" | "pause" | "courier" | "phone" | undefined>();
  const close = () => {
    sheet.value = undefined;
  };
  const open = (name: typeof sheet.value) => () => {
    sheet.value = name;
  };
  const out = (stock.content().value ?? []).filter(isOut).length;
  return (
    <Frame
      login={LoginSheet}
      full
      title={t("board")}
      app={workplace()?.name ?? t("app")}
      menu="none"
      head={<House />}
      tools={
        <nav class="tools" aria-label={t("tools")}>
          <Button icon="clock" onPress={open("busy")}>
            {t("busy_button")}
          </Button>
          <Button icon="pause" onPress={open("pause")}>
            {t("pause")}
          </Button>
          <ButtonLink icon="pot" href={pages.to("stock")}>
            {t("sold_out")}
            {out > 0 && <Count value={out} />}
          </ButtonLink>
          <OpenClaims />
          <ButtonLink icon="settings" href={pages.to("manage")} label={t("manage")} />
        </nav>
      }
    >
      <div class="kitchen">
        <div>
          <Bars board />
          <Restricted />
          <Pauses />
          <div class="tools entering">
            <Button icon="phone" disabled={isBlocked()} onPress={open("phone")}>
              {shop("phone_order")}
            </Button>
            <Button icon="bike" disabled={isBlocked()} onPress={open("courier")}>
              {shop("call_courier")}
            </Button>
          </div>
        </div>
        {children}
        {sheet.value === "courier" && <RequestSheet id={here().id} onClose={close} />}
        {sheet.value === "phone" && <PhoneSheet id={here().id} onClose={close} />}
        {sheet.value === "busy" && <BusySheet onClose={close} />}
        {sheet.value === "pause" && <PauseSheet onClose={close} />}
      </div>
    </Frame>
  );
};

/** Link to the complaints that wait for an answer, since silence refunds them. */
const OpenClaims = () => {
  const { id } = here();
  const read = () =>
    answer("GET /v1/restaurant/{id}/claims", { path: { id }, query: { state: ["open"] } });
  const claims = useContent(`claims-open/${id}`, read);
  useEffect(() => void claims.load(read), [minuteNow()]);
  const open = claims.value?.data.length;
  return open ? (
    <ButtonLink icon="alert" href={pages.to("claims")}>
      {m("way_claims")}
      <Count value={open} />
    </ButtonLink>
  ) : null;
};

type Managed = {
  title: string;
  /** Menu beside the page, on wide screens. On others there is a link to the page above. */
  ways?: Way[];
  up: string;
  children: ComponentChildren;
};

/** Frame of all other pages. It also announces new orders. */
export const Managed = ({ title, ways, up, children }: Managed) => (
  <Frame
    login={LoginSheet}
    title={title}
    app={workplace()?.name ?? t("app")}
    menu={ways ? "side" : "none"}
    ways={ways}
    back={ways ? undefined : { href: up }}
  >
    <div class="managed">
      <Bars />
      {pages.now.value.name !== "decisions" && <Restricted />}
      {children}
    </div>
  </Frame>
);

/** Name of the restaurant, whether it accepts orders and until when, and the current time. */
const House = () => {
  const { value } = house.content();
  const state = value?.delivery.open ? value.delivery : (value?.pickup ?? value?.delivery);
  const change = state?.open ? state.until : state?.next_open;
  return (
    <div class="house side">
      <bdi class="strong name">{value?.name ?? workplace()?.name}</bdi>
      {isBlocked() && <Badge kind="bad">{t("blocked")}</Badge>}
      {state && !isBlocked() && (
        <Badge kind={state.open ? "good" : "warm"}>{hours(state.open, change ?? undefined)}</Badge>
      )}
      <time class="clock number" aria-hidden="true">
        {time(minuteNow())}
      </time>
    </div>
  );
};

const hours = (isOpen: boolean, change: string | undefined): string => {
  if (!change) return t(isOpen ? "open" : "closed");
  const at = { day: day(change), time: time(change) };
  if (at.day === day(now())) return t(isOpen ? "open_until" : "closed_until", at);
  return t(isOpen ? "open_until_day" : "closed_until_day", at);
};

/** Names a rejection of this restaurant, or beside its menu hidden content. */
const Restricted = () => {
  const isMenu = pages.now.value.name === "menu";
  return (
    <DecisionBanner
      kinds={isMenu ? ["hidden"] : ["application"]}
      href={pages.to("decisions")}
      restaurant={workplace()?.name ?? ""}
      trigger={`${isMenu}/${workplace() && house.content().value?.delivery.open}`}
    />
  );
};
