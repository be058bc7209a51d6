/** Explains ranking and reviews from the settings in force. The courier app adds its own page. */

import type { ComponentChildren } from "preact";
import { answer } from "../../core/api/nodes.ts";
import { count, distance, taxRate } from "../../core/format.ts";
import type { CityRules } from "../../core/schema.ts";
import { t } from "../../core/texts/rules/index.ts";
import { Shown } from "../shown.tsx";

const ONE = 1_000_000;

export const WithRules = ({ children }: { children: (rules: CityRules) => ComponentChildren }) => (
  <div class="stack">
    <Shown<CityRules>
      name="city-rules"
      read={() => answer("GET /v1/city/rules", { anonymous: true })}
    >
      {children}
    </Shown>
  </div>
);

type RuleCard = { title: string; texts: (string | false)[] };

export const RuleCard = ({ title, texts }: RuleCard) => (
  <section class="card stack">
    <h2>{title}</h2>
    {texts.map((text) => text && <p key={text}>{text}</p>)}
  </section>
);

export const RankingRules = () => (
  <WithRules>
    {(it) => (
      <>
        <RuleCard
          title={t("lists_title")}
          texts={[
            t("lists"),
            t("search", {
              name: count(it.name_millionths / ONE, 1),
              cuisine: count(it.cuisine_millionths / ONE, 1),
              description: count(it.description_millionths / ONE, 1),
              half: distance(it.half_score_m),
              rating: taxRate(it.rating_millionths),
            }),
            t("recommended"),
          ]}
        />
        <RuleCard
          title={t("reviews_title")}
          texts={[t("reviews", { rate_days: it.rate_within_days })]}
        />
        <RuleCard
          title={t("quality_title")}
          texts={[
            t("quality", {
              score_days: it.score_days,
              warning: it.warning_points,
              limit: it.limit_points,
              pause: it.pause_points,
            }),
            t("review", { answer_days: it.answer_days }),
          ]}
        />
      </>
    )}
  </WithRules>
);
