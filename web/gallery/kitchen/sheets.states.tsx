import { untracked } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { DetailSheet } from "../../src/kitchen/board/detail-sheet.tsx";
import { HandOverSheet } from "../../src/kitchen/board/hand-over-sheet.tsx";
import { RejectSheet } from "../../src/kitchen/board/reject-sheet.tsx";
import { ReplaceSheet } from "../../src/kitchen/board/replace-sheet.tsx";
import { DishSheet } from "../../src/kitchen/menu/dish-sheet.tsx";
import { QuestionSheet } from "../../src/kitchen/menu/question-sheet.tsx";
import { ReviewSheet, stepsOf } from "../../src/kitchen/menu/review.tsx";
import { sold } from "../../src/kitchen/menu/sold.ts";
import { BusySheet, PauseSheet } from "../../src/kitchen/shift/how-it-is-sheet.tsx";
import { madeMenu } from "../../tests/stand-in/kitchen/menu.ts";
import { fridayOrders, madeOrder } from "../../tests/stand-in/kitchen/orders.ts";
import type { States } from "../states.ts";
import { atWork, board, TABLET } from "./made-up.tsx";

const nothing = () => {};
const over = (sheet: ComponentChildren) => board({ orders: fridayOrders() }, sheet);
const cooking = () =>
  madeOrder("R9TD", {
    state: "preparing",
    note: "Sin cubiertos, gracias",
    lines: [
      [3, "Miso ramen", 1150, ["sin maíz"]],
      [1, "Karaage", 790],
    ],
  });

const menu = madeMenu();

const states: States = {
  title: "Kitchen sheet",
  alone: true,
  touch: "large",
  size: TABLET,
  states: {
    details: () =>
      over(
        <DetailSheet order={cooking()} onReject={nothing} onReplace={nothing} onClose={nothing} />,
      ),
    reject: () => over(<RejectSheet order={madeOrder("K7P2")} onClose={nothing} />),
    cancel: () => over(<RejectSheet order={cooking()} onClose={nothing} />),
    "hand over": () =>
      over(<HandOverSheet order={madeOrder("P4VE", { state: "ready" })} onClose={nothing} />),
    replace: () => over(<ReplaceSheet order={cooking()} onClose={nothing} />),
    "replace one": () => {
      atWork();
      untracked(() => sold.content().set(madeMenu()));
      return over(
        <ReplaceSheet order={madeOrder("M3XA", { state: "accepted" })} onClose={nothing} />,
      );
    },
    "hand over alcohol": () => {
      const order = { ...madeOrder("P4VE", { state: "ready" }), fulfilment: "pickup" as const };
      for (const line of order.receipt.lines) line.min_age = 18;
      return over(<HandOverSheet order={order} onClose={nothing} />);
    },
    dish: () => over(<DishSheet menu={menu} dish={menu.dishes.at(-1)} onClose={nothing} />),
    options: () =>
      over(<QuestionSheet menu={menu} group={menu.option_groups[0]} onClose={nothing} />),
    allergens: () => {
      const step = stepsOf(menu, "missing")[1];
      return over(step && <ReviewSheet step={step} left={2} onNext={nothing} onClose={nothing} />);
    },
    busy: () => over(<BusySheet onClose={nothing} />),
    pause: () => over(<PauseSheet onClose={nothing} />),
  },
};
export default states;
