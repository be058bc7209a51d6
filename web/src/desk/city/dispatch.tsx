/** Settings for deliveries, with the load and range of each vehicle. */

import { call } from "../../core/api/nodes.ts";
import type { DispatchTerms } from "../../core/schema.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { v } from "../../core/texts/vehicles/index.ts";
import { unitOf } from "../../screens/number.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Terms } from "./terms.tsx";

const SWITCHES = ["refuse_without_courier", "road_fees"] as const;
const VEHICLES = ["foot", "bicycle", "scooter", "car"] as const;
const LIMITS = [
  ["orders", 1, 4],
  ["portions", 1, 10_000],
  ["to_restaurant_m", 100, 50_000],
  ["to_door_m", 100, 50_000],
] as const;

export const DispatchPage = () => (
  <Terms<DispatchTerms>
    read={() => call("GET /v1/admin/dispatch")}
    put={(asked) => call("PUT /v1/admin/dispatch", asked)}
  >
    {(draft, isFixed) => (
      <>
        <div class="card stack">
          {SWITCHES.map((name) => (
            <Switch
              key={name}
              label={say("field", name)}
              detail={say("hint", name)}
              on={draft.value.value[name]}
              disabled={isFixed}
              onChange={(on) => draft.set({ [name]: on })}
            />
          ))}
        </div>
        <p class="soft">
          {v("portion")} {say("hint", "vehicles")}
        </p>
        {VEHICLES.map((vehicle) => (
          <section key={vehicle} class="card fields" aria-label={say("field", vehicle)}>
            <h2 class="all">{say("field", vehicle)}</h2>
            {LIMITS.map(([name, least, most]) => (
              <NumberField
                key={name}
                label={say("field", name)}
                unit={unitOf(name)}
                value={draft.value.value[vehicle][name]}
                least={least}
                most={most}
                disabled={isFixed}
                onChange={(value) =>
                  draft.set({ [vehicle]: { ...draft.value.peek()[vehicle], [name]: value } })
                }
              />
            ))}
          </section>
        ))}
      </>
    )}
  </Terms>
);
