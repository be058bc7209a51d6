/** Changes of the restaurant's balance in a period. An order opens its way to the payout. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { day, time } from "../../core/format.ts";
import type { Earnings, EarningsRow } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import { instantsOf } from "../../core/time/periods.ts";
import { Download } from "../../screens/money/download.tsx";
import { fileDays, filtersOf, PeriodChoice, periodOf } from "../../screens/money/period.tsx";
import { Paged } from "../../screens/paged.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Money } from "../../ui/money.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { numberOf } from "../board/view.ts";
import { into } from "../into.ts";
import { pages } from "../pages.ts";
import { here } from "../shift/tablet.ts";
import { entryName, OrderEarningsSheet } from "./order-earnings.tsx";

const ROUTE = "GET /v1/restaurant/{id}/earnings";

export const EarningsPage = () => {
  const period = periodOf(filtersOf(pages), "week");
  const opened = useSignal<string | undefined>();
  const open = into(opened);
  const [path, query] = [here(), instantsOf(period.days)];
  const name = `earnings/${path.id}/${fileDays(period.days)}`;
  const rowOf = ({ at, what, order_id, amount }: EarningsRow, place: number) => (
    <Row
      key={place}
      title={`${entryName(what)} ${order_id ? numberOf({ order_id }) : ""}`}
      detail={`${day(at)}, ${time(at)}`}
      end={<Money of={amount} />}
      onPress={order_id ? () => open(order_id) : undefined}
    />
  );
  return (
    <div class="money-page">
      <PeriodChoice of={period} />
      <Paged<EarningsRow, Earnings>
        key={name}
        name={name}
        read={(cursor) => answer(ROUTE, { path, query: { ...query, cursor } })}
      >
        {(rows) =>
          rows.length === 0 ? (
            <Empty icon="chart" title={m("no_earnings")} />
          ) : (
            <>
              <div class="money-head">
                <p class="soft">{m("tap_order")}</p>
                <Download
                  name={`earnings-${fileDays(period.days)}.csv`}
                  read={() => call(ROUTE, { path, query: { ...query, format: "csv" }, slow: true })}
                >
                  {periodText("csv")}
                </Download>
              </div>
              <Rows>{rows.toReversed().map(rowOf)}</Rows>
            </>
          )
        }
      </Paged>
      {opened.value && <OrderEarningsSheet id={opened.value} onClose={() => open(undefined)} />}
    </div>
  );
};
