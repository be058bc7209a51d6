/** Settings for time limits, commissions and the pay of couriers. */

import { answer, call } from "../../core/api/nodes.ts";
import type { Settings } from "../../core/schema.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { sends } from "../../screens/channels.ts";
import { Fields } from "../parts/fields.tsx";
import { Terms } from "./terms.tsx";

const GROUPS: Record<string, (keyof Settings)[]> = {
  money: ["commission_millionths", "claim_answer_ms", "claim_limit", "tip_ms"],
  couriers: ["courier_base", "courier_per_km", "callout_fee", "offer_ms"],
  orders: ["quote_ms", "pay_by_ms", "accept_ms", "substitution_ms", "no_courier_ms", "pin_from"],
  alerts: ["alert_push_ms", "alert_sms_ms", "alert_call_ms", "alert_operators_ms"],
};

const isUsed = (name: keyof Settings) =>
  name === "alert_sms_ms" ? sends("sms") : name !== "alert_call_ms" || sends("voice");

export const SettingsPage = () => (
  <Terms<Settings>
    read={() => call("GET /v1/admin/settings")}
    put={async (asked) => (await answer("PUT /v1/admin/settings", asked)).value}
  >
    {(draft, isFixed) => (
      <div class="card fields">
        {Object.entries(GROUPS).map(([name, names]) => [
          <h3 key={name}>{say("group", name)}</h3>,
          <Fields
            key={`${name}s`}
            of={draft.value.value}
            names={names.filter(isUsed)}
            disabled={isFixed}
            onChange={(members) => draft.set(members)}
          />,
        ])}
      </div>
    )}
  </Terms>
);
