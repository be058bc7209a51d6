/** Tells a courier what to do with the food of a delivery that they have lost after the pickup. */

import { useEffect } from "preact/hooks";
import { t } from "../../core/texts/courier/index.ts";
import { now } from "../../core/time/clock.ts";
import { SupportContact } from "../../screens/company.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { newsText } from "../news/messages.tsx";
import { FATE_SHOWN_MS, type Item, markRead, news, unread } from "../news/news.ts";
import { work } from "../work/work.ts";

const KINDS = ["hand_over", "handed_over", "not_needed"];

/** Returns the latest news about what happens to the food of an order, if there is any. */
export const fateOf = (order_id: string | undefined): Item | undefined =>
  news().value?.items.find((item) => item.order_id === order_id && KINDS.includes(item.kind));

/** Shows a hand-over until it has ended, and its end until the courier has read it. */
export const Giving = () => {
  const items = (news().value?.items ?? []).filter(
    (item, at) =>
      item === fateOf(item.order_id) &&
      now() - Date.parse(item.at) < FATE_SHOWN_MS &&
      (item.kind === "hand_over" || (item.kind === "not_needed" && at < unread())),
  );
  // A courier who fetches the new meal must deliver that one.
  const isOutdated = work.value?.deliveries.some(
    ({ order_id, stops }) => stops.length > 1 && items.some((item) => item.order_id === order_id),
  );
  useEffect(() => {
    if (isOutdated) markRead();
  }, [isOutdated]);
  if (items.length === 0 || isOutdated) return null;
  return (
    <div class="refusals">
      {items.map((item) => (
        <section key={item.id} class="refusal">
          <p class="strong">{newsText(item)}</p>
          {item.kind === "hand_over" ? (
            <SupportContact />
          ) : (
            <Button large wide onPress={markRead}>
              {t("ok")}
            </Button>
          )}
        </section>
      ))}
    </div>
  );
};
