/** Starts the courier app, selects the page, and runs everything that all pages need. */

import { keepSound } from "../core/device/alarm.ts";
import { account, me, needLogin, owner } from "../core/login/session.ts";
import { t as companyText } from "../core/texts/company/index.ts";
import { t } from "../core/texts/courier/index.ts";
import { t as checkText } from "../core/texts/device-check/index.ts";
import { t as payoutText } from "../core/texts/payouts/index.ts";
import { t as rulesText } from "../core/texts/rules/index.ts";
import { shared } from "../core/texts/shared/index.ts";
import { t as shiftText } from "../core/texts/shifts/index.ts";
import { t as trackerText } from "../core/texts/tracker/index.ts";
import { now } from "../core/time/clock.ts";
import { city } from "../screens/city.ts";
import { CitySwitch } from "../screens/city-list.tsx";
import { Guarded } from "../screens/crashed.tsx";
import { OwnDecisions } from "../screens/decisions/own.tsx";
import { laterPages } from "../screens/later.tsx";
import { Lost } from "../screens/lost.tsx";
import { startPush } from "../screens/push/device.ts";
import { startApp } from "../screens/start.tsx";
import { toast } from "../ui/layout/toast.tsx";
import { Skeleton } from "../ui/skeleton.tsx";
import { AtWork, OfferPage } from "./at-work.tsx";
import { Apply } from "./join/apply.tsx";
import { Welcome } from "./join/welcome.tsx";
import { CheckPage } from "./me/check.tsx";
import { startLook } from "./me/look.ts";
import { DispatchRules } from "./me/rules.tsx";
import { newsText } from "./news/messages.tsx";
import type { Item } from "./news/news.ts";
import { ringOnce } from "./offers/alarm.ts";
import { offered, ringForOffers } from "./offers/offers.ts";
import { MePage, MessagesPage, PayPage } from "./other-pages.tsx";
import { pages } from "./pages.ts";
import { PayoutsPage } from "./pay/payouts.tsx";
import { startRoute } from "./route/route.ts";
import { speak, startVoice } from "./route/voice.ts";
import { Screen } from "./screen.tsx";
import { watchShift } from "./shift/shift-times.tsx";
import { TrackerPage } from "./tracker/page.tsx";
import { watchLosses } from "./work/taking.ts";
import { isOpen, startWork, work } from "./work/work.ts";
import "../core/texts/country-words.ts";
import "../ui/more-icons.ts";

/** Maximum age of news that is shown at once. Older news is only listed on its own page. */
const NEW_MS = 60_000;

const Later = laterPages("courier-later", () => import("./later.ts"));

const Stranger = () => {
  const isApplying = pages.now.value.name === "apply" || account.value !== undefined;
  if (!isApplying) {
    const { name = "", centre } = city().value ?? {};
    return (
      <Screen title={t("app")} full menu="none" tools={<CitySwitch />}>
        <Welcome city={name} centre={centre} applyHref={pages.to("apply")} onLogIn={needLogin} />
      </Screen>
    );
  }
  const back = account.value ? undefined : { href: pages.to("shift") };
  return (
    <Screen title={t("apply")} menu="none" back={back} tools={<CitySwitch />}>
      <Apply />
    </Screen>
  );
};

const Page = () => (
  <Guarded around={(notice) => <Screen title={t("app")}>{notice}</Screen>}>
    <OpenPage />
  </Guarded>
);

const OpenPage = () => {
  if (!isOpen.value) return <Skeleton />;
  const isCourier = me.value?.courier_id || work.value;
  // The user who has just logged in may already be a courier, so the form for applications is not
  // shown yet.
  const isApplying = pages.now.value.name === "apply";
  if (account.value && !me.value && !isCourier && !isApplying) {
    return (
      <Screen title={t("app")} menu="none">
        <Skeleton />
      </Screen>
    );
  }
  if (!owner.value || !isCourier) return <Stranger />;
  if (offered.value) return <OfferPage />;
  switch (pages.now.value.name) {
    case "pay":
      return (
        <Screen title={t("pay")}>
          <PayPage />
        </Screen>
      );
    case "payouts":
      return (
        <Screen title={payoutText("payouts")} back={{ href: pages.to("pay") }}>
          <PayoutsPage />
        </Screen>
      );
    case "messages":
      return (
        <Screen title={t("messages")}>
          <MessagesPage />
        </Screen>
      );
    case "me":
      return (
        <Screen title={t("me")}>
          <MePage />
        </Screen>
      );
    case "decisions":
      return (
        <Screen title={companyText("decisions")} back={{ href: pages.to("me") }}>
          <OwnDecisions />
        </Screen>
      );
    case "rules":
      return (
        <Screen title={rulesText("dispatch")} back={{ href: pages.to("me") }}>
          <DispatchRules withChoices isEmployed={work.value?.is_employed} />
        </Screen>
      );
    case "rota":
      return (
        <Screen title={shiftText("my_rota")} back={{ href: pages.to("me") }}>
          <Later page="OwnRota" />
        </Screen>
      );
    case "hours":
      return (
        <Screen title={shiftText("my_hours")} back={{ href: pages.to("me") }}>
          <Later page="OwnHours" />
        </Screen>
      );
    case "tracker":
      return (
        <Screen title={trackerText("title")} back={{ href: pages.to("me") }}>
          <TrackerPage />
        </Screen>
      );
    case "check":
      return (
        <Screen title={checkText("title")} back={{ href: pages.to("me") }}>
          <CheckPage />
        </Screen>
      );
    case "lost":
      return (
        <Screen title={shared("page_unknown")}>
          <Lost start={pages.to("shift")} />
        </Screen>
      );
    default:
      return <AtWork />;
  }
};

const tell = (item: Item) => {
  if (now() - Date.parse(item.at) >= NEW_MS) return;
  const text = newsText(item);
  toast({ text });
  // The courier was not asked, and may not be looking at the phone.
  if (!["joined", "swapped", "hand_over", "not_needed"].includes(item.kind)) return;
  ringOnce();
  speak(text);
};

const onStart = () => {
  startLook();
  keepSound({ rests: true });
  ringForOffers();
  startVoice();
  startPush("courier", "/courier/", pages.go);
  const opened = startWork(tell);
  void opened.then(watchLosses).then(watchShift).then(startRoute);
  return opened;
};

void startApp({ name: "courier", path: "/courier/", touch: "large", page: Page, onStart });
