/** First page of the customer app: current orders, the last order again, and restaurants nearby. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { hasCities, openCity } from "../../core/cities.ts";
import { money, span, time } from "../../core/format.ts";
import { account } from "../../core/login/session.ts";
import type { Order, Point } from "../../core/schema.ts";

import { t } from "../../core/texts/customer/index.ts";
import { city } from "../../screens/city.ts";
import { CitySwitch } from "../../screens/city-list.tsx";
import { Brand, SupportContact } from "../../screens/company.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Picture } from "../../ui/pictures/picture.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { baskets, countOf } from "../baskets.ts";
import { FromLater, loadLater, OnceLoaded } from "../from-later.tsx";
import { lastOrder, loadOrders, openOrders, stateOf, summaryOf } from "../order/orders.ts";
import { pages } from "../pages.ts";
import { ForYou } from "../recommended/for-you.tsx";
import { wish, wishFor } from "../wish.ts";
import { Browse, BrowseShortage } from "./browse.tsx";
import { isFiltered } from "./chosen.ts";
import { Doors } from "./doors.tsx";
import { Filters } from "./filters.tsx";
import { PlaceSearch } from "./place-search.tsx";
import { SearchBox } from "./search.tsx";
import "./find.css";

/** Head of the page: the brand, and a button with the address and the time of the delivery. */
export const FindHead = () => {
  const isOpen = useSignal(false);
  const { door, fulfilment, at } = wish();
  const when = at ? time(at) : t("now");
  const open = (value: boolean) => () => {
    isOpen.value = value;
  };
  return (
    <>
      <div class="find-head side">
        <Brand />
        <button type="button" class="where" aria-haspopup="dialog" onClick={open(true)}>
          <Icon name={fulfilment === "pickup" ? "bag" : "place"} />
          <span class="grow">
            <bdi class="strong">
              {door ? door.label || door.street || t("here") : t("choose_address")}
            </bdi>{" "}
            <span class="soft small">
              {hasCities() && `${openCity.value?.name} · `}
              {t(fulfilment)} · {when}
            </span>
          </span>
          <Icon name="down" />
        </button>
      </div>
      {isOpen.value && (
        <FromLater>
          {({ Where }) => <Where done={t("show_restaurants")} onClose={open(false)} />}
        </FromLater>
      )}
    </>
  );
};

export const Find = () => {
  const words = pages.now.value.query.get("q") ?? "";
  const { door } = wish();
  const point: Point | undefined = door?.point ?? city().value?.centre;
  useEffect(() => {
    void loadOrders();
  }, [account.value]);
  if (!point) {
    return (
      <>
        <CitySwitch />
        <Skeleton />
      </>
    );
  }
  return (
    <div class="find">
      {!door && <CitySwitch />}
      {!door && <Welcome />}
      <div class="filters">
        <SearchBox words={words} point={point} />
        <Filters point={point} words={words} />
      </div>
      <OnceLoaded>{(later) => <later.DisruptionNotes />}</OnceLoaded>
      {!words && <UnderWay />}
      {!words && <BrowseShortage point={point} />}
      {!(words || isFiltered()) && <ForYou point={point} />}
      {words ? (
        <FromLater>{({ Found }) => <Found words={words} point={point} />}</FromLater>
      ) : (
        <Browse point={point} />
      )}
      <footer>
        <SupportContact />
        <OnceLoaded>{(later) => <later.FooterLinks />}</OnceLoaded>
      </footer>
    </div>
  );
};

/** Asks new customers for their address. They can also look at restaurants without it. */
const Welcome = () => (
  <section class="welcome card stack">
    <h2>{t("welcome", { city: city().value?.name ?? "" })}</h2>
    <PlaceSearch onChoose={(door) => wishFor({ door })} />
    <Doors takesOnly onChoose={(door) => wishFor({ door })} />
  </section>
);

/**
 * Orders that are on their way, baskets that are not ordered yet, and a button to repeat the last
 * order.
 */
const UnderWay = () => {
  const open = openOrders();
  const last = lastOrder();
  const waiting = baskets().slice(0, 2);
  const isNew = open.length === 0 && waiting.length === 0;
  return (
    <div class="under-way">
      {open.map((order) => (
        <OpenOrder key={order.order_id} order={order} />
      ))}
      {waiting.map(({ restaurant_id: id, name, lines }) => (
        <a key={id} class="tile" href={pages.to("pay", { id })}>
          <Icon name="bag" />
          <span class="grow">
            <b>
              <bdi>{name}</bdi>
            </b>
            <span class="soft small">{t("basket_waits", { count: countOf(lines) })}</span>
          </span>
          <Icon name="next" />
        </a>
      ))}
      {isNew && last && <Again order={last} />}
    </div>
  );
};

const OpenOrder = ({ order }: { order: Order }) => (
  <a class="tile moving" href={pages.to("order", { id: order.order_id })}>
    <Icon name={order.delivery_state === "picked_up" ? "bike" : "pot"} />
    <span class="grow">
      <b>{stateOf(order)}</b>
      <span class="small">
        <bdi>{order.restaurant_name}</bdi> ·{" "}
        {t("promised", { span: span(order.promised.from, order.promised.to) })}
      </span>
    </span>
    <Icon name="next" />
  </a>
);

const orderAgain = async (order: Order) => {
  const later = await loadLater();
  if (later) await later.orderAgain(order);
  // That page says that the script is missing.
  else pages.go(pages.to("orders"));
};

const Again = ({ order }: { order: Order }) => (
  <section class="tile again" aria-label={t("same_again")}>
    <Picture size="small" drawing="cloche" />
    <span class="grow">
      <b>{t("same_again")}</b>
      <span class="soft small">
        <bdi>{order.restaurant_name}</bdi> · {money(order.receipt.total)} · {summaryOf(order)}
      </span>
    </span>
    <Button kind="main" label={t("order_again")} onPress={() => orderAgain(order)}>
      {t("order_now")}
    </Button>
  </section>
);
