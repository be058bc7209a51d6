/** Page of the next delivery. It shows one step at a time. */

import type { Assigned } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { BackStop } from "./back-stop.tsx";
import "./delivery.css";
import { pages } from "../pages.ts";
import { Screen } from "../screen.tsx";
import { numberOf } from "../work/steps.ts";
import { ToDoor } from "./door-stop.tsx";
import { HandOver } from "./hand-over.tsx";
import { AtKitchen, ToKitchen } from "./kitchen-stop.tsx";
import { nameOf, type Says, type Task } from "./task.ts";

type Delivery = {
  task: Task;
  says: Says;
  /** All deliveries that the courier has. The courier can put another one first. */
  all: Assigned[];
  onChoose: (order_id: string) => void;
};

const STEPS = {
  assigned: { title: "pick_up", Page: ToKitchen },
  at_store: { title: "pick_up", Page: AtKitchen },
  picked_up: { title: "bring_to", Page: ToDoor },
  at_door: { title: "hand_over", Page: HandOver },
  failed: { title: "bring_back", Page: BackStop },
  returning: { title: "bring_back", Page: BackStop },
} as const;

export const Delivery = ({ task, says, all, onChoose }: Delivery) => {
  const { order_id, state } = task.delivery;
  // The state is from a later version of the server. The courier still takes the food to the door.
  const { title, Page } = STEPS[state as keyof typeof STEPS] ?? STEPS.picked_up;
  return (
    <Screen
      full
      menu="none"
      title={`${nameOf(task)} · ${t(title)}`}
      head={<Numbers all={all} open={order_id} onChoose={onChoose} />}
      tools={<ButtonLink icon="list" label={t("menu")} href={pages.to("messages")} />}
    >
      <Page key={`${order_id} ${state}`} task={task} says={says} />
    </Screen>
  );
};

type Numbers = { all: Assigned[]; open: string; onChoose: (order_id: string) => void };

const Numbers = ({ all, open, onChoose }: Numbers) => (
  <p class="numbers">
    {all.map(({ order_id, number = numberOf(order_id) }) =>
      all.length === 1 ? (
        <b key={order_id} class="number">
          {number}
        </b>
      ) : (
        <button
          key={order_id}
          type="button"
          class="number"
          aria-pressed={order_id === open}
          onClick={() => onChoose(order_id)}
        >
          {number}
        </button>
      ),
    )}
  </p>
);
