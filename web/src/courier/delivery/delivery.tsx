/** Page of the next delivery. It shows one step at a time. */

import type { Assigned } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { TalkButton, Unanswered } from "../../screens/orders/messages.tsx";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { refresh } from "../work/assignments.ts";
import { BackStop, Stay } from "./back-stop.tsx";
import { StageNews } from "./stage.tsx";
import { doorOf } from "./task.ts";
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
const STAYING = { title: "problem", Page: Stay } as const;

export const Delivery = ({ task, says, all, onChoose }: Delivery) => {
  const { order_id, state } = task.delivery;
  // The state is from a later version of the server. The courier still takes the food to the door.
  const isStuck = state === "failed" && task.memory.is_stuck;
  const { title, Page } = isStuck
    ? STAYING
    : (STEPS[state as keyof typeof STEPS] ?? STEPS.picked_up);
  const news = all.map((one) => (
    <Unanswered
      key={one.order_id}
      of={one.conversation}
      own="courier"
      about={all.length > 1 ? one.number : undefined}
    />
  ));
  return (
    <Screen
      full
      menu="none"
      title={`${nameOf(task)} · ${t(title)}`}
      head={<Numbers all={all} open={order_id} onChoose={onChoose} />}
      tools={
        <>
          <TalkButton
            round
            phone={doorOf(task)?.phone}
            key={order_id}
            orderId={order_id}
            of={task.delivery.conversation}
            own="courier"
            onSent={refresh}
          />
          <ButtonLink icon="list" label={t("menu")} href={pages.to("messages")} />
        </>
      }
    >
      <StageNews.Provider value={news}>
        <Page key={`${order_id} ${state}`} task={task} says={says} />
      </StageNews.Provider>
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
