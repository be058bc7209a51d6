/** Settings for late orders, refunds and tips. */

import { answer, call } from "../../core/api/nodes.ts";
import type { Policy } from "../../core/schema.ts";
import { Fields } from "../parts/fields.tsx";
import { Terms } from "./terms.tsx";

const NAMES: (keyof Policy)[] = [
  "late_cancel_ms",
  "no_courier_cancel_ms",
  "commission_back_millionths",
  "courier_loss_millionths",
  "tip_limit_millionths",
];

export const PolicyPage = () => (
  <Terms<Policy>
    read={() => call("GET /v1/admin/policy")}
    put={async (asked) => (await answer("PUT /v1/admin/policy", asked)).value}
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
