import type { ComponentChild } from "preact";
import type { Order } from "../../src/core/schema.ts";
import { CouponDeed } from "../../src/desk/city/coupon.tsx";
import { AnswerDeed } from "../../src/desk/order/answer.tsx";
import { CancelDeed } from "../../src/desk/order/cancel.tsx";
import { DirectDeed } from "../../src/desk/order/carrying.tsx";
import { OrderView } from "../../src/desk/order/page.tsx";
import { RefundDeed } from "../../src/desk/order/refund.tsx";
import { BanDeed } from "../../src/desk/people/ban.tsx";
import { RescueDeed } from "../../src/desk/rescue/sheet.tsx";
import { orders } from "../../tests/stand-in/desk/made.ts";
import { couriersFor } from "../../tests/stand-in/desk/rescue.ts";
import { coupons } from "../../tests/stand-in/desk/terms.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => {};
const order = { ...(orders[100] as Order), claim_ids: [] };
const over = (sheet: ComponentChild) => () =>
  atWork("operator", { title: `Order ${order.number}`, open: 1, over: sheet }, () => (
    <OrderView order={order} onChange={nothing} />
  ));

const states: States = {
  title: "Desk sheet",
  alone: true,
  size: SIZE,
  states: {
    refund: over(<RefundDeed order={order} onDone={nothing} />),
    cancel: over(<CancelDeed order={order} onDone={nothing} />),
    "stuck food": over(<DirectDeed deliveryId="dlv_1" state="failed" />),
    "hand-over": over(
      <RescueDeed
        deliveryId="dlv_1"
        orderId="ord_1"
        known={couriersFor("picked_up")}
        first="hand_over"
      />,
    ),
    "for the kitchen": over(<AnswerDeed orderId="ord_1" restaurantId="res_1" />),
    ban: over(<BanDeed subject="acc_1" onDone={nothing} />),
    offer: over(<CouponDeed isOffer onDone={nothing} />),
    coupon: over(<CouponDeed coupon={coupons[0]} onDone={nothing} />),
  },
};
export default states;
