/**
 * First page of the app for operators: current problems, the most urgent first, and a map of the
 * city.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { useContent } from "../../core/api/store.ts";
import type { Counts, Overview } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { Loaded } from "../../ui/loaded.tsx";
import { GapLink } from "../hours/gap-link.tsx";
import { owedCount } from "../money/owed.ts";
import { pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { useTold } from "../parts/live.ts";
import { CityView } from "./city-view.tsx";
import { FailingChannels } from "./failing-channels.tsx";
import { Needs } from "./needs.tsx";
import { readOverview } from "./overview.ts";
import "./now.css";

const TYPES = ["order.", "delivery.", "offer.", "claim.", "fraud.", "courier.", "payment."];

export const Now = () => {
  const seen = useContent("overview", readOverview);
  const load = () => seen.refresh(readOverview);
  useTold({ types: TYPES }, load);
  const at = useNow();
  const problem = seen.error === undefined ? undefined : explain(seen.error).text;
  return (
    <Loaded value={seen.value} at={seen.at} problem={problem} onRetry={load}>
      {(overview) => <NowView of={overview} at={at} />}
    </Loaded>
  );
};

export const NowView = ({ of: { counts, needs }, at }: { of: Overview; at: number }) => {
  const hasTime = useSignal(false);
  // The map is rendered after the list, because the list is more important and the map takes
  // longer.
  useEffect(() => {
    const show = () => {
      hasTime.value = true;
    };
    const frame = requestAnimationFrame(() => setTimeout(show));
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <div class="now">
      <Strip of={counts} />
      {hasTime.value ? <CityView needs={needs} /> : <div class="map" />}
      <Needs needs={needs} at={at} />
    </div>
  );
};

/** Row with the numbers of orders, couriers and open tasks, each with a link. */
const Strip = ({ of }: { of: Counts }) => {
  const free = of.couriers_free - (of.couriers_free_unreachable ?? 0);
  const figures: [count: number, text: string, href: string, isBad?: boolean][] = [
    [of.open_orders, t("under_way", { count: of.open_orders }), pages.to("orders")],
    [of.late_orders, t("late"), pages.to("orders", {}, { only: "late" }), of.late_orders > 0],
    [
      of.couriers_online,
      t("couriers_free", { count: of.couriers_online, free }),
      pages.to("list", { part: "couriers" }),
      free === 0 && of.couriers_online > 0,
    ],
    [
      of.restaurants_open,
      t("kitchens_open", { count: of.restaurants_open }),
      pages.to("list", { part: "restaurants" }),
    ],
  ];
  if (of.couriers_unreachable) {
    const href = pages.to("list", { part: "couriers" });
    figures.splice(3, 0, [of.couriers_unreachable, t("unreachable"), href, true]);
  }
  const owed = owedCount.value;
  if (owed > 0) {
    const href = pages.to("finance", { part: "cash" });
    figures.push([owed, t("refunds_owed", { count: owed }), href, true]);
  }
  return (
    <ul class="strip">
      <FailingChannels />
      {figures.map(([count, text, href, isBad]) => (
        <li key={text}>
          <a href={href} class={isBad ? "bad" : undefined}>
            <b class="number">{count}</b> {text}
          </a>
        </li>
      ))}
      <GapLink />
    </ul>
  );
};
