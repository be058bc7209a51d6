/**
 * Page with an offered delivery. It shows pay and distance first, and the buttons to accept or
 * decline.
 */

import { distance, list, money, time } from "../../core/format.ts";
import type { Assigned, Offer as Offered } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { now } from "../../core/time/clock.ts";
import { metresBetween, type Place } from "../../map/projection.ts";
import { Badge } from "../../ui/badge.tsx";
import { Countdown } from "../../ui/countdown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { NextStep } from "../delivery/next-step.tsx";
import { OrderSize } from "./load.tsx";
import { payOf } from "./pay.ts";
import "./offer.css";
import { w } from "../../core/texts/courier-waiting/index.ts";
import { Stage } from "../delivery/stage.tsx";
import { signOf } from "../delivery/task.ts";
import { WayMap } from "../route/route-view.tsx";
import type { Loss } from "../work/taking.ts";
import { restaurantOf } from "../work/unasked.ts";

type Offer = {
  offer: Offered;
  here?: Place;
  /** Deliveries that the courier already has. */
  carried: Assigned[];
  /** Delivery that the courier has lost, if they have not read that yet. */
  loss?: Loss;
  onTake: () => Promise<unknown>;
  onDecline: () => Promise<unknown>;
  /** Called when the time for an answer is over. */
  onEnd: () => void;
};

/**
 * Length of the whole way: to the restaurant, and from there to the customer's approximate
 * position.
 */
export const wholeWay = (offer: Offered, here?: Place): number =>
  (wayToKitchen(offer, here) ?? 0) + wayToDoor(offer);

/** Metres to the restaurant, by road if the city has roads. Undefined without a position. */
const wayToKitchen = (offer: Offered, here?: Place): number | undefined =>
  offer.road_to_pickup_m ?? (here && metresBetween(here, offer.pickup.point));

const wayToDoor = ({ pickup, drop, distance_m, road_distance_m }: Offered): number =>
  road_distance_m ?? (distance_m || metresBetween(pickup.point, drop.point));

export const Offer = ({ offer, here, carried, loss, onTake, onDecline, onEnd }: Offer) => {
  const { pickup, drop, expires_at, ready_at } = offer;
  const pay = payOf(offer);
  const [name, address] = signOf(pickup);
  const toKitchen = wayToKitchen(offer, here);
  const isReady = Date.parse(ready_at) <= now();
  const stops = [
    { point: pickup.point, label: t("kitchen"), isDoor: false },
    { point: drop.point, label: t("customer"), isDoor: true },
  ];
  return (
    <Stage
      map={<WayMap label={t("new_delivery")} stops={stops} here={here} />}
      foot={
        <>
          <Button large onPress={onDecline}>
            {t("decline")}
          </Button>
          <NextStep text={t("take")} onPress={onTake} />
        </>
      }
    >
      <div class="offer">
        {loss && (
          <p class="small" role="status">
            <b>{t("news_unassigned", { number: loss.number })}</b> {w(loss.reason)}
          </p>
        )}
        <p class="side">
          <span class="grow">
            <Badge kind="warm" icon="bell">
              {t("new_delivery")}
            </Badge>
          </span>
          <Countdown until={expires_at} urgent_s={10} onEnd={onEnd} />
        </p>
        <p class="side wrap">
          {pay && <b class="pay number">{pay}</b>}
          <span class="facts">
            <b>{t("in_all", { distance: distance(wholeWay(offer, here)) })}</b>
            <span>{isReady ? t("ready") : t("ready_at", { time: time(ready_at) })}</span>
          </span>
        </p>
        <p class="side wrap">
          <OrderSize size={offer.size} />
          {offer.cash && (
            <Badge kind="warm" icon="card">
              {t("take_cash", { amount: money(offer.cash) })}
            </Badge>
          )}
        </p>
        <ol class="stops">
          <Leg icon="pot" name={name} more={address}>
            {toKitchen === undefined
              ? undefined
              : t("from_here", { distance: distance(toKitchen) })}
          </Leg>
          <Leg icon="home" name={t("customer")}>
            {t("further", { distance: distance(wayToDoor(offer)) })}
          </Leg>
        </ol>
        <Carried offer={offer} carried={carried} />
      </div>
    </Stage>
  );
};

/** Says how the offer relates to the deliveries that the courier has. */
const Carried = ({ offer, carried }: Pick<Offer, "offer" | "carried">) => {
  const together = carried.filter((one) => restaurantOf(one) === offer.pickup.restaurant_id);
  if (together.length > 0) {
    const numbers = list(together.map(({ number }) => number));
    return (
      <p>
        <Badge kind="good" icon="bag">
          {t("same_kitchen", { numbers })}
        </Badge>
      </p>
    );
  }
  const count = carried.length;
  if (count === 0) return null;
  return <p class="soft">{count === 1 ? t("you_carry_one") : t("you_carry_some", { count })}</p>;
};

type Leg = { icon: IconName; name: string; more?: string; children?: string };

const Leg = ({ icon, name, more, children }: Leg) => (
  <li class="side">
    <span class="sign">
      <Icon name={icon} />
    </span>
    <span class="grow">
      <bdi class="strong">{name}</bdi>
      {more && (
        <span class="soft more">
          <bdi>{more}</bdi>
        </span>
      )}
    </span>
    <span class="number">{children}</span>
  </li>
);
