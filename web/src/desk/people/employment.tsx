/** Whether a courier is paid by the hour or for each delivery, and the dialog that changes it. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { date, money } from "../../core/format.ts";
import type { Courier, CourierRota } from "../../core/schema.ts";
import { t as hoursText } from "../../core/texts/desk-hours/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { pages } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { openOver } from "../parts/over.ts";
import { may, mayJudge } from "../rights.ts";

type Shows = { of: Courier; onDone: () => unknown };

export const EmploymentCard = ({ of, onDone }: Shows) => {
  const id = of.courier_id;
  const revision = useSignal(0);
  const saved = () => {
    revision.value++;
    return onDone();
  };
  const open = (ends: boolean) => () => openOver(<CostDeed of={of} ends={ends} onDone={saved} />);
  const costs = ({ hourly_costs: all = [] }: CourierRota) => (
    <>
      <Facts
        of={all.map(({ since, cost }) => [
          t("since", { day: date(since) }),
          cost ? t("an_hour", { amount: money(cost) }) : t("freelancer"),
        ])}
      />
      <div class="side wrap">
        {mayJudge("operator", of) && <Button onPress={open(false)}>{t("set_cost")}</Button>}
        {mayJudge("operator", of) && all.at(-1)?.cost && (
          <Button onPress={open(true)}>{t("end_employment")}</Button>
        )}
        <ButtonLink kind="quiet" href={pages.to("worked", {}, { who: id })}>
          {hoursText("worked")}
        </ButtonLink>
      </div>
    </>
  );
  return (
    <section class="card stack">
      <h2>{t(of.is_employed ? "employee" : "freelancer")}</h2>
      <p class="soft">{t(of.is_employed ? "employed_means" : "freelance_means")}</p>
      {may("operator") && (
        <Fresh
          revision={revision.value}
          read={() => call("GET /v1/delivery/{id}/rota", { path: { id } })}
        >
          {costs}
        </Fresh>
      )}
    </section>
  );
};

export const CostDeed = ({ of, ends, onDone }: Shows & { ends: boolean }) => {
  const amount = useSignal<number | null>(null);
  const from = useText();
  const title = t(ends ? "end_employment" : "set_cost");
  const save = async () => {
    const body = { amount: amount.value, from: from.value || undefined };
    await call("PUT /v1/admin/couriers/{id}/hourly-cost", { path: { id: of.courier_id }, body });
    await onDone();
  };
  return (
    <Deed
      title={title}
      what={t(ends ? "freelance_means" : "employed_means")}
      act={title}
      done={t("cost_saved")}
      waits={!ends && amount.value === null}
      onDo={save}
    >
      {!ends && (
        <NumberField
          label={t("hourly_cost")}
          hint={t("hourly_cost_hint")}
          unit="money"
          least={1}
          value={amount.value}
          onChange={(value) => {
            amount.value = value;
          }}
        />
      )}
      <Field type="date" optional label={periodText("from")} value={from} hint={t("from_hint")} />
    </Deed>
  );
};
