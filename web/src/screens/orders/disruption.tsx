/** Describes a pause, extra minutes or a line of the desk. */

import { day, minutes, time } from "../../core/format.ts";
import type { Disruption } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { now } from "../../core/time/clock.ts";
export const DisruptionWords = ({ of }: { of: Disruption }) => {
  const at = (moment: string) => `${day(moment)}, ${time(moment)}`;
  const effect = of.pauses
    ? fix(of.restaurant_id ? "no_orders" : "no_deliveries")
    : of.extra_minutes > 0 && fix("takes_longer", { time: minutes(of.extra_minutes) });
  const period =
    Date.parse(of.from) > now() + 60_000
      ? `${at(of.from)} – ${at(of.until)}`
      : fix("until", { time: at(of.until) });
  return (
    <div class="grow">
      {effect && <p class="strong">{effect}</p>}
      {of.notice && (
        <p>
          <bdi>{of.notice}</bdi>
        </p>
      )}
      <p class="small">
        {of.place && (
          <>
            <bdi>{of.place}</bdi> ·{" "}
          </>
        )}
        {period}
      </p>
    </div>
  );
};
