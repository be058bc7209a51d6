/** Couriers in the dialog of a delivery: those to choose from, and those to call. */

import type { Signal } from "@preact/signals";
import { ago, distance } from "../../core/format.ts";
import type { CourierOption } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-rescue/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { now } from "../../core/time/clock.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { SILENT_MS } from "../now/overview.ts";
import { shortOf } from "../parts/short.ts";
import { ShowContact } from "../people/contact.tsx";

/** Operators may go beyond the range and load of a vehicle, for example after a call. */
const ASKABLE = ["asked", "free", "busy", "unreachable", "too_far", "too_large"];
export const canBeAsked = ({ fit }: CourierOption) => ASKABLE.includes(fit);
export const isInvolved = ({ fit }: CourierOption) => fit === "has_food" || fit === "assigned";

const titleOf = ({ name, courier_id, vehicle }: CourierOption) =>
  `${name ?? shortOf(courier_id)} · ${say("vehicle", vehicle)}`;

const detailOf = ({ fit, passed, age_ms: age }: CourierOption) =>
  [
    t.find(`fit_${fit}`),
    passed && t("passed"),
    age && age >= SILENT_MS && desk("courier_seen", { ago: ago(now() - age) }),
  ]
    .filter(Boolean)
    .join(" · ");

export const CallList = ({ of }: { of: CourierOption[] }) => (
  <>
    {of.map((courier) => (
      <div key={courier.courier_id} class="to-call">
        <p>
          <bdi class="strong">{titleOf(courier)}</bdi>
          <span class="soft small">{detailOf(courier)}</span>
        </p>
        <ShowContact account={courier.account_id} />
      </div>
    ))}
  </>
);

/** Choice of a courier. With `orAnybody`, the empty value leaves it to the dispatcher. */
export const CourierChoice = (props: {
  of: CourierOption[];
  value: Signal<string>;
  orAnybody: boolean;
}) => {
  const { of, value, orAnybody } = props;
  if (of.length === 0) return <p class="problem">{desk("nobody_free")}</p>;
  const options = of.map((courier) => ({
    value: courier.courier_id,
    text: titleOf(courier),
    detail: detailOf(courier),
    end: courier.distance_m == null ? desk("no_position") : distance(courier.distance_m),
  }));
  return (
    <OneOf
      label={desk("couriers")}
      value={value.value}
      options={orAnybody ? [{ value: "", text: t("anybody") }, ...options] : options}
      onChange={(id) => {
        value.value = id;
      }}
    />
  );
};
