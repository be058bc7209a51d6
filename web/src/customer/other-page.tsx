/** Selects among the pages of the second script. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { guest, needLogin } from "../core/login/session.ts";
import { SupportContact } from "../screens/company.tsx";
import { LinkedDecision, OwnDecisions } from "../screens/decisions/own.tsx";
import { RankingRules } from "../screens/decisions/rules.tsx";
import { Skeleton } from "../ui/skeleton.tsx";
import { AddressesPage } from "./me/addresses.tsx";
import { CardsPage } from "./me/cards.tsx";
import { DataPage } from "./me/data.tsx";
import { LoginsPage } from "./me/logins.tsx";
import { MePage } from "./me/me.tsx";
import { MessagesPage } from "./me/messages.tsx";
import { OrdersPage } from "./me/orders.tsx";
import { MenuPage } from "./menu/menu.tsx";
import { HelpPage } from "./order/help.tsx";
import { CarryingPage, TrackingPage } from "./order/links.tsx";
import { OrderPage } from "./order/order.tsx";
import { PaidPage } from "./order/paid.tsx";
import { RatePage } from "./order/rate.tsx";
import { pages } from "./pages.ts";
import { PayPage } from "./pay/pay.tsx";

/** Pages that need an account in this city. On all others, a guest stays unknown to it. */
const WITH_ACCOUNT = ["pay", "order", "help", "rate", "addresses", "cards", "messages"];

export const OtherPage = () =>
  guest.value && WITH_ACCOUNT.includes(pages.now.value.name) ? <Admission /> : <Selected />;

/** Logs a guest in. If they close its dialog, the page is shown as without a login. */
const Admission = () => {
  const isOver = useSignal(false);
  useEffect(() => {
    void needLogin().then(() => {
      isOver.value = true;
    });
  }, []);
  return isOver.value ? <Selected /> : <Skeleton />;
};

const Selected = () => {
  const place = pages.now.value;
  const id = "id" in place.values ? place.values.id : "";
  switch (place.name) {
    case "menu":
      return <MenuPage key={id} id={id} />;
    case "pay":
      return <PayPage key={id} id={id} />;
    case "order":
      return <OrderPage key={id} id={id} />;
    case "help":
      return <HelpPage key={id} id={id} />;
    case "rate":
      return <RatePage key={id} id={id} />;
    case "tracking":
      return <TrackingPage order_id={id} secret={place.values.secret} />;
    case "carrying":
      return <CarryingPage order_id={id} secret={place.values.secret} />;
    case "decision":
      return (
        <div class="column stack">
          <LinkedDecision {...place.values} />
          <SupportContact />
        </div>
      );
    case "decisions":
      return (
        <div class="column">
          <OwnDecisions />
        </div>
      );
    case "ranking":
      return (
        <div class="column">
          <RankingRules />
        </div>
      );
    case "paid":
      return <PaidPage />;
    case "orders":
      return <OrdersPage />;
    case "me":
      return <MePage />;
    case "addresses":
      return <AddressesPage />;
    case "cards":
      return <CardsPage />;
    case "messages":
      return <MessagesPage />;
    case "logins":
      return <LoginsPage />;
    case "data":
      return <DataPage />;
    default:
      return null;
  }
};
