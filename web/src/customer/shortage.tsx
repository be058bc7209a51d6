/** Says that couriers are busy or missing, and offers pickup or a later time. */

import { usePolling } from "../core/api/polling.ts";
import { contentOf, type Read } from "../core/api/store.ts";
import { day, time } from "../core/format.ts";
import type { CourierShortage, RestaurantSummary } from "../core/schema.ts";
import { t } from "../core/texts/availability/index.ts";
import { t as first } from "../core/texts/customer-find/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { lacksCourier } from "./order/arrival.ts";
import { useSlots } from "./slots.ts";
import { wish, wishFor } from "./wish.ts";

/** Number of days in which a later time is sought. */
const DAYS = 3;

export const shortageWords = ({ why }: CourierShortage): string =>
  why === "nobody" && wish().at ? t("nobody_then") : (t.find(why) ?? t("nobody"));

type ShortageNotice = {
  /** Restaurant whose next time slot is offered. */
  id: string;
  shortage: CourierShortage;
  hasPickup: boolean;
  /** Times that suit this basket, if the server has named them. */
  slots?: string[];
};

export const ShortageNotice = ({ id, shortage, hasPickup, slots }: ShortageNotice) => {
  const { why, refused } = shortage;
  // The restaurant's slots are for small orders, and none is sooner than the queue.
  const isLaterBetter = !slots && why !== "busy" && why !== "too_large";
  const usual = useSlots(id, isLaterBetter, DAYS);
  const later = (isLaterBetter ? usual : slots)?.find((from) => from > (wish().at ?? ""));
  return (
    <div class="card stack notice shortage" role="status">
      <p class="strong">
        <Icon name="bike" /> {shortageWords(shortage)}
      </p>
      {why === "too_large" && <p>{t("split")}</p>}
      {why !== "busy" && <p>{t(refused ? "updates" : "may_wait")}</p>}
      <div class="side wrap">
        {hasPickup && (
          <Button onPress={() => wishFor({ fulfilment: "pickup" })}>{first("pick_up")}</Button>
        )}
        {later && (
          <Button onPress={() => wishFor({ at: later })}>
            {t("deliver_at", { day: day(later), time: time(later) })}
          </Button>
        )}
      </div>
    </div>
  );
};

type ListShortage<T> = { of: RestaurantSummary[]; name: string; read: Read<T> };

/** Reloads a list while it has a shortage, and shows one that all open restaurants share. */
export const ListShortage = <T,>({ of, name, read }: ListShortage<T>) => {
  const open = of.filter((one) => one.open);
  const short = open.filter((one) => one.courier_shortage);
  usePolling(short.length > 0, () => contentOf<T>(name).load(read));
  const best = short.find((one) => !lacksCourier(one)) ?? short[0];
  if (!best?.courier_shortage || short.length < open.length) return null;
  return <ShortageNotice id={best.restaurant_id} shortage={best.courier_shortage} hasPickup />;
};
