/** Page for the way to the customer's door. */

import { useSignal } from "@preact/signals";
import { distance, money, span } from "../../core/format.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { LaterStops, metresTo, NextTurn, RouteMap } from "../route/route-view.tsx";
import { NextStep } from "./next-step.tsx";
import { ProblemSheet } from "./problem-sheet.tsx";
import { Stage } from "./stage.tsx";
import { navigationTo, StopHead, Ways } from "./stop-head.tsx";
import { callTo, cashOf, doorOf, farFromDoor, type Says, type Task } from "./task.ts";

export const ToDoor = ({ task, says }: { task: Task; says: Says }) => {
  const { order } = task;
  const stop = doorOf(task);
  const cash = cashOf(task);
  const isWrong = useSignal(false);
  const open = (is: boolean) => () => {
    isWrong.value = is;
  };
  const far = farFromDoor(task);
  const isAsked = useSignal(false);
  const ask = (is: boolean) => () => {
    isAsked.value = is;
  };
  const arrive = () => says.step("at_door");
  return (
    <Stage
      map={<RouteMap label={t("bring_to")} task={task} />}
      ways={
        <Ways
          ways={[
            ...(stop ? [navigationTo(stop)] : []),
            ...callTo(stop?.phone),
            { text: t("problem"), icon: "help", onPress: open(true) },
          ]}
        />
      }
      foot={<NextStep text={t("at_door")} onPress={far ? ask(true) : arrive} />}
    >
      <NextTurn task={task} />
      <StopHead
        what={t("bring_to")}
        far={metresTo(stop, task)}
        aside={
          order && (
            <span class="number">
              {t("promised", { span: span(order.promised.from, order.promised.to) })}
            </span>
          )
        }
        name={stop?.label ?? t("customer")}
        bell={stop?.recipient}
        note={stop?.door_note}
      />
      {cash && (
        <p>
          <Badge kind="warm" icon="card">
            {t("take_cash", { amount: money(cash) })}
          </Badge>
        </p>
      )}
      <LaterStops task={task} />
      {isAsked.value && (
        <Sheet
          title={fix("really_there")}
          onClose={ask(false)}
          foot={
            <Button kind="main" large wide onPress={ask(false)}>
              {fix("not_there")}
            </Button>
          }
        >
          {far && <p>{fix("door_is_far", { distance: distance(far) })}</p>}
          <Button large onPress={arrive}>
            {fix("am_there")}
          </Button>
        </Sheet>
      )}
      {isWrong.value && <ProblemSheet task={task} says={says} onClose={open(false)} />}
    </Stage>
  );
};
