/**
 * Steps for handing over the food at the door. They are shown one after the other, and only those
 * that this order needs.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { explainProblem } from "../../core/api/problems.ts";
import { money } from "../../core/format.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { SupportContact } from "../../screens/company.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { PhotoInput } from "../../ui/forms/photo-input.tsx";
import { PinPad } from "../../ui/forms/pin-pad.tsx";
import { RouteMap } from "../route/route-view.tsx";
import {
  callTo,
  cashOf,
  doorOf,
  farFromDoor,
  type Need,
  needsOf,
  type Says,
  type Task,
} from "./task.ts";
import "./hand-over.css";
import { NextStep } from "./next-step.tsx";
import { NobodySheet } from "./nobody-sheet.tsx";
import { ProblemSheet } from "./problem-sheet.tsx";
import { SignatureField } from "./signature-field.tsx";
import { Stage } from "./stage.tsx";
import { StopHead, Ways } from "./stop-head.tsx";

type HandOver = { task: Task; says: Says };

export const HandOver = ({ task, says }: HandOver) => {
  const shown = useSignal<Need[]>([]);
  const problem = useSignal<string | undefined>();
  const open = needsOf(task).filter((need) => !shown.value.includes(need));
  const [need] = open;
  const age_checked = shown.value.includes("age_check") || need === "age_check";

  /**
   * Completes the delivery, or shows the next step. `pin` and `image` are the proof of this step.
   */
  const go = async (pin?: string, image?: Blob) => {
    const shows = need === "photo" || need === "signature" ? need : undefined;
    if (shows && image) await says.picture(shows, image);
    if (shows && task.memory.tries_left === 0) return says.leaveToSupport();
    if (need && open.length > 1) {
      shown.value = [...shown.value, need];
      return undefined;
    }
    if (!pin) return says.step("delivered", age_checked ? { proof: { age_checked } } : {});
    const wrong = await says.number("delivered", { proof: { pin, age_checked } });
    problem.value = wrong && explainProblem(wrong).text;
    return undefined;
  };
  const step = { task, says, isLast: open.length <= 1, onDone: go };
  if (task.memory.is_with_support) return <WithSupport {...step} />;
  if (need === "cash") return <Cash {...step} />;
  if (need === "age_check") return <Age {...step} />;
  if (need === "pin") return <Pin {...step} problem={problem.value} />;
  if (need === "signature") return <Signature {...step} />;
  if (need === "photo") return <Photo {...step} />;
  return (
    <AtDoor {...step} foot={<NextStep text={t("delivered")} icon="check" onPress={() => go()} />}>
      <h2>{t("hand_over")}</h2>
    </AtDoor>
  );
};

type Step = HandOver & {
  /** Whether this is the last step of the delivery. */
  isLast: boolean;
  onDone: (pin?: string, image?: Blob) => unknown;
};

/** Frame of all steps at the door. The address and the buttons for problems stay visible. */
const AtDoor = (props: HandOver & { foot?: ComponentChildren; children: ComponentChildren }) => {
  const { task, says, foot, children } = props;
  const stop = doorOf(task);
  const sheet = useSignal<"nobody" | "problem" | undefined>();
  const turn = (to: typeof sheet.value) => () => {
    sheet.value = to;
  };
  const sheetProps = { task, says, onClose: turn(undefined) };
  return (
    <Stage
      map={farFromDoor(task) && <RouteMap label={t("bring_to")} task={task} />}
      ways={
        <Ways
          ways={[
            ...callTo(stop?.phone),
            { text: t("nobody_opens"), icon: "bell", onPress: turn("nobody") },
            { text: t("problem"), icon: "help", onPress: turn("problem") },
          ]}
        />
      }
      foot={foot}
    >
      <StopHead
        small
        name={stop?.label ?? t("customer")}
        bell={stop?.recipient}
        note={stop?.door_note}
      />
      <section class="proof">{children}</section>
      <Button kind="quiet" icon="turn" onPress={() => says.step("left_door")}>
        {fix("not_there")}
      </Button>
      {sheet.value === "nobody" && <NobodySheet {...sheetProps} />}
      {sheet.value === "problem" && <ProblemSheet {...sheetProps} />}
    </Stage>
  );
};

const Cash = (step: Step) => {
  const cash = cashOf(step.task);
  return (
    <AtDoor
      {...step}
      foot={<NextStep text={t("has_cash")} icon="check" onPress={() => step.onDone()} />}
    >
      <h2 class="amount">{cash && t("take_cash", { amount: money(cash) })}</h2>
      <p class="soft">{t("take_cash_detail")}</p>
    </AtDoor>
  );
};

const Age = (step: Step) => {
  const isRefused = useSignal(false);
  const open = (is: boolean) => () => {
    isRefused.value = is;
  };
  return (
    <AtDoor
      {...step}
      foot={
        <>
          <Button large onPress={open(true)}>
            {t("is_too_young")}
          </Button>
          <NextStep text={t("is_old_enough")} onPress={() => step.onDone()} />
        </>
      }
    >
      <h2>
        {t("check_age")}
        {step.task.delivery.min_age && `: ${step.task.delivery.min_age}+`}
      </h2>
      <p>{t("check_age_detail")}</p>
      {isRefused.value && <ProblemSheet {...step} first="refused" onClose={open(false)} />}
    </AtDoor>
  );
};

const Pin = ({ problem, ...step }: Step & { problem?: string }) => {
  const pin = useSignal("");
  const isNew = useSignal(false);
  const send = async () => {
    await step.onDone(pin.value);
    pin.value = "";
    isNew.value = false;
  };
  const isFull = pin.value.length === 4;
  return (
    <AtDoor
      {...step}
      foot={<NextStep text={t("delivered")} icon="check" disabled={!isFull} onPress={send} />}
    >
      <h2>{t("ask_pin")}</h2>
      <p class="soft aside">{t("ask_pin_detail")}</p>
      <PinPad
        label={t("ask_pin")}
        value={pin.value}
        problem={isNew.value ? undefined : problem}
        onChange={(value) => {
          pin.value = value;
          isNew.value = true;
        }}
      />
    </AtDoor>
  );
};

const Signature = (step: Step) => {
  const image = useSignal<Blob | undefined>();
  const send = () => step.onDone(undefined, image.value);
  return (
    <AtDoor
      {...step}
      foot={<NextStep text={t("delivered")} icon="check" disabled={!image.value} onPress={send} />}
    >
      <h2>{t("let_sign")}</h2>
      <SignatureField
        onChange={(signature) => {
          image.value = signature;
        }}
      />
    </AtDoor>
  );
};

const Photo = (step: Step) => {
  const { delivery, memory } = step.task;
  const image = useSignal<Blob | undefined>();
  const isForSupport = memory.tries_left === 0;
  const isAsked = delivery.proof?.includes("photo");
  // The API accepts cash with the wish to leave the food at the door, and then wants the photo.
  const asked = step.task.order?.payment_state === "cash_due" ? "photo_in_person" : "photo_at_door";
  const why = isForSupport ? "photo_for_support" : isAsked ? asked : "photo_far";
  const text = t(isForSupport ? "send_photo" : "delivered");
  const send = () => step.onDone(undefined, image.value);
  return (
    <AtDoor
      {...step}
      foot={<NextStep text={text} icon="check" disabled={!image.value} onPress={send} />}
    >
      <h2>{t("take_photo")}</h2>
      <p>{t(why)}</p>
      <PhotoInput
        camera
        label={t("take_photo")}
        value={image.value}
        onChange={(photo) => {
          image.value = photo;
        }}
      />
    </AtDoor>
  );
};

const WithSupport = (step: Step) => (
  <AtDoor {...step}>
    {step.task.isPhotoUnsent ? (
      <h2>{t("photo_unsent")}</h2>
    ) : (
      <>
        <h2>{t("with_support")}</h2>
        <p>{t("with_support_detail")}</p>
      </>
    )}
    <SupportContact />
  </AtDoor>
);
