/** Receipt of an order with prices and taxes. It can be printed. */

import { refundsOfReceipt } from "../../core/food/refunds.ts";
import { date, time } from "../../core/format.ts";
import type { Order, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Seller } from "../../screens/seller.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Receipt } from "../../ui/money.tsx";
import { useRestaurantOf } from "./live.ts";
import { happeningOf } from "./order-state.ts";
import { belowDishes, costOf, taxesOf } from "./receipt.ts";

const Business = ({ of }: { of: Restaurant }) => (
  <p class="soft small">
    <b>{t("food_from")}</b>
    <br />
    <bdi>{[of.legal_name || of.name, of.address].filter(Boolean).join(", ")}</bdi>
    <br />
    {of.vat_id && t("tax_number", { id: of.vat_id })}
  </p>
);

export const ReceiptSheet = ({ order, onClose }: { order: Order; onClose: () => void }) => {
  const { receipt, placed_at: at, address } = order;
  const restaurant = useRestaurantOf(order);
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
  const back = refundsOfReceipt(order).map(({ amount }) => ({
    text: t("refunded"),
    amount: { ...amount, amount: -amount.amount },
  }));
  return (
    <Sheet
      title={t("receipt")}
      onClose={onClose}
      foot={
        <Button wide icon="print" onPress={() => print()}>
          {t("print")}
        </Button>
      }
    >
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
      {restaurant && <Business of={restaurant} />}
      <Seller version={order.company_version} />
    </Sheet>
  );
};
