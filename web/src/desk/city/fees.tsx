/** Settings for fees: delivery, service, small orders, bags and busy hours. */

import { answer, call } from "../../core/nodes.ts";
import type { DeliveryFee, Fees, Peak } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { NumberField } from "../../start/number-field.tsx";
import { Button } from "../../ui/button.tsx";
import { Fields } from "../parts/fields.tsx";
import { Terms } from "./terms.tsx";
import { Week } from "./week.tsx";

export const WAY: (keyof DeliveryFee)[] = ["base", "included_m", "per_100m", "free_from"];

export const FeesPage = () => (
  <Terms<Fees>
    read={() => call("GET /v1/admin/fees")}
    put={async (asked) => (await answer("PUT /v1/admin/fees", asked)).value}
  >
    {(draft, isFixed) => {
      const { delivery = {}, peaks = [], ...fees } = draft.value.value;
      const setPeak = (at: number, peak?: Peak) =>
        draft.set({ peaks: peaks.flatMap((one, place) => (place === at ? (peak ?? []) : one)) });
      return (
        <div class="card fields">
          <h3>{t("way_fee")}</h3>
          <Fields
            of={delivery}
            names={WAY}
            disabled={isFixed}
            onChange={(members) => draft.set({ delivery: { ...delivery, ...members } })}
          />
          <h3>{t("platform_fee")}</h3>
          <Fields
            of={fees as Fees}
            names={[
              "service",
              "service_millionths",
              "service_at_most",
              "small_below",
              "small_fee",
              "bag",
            ]}
            disabled={isFixed}
            onChange={(members) => draft.set(members)}
          />
          <h3>{t("peaks")}</h3>
          {peaks.map((peak, at) => (
            <fieldset key={`${at}of${peaks.length}`} class="all peak" disabled={isFixed}>
              <legend class="heard">{t("peaks")}</legend>
              <NumberField
                label={t("surcharge")}
                unit="factor"
                value={peak.factor_millionths}
                onChange={(factor_millionths) =>
                  setPeak(at, { ...peak, factor_millionths: factor_millionths ?? 1_000_000 })
                }
              />
              <Week value={peak.hours} onChange={(hours) => setPeak(at, { ...peak, hours })} />
              {!isFixed && (
                <Button kind="quiet" onPress={() => setPeak(at)}>
                  {t("remove")}
                </Button>
              )}
            </fieldset>
          ))}
          {!isFixed && (
            <Button
              icon="add"
              onPress={() =>
                draft.set({ peaks: [...peaks, { hours: {}, factor_millionths: 1_250_000 }] })
              }
            >
              {t("add_peak")}
            </Button>
          )}
        </div>
      );
    }}
  </Terms>
);
