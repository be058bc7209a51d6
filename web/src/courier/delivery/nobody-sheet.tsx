/**
 * Dialog for the case that nobody opens the door: what to try, how long to wait, and what happens
 * then.
 */

import { useSignal } from "@preact/signals";
import { list, time } from "../../core/format.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { now } from "../../core/time/clock.ts";
import { Countdown } from "../../ui/countdown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import {
  arrivedAt,
  callTo,
  doorOf,
  farFromDoor,
  kitchenOf,
  type Says,
  signOf,
  type Task,
} from "./task.ts";
import "./nobody-sheet.css";
import { Ways } from "./stop-head.tsx";

/** Minimum waiting time at the door before the server accepts that the customer is absent. */
const WAIT_MS = 8 * 60_000;
const ATTEMPTS = 2;

export const NobodySheet = (props: { task: Task; says: Says; onClose: () => void }) => {
  const { task, says, onClose } = props;
  const { attempts } = task.memory;
  const until = (arrivedAt(task) ?? now()) + WAIT_MS;
  const isOver = useSignal(now() >= until);
  const [kitchen] = signOf(kitchenOf(task), task.order);
  const isPossible = isOver.value && attempts.length >= ATTEMPTS && !farFromDoor(task);
  const report = async () => {
    await says.step("failed", { reason: "customer_absent" });
    onClose();
  };
  return (
    <Sheet
      title={t("nobody_opens")}
      onClose={onClose}
      foot={
        <Button kind="main" large wide disabled={!isPossible} onPress={report}>
          {t("nobody_came")}
        </Button>
      }
    >
      <ol class="nobody">
        <Part isDone={attempts.length >= ATTEMPTS} title={t("try_twice")}>
          <p class="soft">{t("attempt_tells")}</p>
          {attempts.length > 0 && (
            <p class="soft number">
              {t("tried_at", { times: list(attempts.map((at) => time(at))) })}
            </p>
          )}
          <Ways
            ways={[
              ...callTo(doorOf(task)?.phone),
              { text: t("tried"), icon: "bell", onPress: () => void says.attempt() },
            ]}
          />
        </Part>
        <Part isDone={isOver.value} title={t("wait_until", { time: time(until) })}>
          {!isOver.value && (
            <Countdown
              until={until}
              urgent_s={0}
              onEnd={() => {
                isOver.value = true;
              }}
            />
          )}
        </Part>
        <Part title={t("what_then")}>
          <p>{t("paid_and_back", { kitchen })}</p>
        </Part>
      </ol>
      {farFromDoor(task) && <p class="problem">{fix("absent_far")}</p>}
      {!isPossible && <p class="soft small">{t("not_yet")}</p>}
    </Sheet>
  );
};

type Part = { title: string; isDone?: boolean; children: preact.ComponentChildren };

const Part = ({ title, isDone, children }: Part) => (
  <li class={isDone ? "done" : undefined}>
    <h3>
      {isDone && <Icon name="check" />}
      {title}
    </h3>
    {children}
  </li>
);
