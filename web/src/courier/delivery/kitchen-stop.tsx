/** Page for the way to the restaurant and for picking up the right bag. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { explainProblem } from "../../core/api/problems.ts";
import { count, money, time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { meeting } from "../../core/texts/courier-meeting/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { now } from "../../core/time/clock.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { PinPad } from "../../ui/forms/pin-pad.tsx";
import { OrderSize } from "../offers/load.tsx";
import { cashOf } from "./task.ts";
import "./kitchen-stop.css";
import { LaterStops, metresTo, NextTurn, RouteMap } from "../route/route-view.tsx";
import { NextStep } from "./next-step.tsx";
import { GiveBack } from "./problem-sheet.tsx";
import { Stage } from "./stage.tsx";
import { navigationTo, StopHead, Ways } from "./stop-head.tsx";
import { callTo, isCooking, kitchenOf, nameOf, type Says, signOf, type Task } from "./task.ts";

type KitchenStop = { task: Task; says: Says };

/** Number of the restaurant, or of the courier who waits with the food. */
const phoneAt = (task: Task) => {
  const stop = kitchenOf(task);
  return stop?.from_courier ? stop.phone : task.memory.kitchen_phone;
};

const Readiness = ({ task }: { task: Task }) =>
  task.order && !isCooking(task) && !task.delivery.arrive_between ? (
    <Badge kind="good" icon="check">
      {t("ready")}
    </Badge>
  ) : (
    <Badge kind="warm" icon="clock">
      {t("ready_at", { time: time(task.delivery.ready_at) })}
    </Badge>
  );

export const ToKitchen = ({ task, says }: KitchenStop) => {
  const { order } = task;
  const stop = kitchenOf(task);
  const [name, address] = signOf(stop, order);
  const isGivingBack = useSignal(false);
  const open = (is: boolean) => () => {
    isGivingBack.value = is;
  };
  const far = metresTo(stop, task);
  return (
    <Stage
      map={<RouteMap label={t("pick_up")} task={task} />}
      ways={
        <Ways
          ways={[
            ...(stop ? [navigationTo(stop)] : []),
            ...callTo(phoneAt(task)),
            { text: t("problem"), icon: "help", onPress: open(true) },
          ]}
        />
      }
      foot={
        <NextStep
          text={stop?.from_courier ? meeting("arrived") : t("at_kitchen")}
          onPress={() => says.step("at_store")}
        />
      }
    >
      <NextTurn task={task} />
      <StopHead
        what={t("pick_up")}
        far={far}
        aside={<Readiness task={task} />}
        name={name}
        address={address}
        note={stop?.door_note}
      />
      <p>
        <OrderSize size={task.delivery.size} />
      </p>
      <LaterStops task={task} />
      {isGivingBack.value && (
        <GiveBack onClose={open(false)} onGiveBack={() => says.step("dropped")} />
      )}
    </Stage>
  );
};

/** Returns whether goods with a window must still wait at the shop. */
const useIsEarly = ({ delivery }: Task) => {
  const turn = useSignal(0);
  const left_ms = delivery.arrive_between ? Date.parse(delivery.ready_at) + 1_000 - now() : 0;
  useEffect(() => {
    const timer =
      left_ms > 0 ? setTimeout(() => turn.value++, Math.min(left_ms, 5_000)) : undefined;
    return () => clearTimeout(timer);
  }, [turn.value, delivery.ready_at]);
  return left_ms > 0;
};

export const AtKitchen = ({ task, says }: KitchenStop) => {
  const isEarly = useIsEarly(task);
  const stop = kitchenOf(task);
  const [name] = signOf(stop, task.order);
  const isAsking = useSignal(false);
  const isGivingBack = useSignal(false);
  const open = (is: boolean) => () => {
    isGivingBack.value = is;
  };
  if (isAsking.value) {
    const back = () => {
      isAsking.value = false;
    };
    return <TakeEarly says={says} onBack={back} />;
  }
  const cash = cashOf(task);
  const take = () => {
    if (!isCooking(task) || task.delivery.is_request) return says.step("picked_up");
    isAsking.value = true;
    return undefined;
  };
  return (
    <Stage
      ways={
        <Ways
          ways={[
            ...callTo(phoneAt(task)),
            { text: t("problem"), icon: "help", onPress: open(true) },
          ]}
        />
      }
      foot={
        <NextStep
          text={isEarly ? t("leave_at", { time: time(task.delivery.ready_at) }) : t("has_food")}
          icon="bag"
          disabled={isEarly}
          onPress={take}
        />
      }
    >
      <div class="ask-for">
        <p class="side">
          <span class="grow">{t("ask_for")}</span>
          <Readiness task={task} />
        </p>
        <p class="order-number number">{nameOf(task)}</p>
        <p>
          <bdi>{name}</bdi> <OrderSize size={task.delivery.size} />
        </p>
        {stop?.door_note && <bdi>{stop.door_note}</bdi>}
      </div>
      {cash && <p class="strong">{t("take_cash", { amount: money(cash) })}</p>}
      {task.order && !task.delivery.is_request && <Bag order={task.order} />}
      <LaterStops task={task} />
      {isGivingBack.value && (
        <GiveBack onClose={open(false)} onGiveBack={() => says.step("dropped")} />
      )}
    </Stage>
  );
};

const Bag = ({ order }: { order: Order }) => (
  <section class="bag">
    <h2>{t("check_bag")}</h2>
    <ul>
      {order.receipt.lines.map(({ quantity, title, options }, at) => (
        <li key={at}>
          <b class="number">{count(quantity)}×</b>
          <span>
            <bdi>{title}</bdi>
            {options.length > 0 && (
              <span class="soft detail">
                <bdi>{options.map((option) => option.title).join(" · ")}</bdi>
              </span>
            )}
          </span>
        </li>
      ))}
    </ul>
  </section>
);

/**
 * Dialog for food that the restaurant hands over before it is marked as ready. The courier enters a
 * number that the restaurant's staff reads out.
 */
const TakeEarly = ({ says, onBack }: { says: Says; onBack: () => void }) => {
  const code = useSignal("");
  const problem = useSignal<string | undefined>();
  const take = async () => {
    const wrong = await says.number("picked_up", { proof: { code: code.value } });
    problem.value = wrong && explainProblem(wrong).text;
    code.value = "";
  };
  return (
    <Stage
      foot={
        <>
          <Button large onPress={onBack}>
            {shared("back")}
          </Button>
          <NextStep text={t("has_food")} disabled={code.value.length < 4} onPress={take} />
        </>
      }
    >
      <h2>{t("ask_kitchen_number")}</h2>
      <p class="soft">{t("ask_kitchen_number_detail")}</p>
      <PinPad
        label={t("kitchen_number")}
        value={code.value}
        problem={problem.value}
        onChange={(value) => {
          code.value = value;
          if (value) problem.value = undefined;
        }}
      />
      <Button kind="quiet" large wide onPress={() => says.step("picked_up")}>
        {t("is_ready_there")}
      </Button>
    </Stage>
  );
};
