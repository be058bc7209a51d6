/** Quality score of the restaurant, with the reasons for lost points and their consequences. */

import { answer } from "../../core/api/nodes.ts";
import { count, date, percent } from "../../core/format.ts";
import type { Measure, Quality } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Icon } from "../../ui/icon.tsx";
import { here } from "../shift/tablet.ts";
import "./cards.css";

const MOST = 1_000;
/** Score below which the restaurant gets a warning. */
const GOOD = 600;

/** Orders that were declined or cancelled. They count in every other part too. */
const neverCame = (parts: Quality["parts"]) =>
  parts.find((it) => it.part === "unfulfilled")?.count ?? 0;

export const QualityPage = () => (
  <Shown<Quality>
    name={`quality/${here().id}`}
    read={() => answer("GET /v1/restaurant/{id}/quality", { path: here() })}
  >
    {({ score, orders, window_days: days, parts, measure }) => (
      <div class="quality">
        {measure && <Measured measure={measure} />}
        <section class="card stack">
          <p class="score">
            {score == null ? (
              <span class="soft">{m("no_score")}</span>
            ) : (
              <>
                <b class={score < GOOD ? "number low" : "number"}>{count(score)}</b>
                <span class="soft">{m("of_points", { count: MOST })}</span>
              </>
            )}
          </p>
          <p class="soft">{m("score_of", { count: orders, days })}</p>
        </section>
        <ul class="cards">
          {parts.map(({ part, count: times, permille, lost, at_most: most }) => (
            <li key={part} class="card stack">
              <div class="side">
                <h2 class="grow">{m.find(`quality_${part}`) ?? part}</h2>
                <b class="number">{lost > 0 ? `−${count(lost)}` : "0"}</b>
              </div>
              <progress value={lost} max={most} aria-label={m("points_lost")} />
              <p class="soft">
                {part !== "unfulfilled" && neverCame(parts) > 0
                  ? m("quality_with_lost", {
                      own: times,
                      lost: neverCame(parts),
                      share: percent(permille / 1_000),
                    })
                  : m("quality_orders", { count: times, share: percent(permille / 1_000) })}
              </p>
              <p>{m.find(`quality_${part}_hint`)}</p>
            </li>
          ))}
        </ul>
      </div>
    )}
  </Shown>
);

/** Measure of the platform because of a low score. */
const Measured = ({ measure }: { measure: Measure }) => (
  <section class="card measured">
    <Icon name="alert" />
    <div>
      <p class="strong">{m.find(`measure_${measure.action}`) ?? measure.action}</p>
      {measure.until && <p>{m("until_date", { date: date(measure.until) })}</p>}
      {measure.reason && <bdi>{measure.reason}</bdi>}
    </div>
  </section>
);
