/** Settings for fees: delivery, service, small orders, bags and busy hours. */

import { useRef } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import type { DeliveryFee, Fees, Peak } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Week } from "../../screens/rota/week.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Fields } from "../parts/fields.tsx";
import { Terms } from "./terms.tsx";

export const WAY: (keyof DeliveryFee)[] = ["base", "included_m", "per_100m", "free_from"];

export const FeesPage = () => (
  <Terms<Fees>
    about={t("fees_about")}
    read={() => call("GET /v1/admin/fees")}
    put={async (asked) => (await answer("PUT /v1/admin/fees", asked)).value}
  >
    {(draft, isFixed) => {
      const { delivery = {}, peaks = [], ...fees } = draft.value.value;
      return (
        <div class="card fields">
          <h3>{t("way_fee")}</h3>
          <p class="all soft small">{t("zones_have_fees")}</p>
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
          <Peaks peaks={peaks} isFixed={isFixed} onChange={(peaks) => draft.set({ peaks })} />
        </div>
      );
    }}
  </Terms>
);

type Peaks = { peaks: Peak[]; isFixed: boolean; onChange: (peaks: Peak[]) => void };

const Peaks = ({ peaks, isFixed, onChange }: Peaks) => {
  // Each row keeps its key, and so its typed text, when another one is removed.
  const { current: keys } = useRef<number[]>([]);
  while (keys.length < peaks.length) keys.push((keys.at(-1) ?? 0) + 1);
  const remove = (at: number) => {
    keys.splice(at, 1);
    onChange(peaks.toSpliced(at, 1));
  };
  return (
    <>
      {peaks.map((peak, at) => (
        <fieldset key={keys[at]} class="all peak" disabled={isFixed}>
          <legend class="heard">{t("peaks")}</legend>
          <NumberField
            label={say("field", "factor_millionths")}
            unit="factor"
            value={peak.factor_millionths}
            onChange={(factor) =>
              onChange(peaks.with(at, { ...peak, factor_millionths: factor ?? 1_000_000 }))
            }
          />
          <Week
            value={peak.hours}
            onChange={(hours) => onChange(peaks.with(at, { ...peak, hours }))}
          />
          {!isFixed && (
            <Button kind="quiet" onPress={() => remove(at)}>
              {t("remove")}
            </Button>
          )}
        </fieldset>
      ))}
      {!isFixed && (
        <Button
          icon="add"
          onPress={() => onChange([...peaks, { hours: {}, factor_millionths: 1_250_000 }])}
        >
          {t("add_peak")}
        </Button>
      )}
    </>
  );
};
