/** List of complaints, with the requested refund and the answer of the restaurant. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import type { Claim } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Cards } from "../parts/cards.tsx";
import { useTold } from "../parts/live.ts";
import { useRows } from "../parts/rows.ts";
import { ClaimCard } from "./claim.tsx";

type State = "contested" | "open" | "settled";
const STATES: Record<State, Claim["state"][]> = {
  contested: ["contested"],
  open: ["open"],
  settled: ["settled", "refused"],
};

export const Complaints = () => {
  const state = useSignal<State>("contested");
  const rows = useRows<Claim>(state.value, (cursor) =>
    call("GET /v1/admin/claims", { query: { state: STATES[state.value], cursor, limit: 50 } }),
  );
  const again = () => rows.again();
  useTold({ types: ["claim."] }, again);
  return (
    <div class="stack">
      <OneOf
        chips
        bare
        label={t("which")}
        value={state.value}
        options={[
          { value: "contested", text: t("to_decide") },
          { value: "open", text: t("with_kitchen") },
          { value: "settled", text: t("done_ones") },
        ]}
        onChange={(value) => {
          state.value = value;
        }}
      />
      <Cards
        of={rows}
        empty={{ icon: "check", title: t("no_complaints"), text: t("no_complaints_more") }}
      >
        {(claim) => <ClaimCard key={claim.claim_id} claim={claim} onDone={again} />}
      </Cards>
    </div>
  );
};
