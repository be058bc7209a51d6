/** Weights by which the customers' search sorts its results. */

import { call } from "../../core/api/nodes.ts";
import type { SearchWeights } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { Fields } from "../parts/fields.tsx";
import { Terms } from "./terms.tsx";

const NAMES: (keyof SearchWeights)[] = [
  "rating_millionths",
  "half_score_m",
  "name_millionths",
  "cuisine_millionths",
  "restaurant_name_millionths",
  "description_millionths",
  "area_millionths",
  "concept_millionths",
  "prefix_millionths",
  "joined_millionths",
  "one_typo_millionths",
  "two_typos_millionths",
];

export const RankingPage = () => (
  <Terms<SearchWeights>
    about={t("ranking_about")}
    read={() => call("GET /v1/admin/search/weights")}
    put={(asked) => call("PUT /v1/admin/search/weights", asked)}
  >
    {(draft, isFixed) => (
      <div class="card fields">
        <Fields
          of={draft.value.value}
          names={NAMES}
          disabled={isFixed}
          onChange={(members) => draft.set(members)}
        />
      </div>
    )}
  </Terms>
);
