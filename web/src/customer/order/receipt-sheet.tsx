/** Receipt of an order with prices and taxes. It can be printed. */

import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { refundsOfReceipt } from "../../core/food/refunds.ts";
import { date, time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { printPaper } from "../../screens/print.ts";
import { Seller } from "../../screens/seller.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Receipt } from "../../ui/money.tsx";
import { useRestaurantOf } from "./live.ts";
import { happeningOf } from "./order-state.ts";
import { belowDishes, costOf, taxesOf } from "./receipt.ts";

type Text = string | null | undefined;

const Business = ({ title, of: [name, address, id] }: { title: string; of: Text[] }) => (
  <p class="soft small">
    <b>{title}</b>
    <br />
    <bdi>{[name, address?.replaceAll("\n", ", ")].filter(Boolean).join(", ")}</bdi>
    <br />
    {id && t("tax_number", { id })}
  </p>
);

/** Names the sellers as the order's papers do. The restaurant may have been sold since. */
const Sellers = ({ order }: { order: Order }) => {
  const place = useRestaurantOf(order);
  const path = { order_id: order.order_id };
  const read = () => answer("GET /v1/order/{order_id}/papers", { path });
  const papers = useContent(`sellers/${order.order_id}`, read).value?.data;
  const own = papers?.find(({ seller }) => seller === "restaurant");
  const sellsFood = !own && papers?.length;
  return (
    <>
      {own ? (
        <Business title={t("sold_by")} of={[own.issuer, own.issuer_address, own.issuer_vat_id]} />
      ) : (
        place && (
          <Business
            title={t("food_from")}
            of={[place.legal_name || place.name, place.address, place.vat_id]}
          />
        )
      )}
      <Seller version={order.company_version} title={sellsFood ? undefined : t("fees_by")} />
    </>
  );
};

const Content = ({ order }: { order: Order }) => {
  const { receipt, placed_at: at, address } = order;
  const cost = costOf(order);
  const lines = receipt.lines.map(({ title, quantity, options, total }) => ({
    text: (
      <>
        {quantity} × <bdi>{title}</bdi>
      </>
    ),
    detail: options.map((one) => one.title).join(", ") || undefined,
    amount: total,
  }));
  const back = refundsOfReceipt(order)
    .filter(({ amount }) => amount.amount > 0)
    .map(({ amount }) => ({
      text: t("refunded"),
      amount: { ...amount, amount: -amount.amount },
    }));
  return (
    <>
      <p class="soft small">
        <bdi>{order.restaurant_name}</bdi> · {date(at)}, {time(at)}
        {order.number && ` · ${t("order_number", { number: order.number })}`}
        {address && (
          <>
            <br />
            <bdi>{address.lines}</bdi>
          </>
        )}
      </p>
      <Receipt lines={cost ? lines : [...lines, ...belowDishes(receipt)]} />
      {cost && (
        <p class="strong">
          {t(`now_${happeningOf(order)}`)}
          <br />
          {cost}
        </p>
      )}
      {back.length > 0 && <Receipt lines={back} />}
      <div class="small soft">{!cost && <Receipt lines={taxesOf(receipt)} />}</div>
      <Sellers order={order} />
    </>
  );
};

export const ReceiptSheet = ({ order, onClose }: { order: Order; onClose: () => void }) => {
  const print = async () => {
    const paper = (
      <div class="stack">
        <h2>{t("receipt")}</h2>
        <Content order={order} />
      </div>
    );
    if (!(await printPaper(paper))) toast({ text: t("not_printed"), kind: "bad" });
  };
  return (
    <Sheet
      title={t("receipt")}
      onClose={onClose}
      foot={
        <Button wide icon="print" onPress={() => void print()}>
          {t("print")}
        </Button>
      }
    >
      <Content order={order} />
    </Sheet>
  );
};
