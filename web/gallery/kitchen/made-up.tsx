/** Shows the kitchen app without a server. The functions store sample data for its screens. */

import { untracked } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { unlockSound } from "../../src/core/device/alarm.ts";
import { small } from "../../src/core/device/device.ts";
import { startSession } from "../../src/core/login/session.ts";
import type { Order, Restaurant, Workplace } from "../../src/core/schema.ts";
import { Board } from "../../src/kitchen/board/board.tsx";
import { orders } from "../../src/kitchen/board/current.ts";
import { cancellations } from "../../src/kitchen/board/ended.ts";
import { OnBoard } from "../../src/kitchen/kitchen.tsx";
import { house } from "../../src/kitchen/shift/house.ts";
import { ALARM_MS, heard, look } from "../../src/kitchen/shift/life.ts";
import { changeTablet } from "../../src/kitchen/shift/tablet.ts";
import { stock } from "../../src/kitchen/stock/stock.ts";
import { madeSetup } from "../../tests/stand-in/joining.ts";
import {
  madeClaims,
  madeEarnings,
  madeFile,
  madeQuality,
  madeStaff,
} from "../../tests/stand-in/kitchen/business.ts";
import { madeCoupons } from "../../tests/stand-in/kitchen/coupons.ts";
import { madeRestaurant } from "../../tests/stand-in/kitchen/house.ts";
import { madeMenu, madeStock, madeTaxes } from "../../tests/stand-in/kitchen/menu.ts";
import { fridayOrders } from "../../tests/stand-in/kitchen/orders.ts";
import { moderatedReviews } from "../../tests/stand-in/kitchen/reviews.ts";
import {
  madeAccount,
  madeOrderEarnings,
  madePapers,
  madePayouts,
} from "../../tests/stand-in/money/made.ts";
import { madeReport } from "../../tests/stand-in/money/report.ts";

/** Replaces the browser's audio, which starts only after a tap on the page. */
class SilentAudio {
  state = "running";
}
Object.assign(globalThis, { AudioContext: SilentAudio });

export const TABLET = { width: 1280, height: 800 };

/** Data that the screens show. */
type Known = {
  orders?: Order[];
  cancelled?: Order[];
  house?: Partial<Restaurant>;
  silent?: boolean;
};
export const atWork = (known: Known = {}) => untracked(() => put(known));

export const cancelledOrders = (): Order[] =>
  fridayOrders()
    .slice(0, 2)
    .map((order) => ({ ...order, state: "cancelled", cancel_reason: "no_courier" }));

/** Answers to requests, by the end of the path. */
const ANSWERS: Record<string, () => unknown> = {
  "/alert-phone": () => ({ phone_ends: "42" }),
  "/claims": () => ({ data: madeClaims(), has_more: false }),
  "/coupons": madeCoupons,
  "/orders": () => ({ data: cancelledOrders(), has_more: false }),
  "/earnings": madeEarnings,
  "/earnings/ord_a1b2": () => madeOrderEarnings("ord_a1b2"),
  "/papers": () => ({ data: madePapers(), has_more: false }),
  "/payout-account": () => madeAccount("res_1"),
  "/payouts": () => ({ data: madePayouts(), has_more: false }),
  "/report": () => madeReport({}, true),
  "/menu": madeMenu,
  "/menu/file": madeFile,
  "/quality": madeQuality,
  "/res_1": () => house.content().value,
  "/setup": madeSetup,
  "/reviews": () => ({ data: moderatedReviews(), has_more: false }),
  "/staff": () => ({ data: madeStaff() }),
  "/taxes": madeTaxes,
  "/ord_0004hnq5w1k60vy4q8d3j2r9td": () => fridayOrders()[2],
};
const answer = async (address: RequestInfo | URL): Promise<Response> => {
  const { pathname } = new URL(String(address), location.href);
  const found = Object.entries(ANSWERS).find(([end]) => pathname.endsWith(end));
  const unknown = { type: "", title: "", status: 404, code: "gone", retryable: false };
  return found ? Response.json(found[1]()) : Response.json(unknown, { status: 404 });
};

/** Logs in a user who works in these restaurants. */
export const workAt = (restaurants: Workplace[]) => {
  globalThis.fetch = answer;
  const person = { account_id: "acc_1", contact: "ana@example.org", name: "Ana", restaurants };
  small.write("login", { account_id: "acc_1", access: "", refresh: "", ends_at: Number.MAX_VALUE });
  small.write("me", person);
  startSession();
  void unlockSound();
};

const put = (known: Known) => {
  workAt([{ restaurant_id: "res_1", name: "Ramen del Puerto", role: "owner" }]);
  changeTablet({ restaurant_id: "res_1", prints: false, isOn: true });
  house.content().set({ ...madeRestaurant(), ...known.house });
  stock.content().set(madeStock());
  look();
  heard(Date.now() - (known.silent ? 2 * ALARM_MS : 0));
  look();
  cancellations.content().set(known.cancelled ?? []);
  if (known.orders) orders.content().set(known.orders);
};

/** Shows the board with these orders. */
export const board = (known: Known, more?: ComponentChildren) => {
  atWork(known);
  return (
    <OnBoard>
      <Board />
      {more}
    </OnBoard>
  );
};
