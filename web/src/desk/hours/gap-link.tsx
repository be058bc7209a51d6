/** Figure of the overview: the number of coming hours in which couriers are missing, for
 * twelve hours, and for what shops have booked for tomorrow. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { t } from "../../core/texts/desk-gaps/index.ts";
import { pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";

const LOOK_MS = 60_000;

export const GapLink = () => {
  const gaps = useSignal<number | undefined>();
  const load = async () => {
    // The overview itself reports a lost connection.
    const coming = await call("GET /v1/admin/coming-hours", { query: { hours: 36 } }).catch(
      () => undefined,
    );
    gaps.value = coming?.hours.filter(
      (it, at) => (at < 12 || it.shop_deliveries) && it.couriers_there < it.couriers_needed,
    ).length;
  };
  useEffect(() => void load(), []);
  useNow(LOOK_MS, load);
  const count = gaps.value ?? 0;
  return (
    <li>
      <a href={pages.to("hours", {}, { next: "12" })} class={count > 0 ? "bad" : undefined}>
        <b class="number">{gaps.value ?? "–"}</b> {t("gaps", { count })}
      </a>
    </li>
  );
};
