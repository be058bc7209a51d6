/** One order, step by step from its menu prices to the payout that includes it. */

import { answer } from "../../core/api/nodes.ts";
import { date, day, money, time } from "../../core/format.ts";
import type { OrderEarnings, OrderEntry } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t as paperText } from "../../core/texts/papers/index.ts";
import { t as payoutText } from "../../core/texts/payouts/index.ts";
import { PaperList } from "../../screens/money/papers.tsx";
import { lineOf } from "../../screens/money/parts.ts";
import { PayoutState, Statement } from "../../screens/money/payouts.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Money, Receipt } from "../../ui/money.tsx";
import { numberOf } from "../board/view.ts";
import { here } from "../shift/tablet.ts";
import { arranged } from "./steps.ts";

export const entryName = (what: string): string => m.find(`entry_${what}`) ?? what;

export const OrderEarningsSheet = ({ id, onClose }: { id: string; onClose: () => void }) => {
  const path = { ...here(), order_id: id };
  return (
    <Sheet aside title={t("order", { number: numberOf(path) })} onClose={onClose}>
      <Shown<OrderEarnings>
        name={`order-earnings/${id}`}
        read={() => answer("GET /v1/restaurant/{id}/earnings/{order_id}", { path })}
      >
        {(found) => <Steps of={found} />}
      </Shown>
    </Sheet>
  );
};

const Steps = ({ of }: { of: OrderEarnings }) => {
  const dishes = of.receipt.lines.map(({ quantity, title }) => `${quantity} × ${title}`);
  const first = {
    text: m("menu_price"),
    detail: <bdi class="money-below">{dishes.join(", ")}</bdi>,
    amount: of.menu_price,
  };
  const steps = arranged(of.steps).map(({ step, amount }) => lineOf({ kind: step, amount }));
  return (
    <>
      <h3>{m("to_payout")}</h3>
      <Receipt lines={[first, ...steps, { text: m("you_get"), amount: of.earned, total: true }]} />
      <p class="soft small">{m.find(`sells_${of.seller}`)}</p>
      {of.entries.length > 0 && <h3>{payoutText("payout")}</h3>}
      {of.entries.map((entry, at) => (
        <Entry
          key={at}
          of={entry}
          number={numberOf(of)}
          isLastOfPayout={entry.payout?.payout_id !== of.entries[at + 1]?.payout?.payout_id}
        />
      ))}
      {of.papers.length > 0 && (
        <>
          <h3>{paperText("papers")}</h3>
          <PaperList of={of.papers} />
        </>
      )}
    </>
  );
};

type Entry = { of: OrderEntry; number: string; isLastOfPayout: boolean };

const Entry = ({ of: { entry, payout }, number, isLastOfPayout }: Entry) => (
  <>
    <div>
      <p class="side">
        <span class="grow">
          {entryName(entry.what)} {number}{" "}
          <span class="soft small">
            {day(entry.at)}, {time(entry.at)}
          </span>
        </span>
        <Money of={entry.amount} />
      </p>
      {payout ? (
        <p class="soft small">
          <PayoutState of={payout} /> {payoutText("payout_of", { date: date(payout.made_at) })} ·{" "}
          {money(payout.amount)}
        </p>
      ) : (
        <p class="soft small">{m("next_payout")}</p>
      )}
    </div>
    {payout && isLastOfPayout && <Statement of={payout} />}
  </>
);
