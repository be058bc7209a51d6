/** Pay for which no money came in: its orders, and the operator's decision about it. */

import { call } from "../../core/api/nodes.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { PreviewLine, UncollectedOrder } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Receipt } from "../../ui/money.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Explanation, Reason } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { mayJudge } from "../rights.ts";

type Decided = { of: PreviewLine; onDone: () => void };

const rowOf = ({ order_id, number, amount, cause }: UncollectedOrder) => ({
  text: order_id ? <a href={pageOf(order_id)}>{number}</a> : t("more_orders"),
  detail: <span class="money-below">{t.find(`why_${cause}`) ?? cause}</span>,
  amount,
});

export const UncollectedPay = (props: Decided) => {
  const { payee, name, uncollected, withheld } = props.of;
  if (!uncollected) return null;
  const amounts = { amount: money(uncollected.amount), withheld: money(withheld ?? inCurrency(0)) };
  return (
    <details open={!!withheld}>
      <summary>
        <bdi class="strong">{name}</bdi> · {t("uncollected_of", amounts)}
      </summary>
      <Receipt lines={uncollected.orders.map(rowOf)} />
      {mayJudge("operator", { restaurant_id: payee, courier_id: payee }) && (
        <div class="side wrap">
          <Button onPress={() => openOver(<DecisionDeed {...props} pay />)}>
            {t("allow_pay")}
          </Button>
          <Button onPress={() => openOver(<DecisionDeed {...props} pay={false} />)}>
            {t("refuse_pay")}
          </Button>
        </div>
      )}
    </details>
  );
};

const DecisionDeed = ({ of, pay, onDone }: Decided & { pay: boolean }) => {
  const reason = useText();
  const explanation = useText();
  const chosen = useText();
  const rows = of.uncollected?.orders ?? [];
  const sumOf = (id: string) =>
    inCurrency(
      rows.reduce((sum, row) => sum + (!id || row.order_id === id ? row.amount.amount : 0), 0),
    );
  const orders = new Map([["", t("all_orders")]]);
  for (const { order_id, number } of rows) if (order_id) orders.set(order_id, number ?? order_id);
  const sum = sumOf(chosen.value);
  const decide = (key: string) => {
    const about = { payee: of.payee, order_id: chosen.value || undefined, amount: sum.amount };
    const body = {
      ...about,
      pay,
      reason: reason.value.trim(),
      explanation: explanation.value || undefined,
    };
    return call("POST /v1/admin/uncollected-pay", { body, key }).finally(onDone);
  };
  return (
    <Deed
      bad={!pay}
      title={of.name}
      what={t(pay ? "allow_what" : "refuse_what", { amount: money(sum) })}
      act={t(pay ? "allow_pay" : "refuse_pay")}
      done={t("booked")}
      waits={!reason.value.trim()}
      onDo={decide}
    >
      {orders.size > 2 && (
        <OneOf
          label={t("decide_for")}
          value={chosen.value}
          options={[...orders].map(([value, text]) => ({ value, text, end: money(sumOf(value)) }))}
          onChange={(value) => {
            chosen.value = value;
          }}
        />
      )}
      <Reason value={reason} />
      {!pay && <Explanation value={explanation} />}
    </Deed>
  );
};
