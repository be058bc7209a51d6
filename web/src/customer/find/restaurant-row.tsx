/** Restaurant in a list, with its picture, delivery time, delivery fee and rating. */

import { cuisineNames } from "../../core/food/cuisines.ts";
import { day, distance, money, time } from "../../core/format.ts";
import type { Restaurant, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { offerWords } from "../../screens/offers/words.ts";
import { Badge } from "../../ui/badge.tsx";
import { Rating } from "../../ui/rating.tsx";
import { Cover } from "../cover.tsx";
import { lacksCourier, minutesRange } from "../order/arrival.ts";
import { pages } from "../pages.ts";
import { wish } from "../wish.ts";
import { isOrderable } from "./sample.ts";

type Listed = RestaurantSummary & Pick<Restaurant, "delivers_there">;

/** Formats the opening time: "Opens at 18:30", "Opens tomorrow at 12:00" */
export const opening = (at: string | null | undefined): string => {
  if (!at) return t("closed");
  const isToday = day(at) === day(Date.now());
  return isToday
    ? t("opens_at", { time: time(at) })
    : t("opens_on", { day: day(at), time: time(at) });
};

/** Time and fee for the customer's address. Both depend on it, so there is none without one. */
export const Trip = ({ of }: { of: Listed }) => {
  const { door, fulfilment, at } = wish();
  if (!door) return null;
  const isPickup = fulfilment === "pickup";
  if (!isPickup && of.delivers_there === false) return <Badge kind="warm">{t("too_far")}</Badge>;
  // Only lists are asked for the chosen time. A single restaurant describes the present.
  const isCurrent = !(at && "delivers_there" in of);
  const isUnserved = !isPickup && isCurrent && lacksCourier(of);
  const fee =
    of.delivery_fee.amount === 0 && !of.delivery_fee_is_lowest ? (
      <Badge kind="good">{t("free_delivery")}</Badge>
    ) : (
      <span class="soft">
        {t(of.delivery_fee_is_lowest ? "lowest_fee" : "delivery_fee", {
          amount: money(of.delivery_fee),
        })}
      </span>
    );
  return (
    <>
      {isUnserved && <Badge kind="warm">{t("no_courier")}</Badge>}
      {of.minutes && of.open && !at && !isUnserved ? (
        <b class="number">{minutesRange(of)}</b>
      ) : null}
      {isPickup
        ? of.distance_m != null && <span class="soft">{distance(of.distance_m)}</span>
        : fee}
    </>
  );
};

/** Line with the state of a restaurant, and with marks for the data that it has not confirmed. */
export const Facts = ({ of }: { of: Listed }) => (
  <span class="facts">
    {isOrderable(of) &&
      (of.open ? <Trip of={of} /> : <Badge icon="clock">{opening(of.next_open)}</Badge>)}
    {of.sample && <Badge kind="warm">{t("sample")}</Badge>}
    {of.sample_hours && <Badge>{t("sample_hours")}</Badge>}
  </span>
);

type RestaurantList = {
  of: Listed[];
  title?: string;
  /** Called when the customer follows a link to a menu. */
  onOpen?: () => void;
};

export const RestaurantList = ({ of, title, onOpen }: RestaurantList) =>
  of.length === 0 ? null : (
    <section class="stack" aria-label={title}>
      {title && <h2>{title}</h2>}
      <ul class="restaurants">
        {of.map((one) => (
          <RestaurantRow key={one.restaurant_id} of={one} onOpen={onOpen} />
        ))}
      </ul>
    </section>
  );

const RestaurantRow = ({ of, onOpen }: { of: Listed; onOpen?: () => void }) => (
  <li>
    <a
      class={of.open && isOrderable(of) ? "restaurant" : "restaurant shut"}
      href={pages.to("menu", { id: of.restaurant_id })}
      onClick={onOpen}
      onAuxClick={onOpen}
    >
      <Cover of={of} />
      <span class="grow">
        <span class="side">
          <bdi class="grow title">{of.name}</bdi>
          {of.rating ? <Rating value={of.rating} people={of.rating_count} /> : null}
        </span>
        <span class="said soft">
          <bdi>
            {[cuisineNames(of.cuisines), of.description].filter(Boolean).join(" · ") || of.address}
          </bdi>
        </span>
        <Facts of={of} />
      </span>
      <Deal of={of} />
    </a>
  </li>
);

const Deal = ({ of }: { of: RestaurantSummary }) => {
  const offer = isOrderable(of) && (of.offer ?? of.promotion);
  return offer ? <span class="badge deal">{offerWords(offer)}</span> : null;
};
