/** Explains offers, pay and monitoring from the settings in force, with the own figures of a courier. */

import { answer } from "../../core/api/nodes.ts";
import type { Amount } from "../../core/format.ts";
import { count, day, distance, minutes, money, taxRate, time } from "../../core/format.ts";
import type { CityRules, OwnChoice } from "../../core/schema.ts";
import { t as courierText } from "../../core/texts/courier/index.ts";
import { t } from "../../core/texts/rules/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { RuleCard, WithRules } from "../../screens/decisions/rules.tsx";
import { perLongUnit } from "../../screens/number.ts";
import { Shown } from "../../screens/shown.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { VEHICLES } from "../shift/shift.tsx";

const perWay = (perKm: Amount) => money({ ...perKm, amount: perLongUnit(perKm.amount) });

const vehicleLines = ({ vehicles }: CityRules) =>
  VEHICLES.map((name) => {
    const { orders, to_restaurant_m, to_door_m } = vehicles[name];
    return `${courierText(name)}: ${t("vehicle", { orders, near: distance(to_restaurant_m), far: distance(to_door_m) })}`;
  });

const choiceLine = ({ at, restaurant_name, verdict, to_door_s, dearer_by_s }: OwnChoice) => {
  const figures = { door: minutes(to_door_s / 60), more: minutes(Math.ceil(dearer_by_s / 60)) };
  return `${day(at)} ${time(at)} · ${restaurant_name}: ${t(verdict, figures)}`;
};

const Choices = () => (
  <Shown<{ data: OwnChoice[] }>
    name="choices"
    read={() => answer("GET /v1/delivery/{id}/choices", { path: { id: "me" } })}
  >
    {({ data }) => (
      <RuleCard
        title={t("choices")}
        texts={data.length > 0 ? [...new Set(data.map(choiceLine))] : [t("no_choices")]}
      />
    )}
  </Shown>
);

export const DispatchRules = ({
  withChoices,
  isEmployed,
}: {
  withChoices?: boolean;
  isEmployed?: boolean;
}) => (
  <WithRules>
    {(it) => (
      <>
        <RuleCard
          title={t("offers_title")}
          texts={[
            t(it.is_planned ? "planned" : "soonest"),
            t("offers", { seconds: count(it.offer_ms / 1_000) }),
            ...vehicleLines(it),
          ]}
        />
        <RuleCard
          title={t("pay_title")}
          texts={
            isEmployed
              ? [shiftText("by_the_hour")]
              : [
                  t("pay", {
                    base: money(it.courier_base),
                    per_km: perWay(it.courier_per_km),
                    callout: money(it.callout_fee),
                    loss: taxRate(it.courier_loss_millionths),
                  }),
                  t("pay_waits"),
                ]
          }
        />
        <RuleCard
          title={t("position_title")}
          texts={[
            t("position", { trail_days: it.trail_days }),
            it.detects_arrivals && t("arrivals"),
            it.proposes_quarantine && t("quarantine"),
          ]}
        />
        <RuleCard
          title={t("quality_title")}
          texts={[
            t("score", { score_days: it.score_days, warning: it.warning_points }),
            t("review", { answer_days: it.answer_days }),
          ]}
        />
        {withChoices && it.is_planned && <Choices />}
      </>
    )}
  </WithRules>
);

/** Says the essentials to an applicant, and leads to the whole text. */
export const RulesInShort = () => (
  <WithRules>
    {(it) => (
      <section class="card stack">
        <p class="strong">
          {t("short_pay", { base: money(it.courier_base), per_km: perWay(it.courier_per_km) })}
        </p>
        <p class="soft small">{t("short_system")}</p>
        <Opens kind="quiet" text={t("read_all")}>
          {(close) => (
            <Sheet title={t("dispatch")} onClose={close}>
              <DispatchRules />
            </Sheet>
          )}
        </Opens>
      </section>
    )}
  </WithRules>
);
