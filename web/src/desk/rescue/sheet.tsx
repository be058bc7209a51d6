/** Dialog with everything that gets a stuck delivery going, or ends it. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { DeliveryCouriers, Point } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-rescue/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { load } from "../now/overview.ts";
import { useNow } from "../parts/clock.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { closeOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { ShowContact } from "../people/contact.tsx";
import { type Action, actionsFor, send, withFood } from "./actions.ts";
import { CallList, CourierChoice, canBeAsked, isInvolved } from "./couriers.tsx";
import { MeetingPlace } from "./meeting-place.tsx";
import "./sheet.css";

type Rescue = { deliveryId: string; orderId: string; first?: Action; onDone?: () => unknown };

/** Time between two loads, so that a courier who starts a shift after a call appears. */
const LOOK_MS = 5_000;

export const Rescue = (props: Rescue) => {
  const known = useSignal<DeliveryCouriers | undefined>(undefined);
  const read = async () => {
    try {
      const path = { id: props.deliveryId };
      known.value = await call("GET /v1/admin/delivery/{id}/couriers", { path });
    } catch (error) {
      if (known.value) return;
      toast({ text: said(error), kind: "bad" });
      closeOver();
    }
  };
  useEffect(() => void read(), []);
  useNow(LOOK_MS, read);
  return known.value ? <RescueDeed {...props} known={known.value} /> : null;
};

const wordsOf = (action: Action) => {
  if (action === "offer" || action === "unassign") {
    return { text: desk(action), detail: desk(`${action}_what`), done: desk(`${action}ed`) };
  }
  const detail = t(`${action}_what`);
  return action === "cancel" || action === "lost"
    ? { text: t("cancel"), detail, done: desk("cancelled"), bad: true }
    : { text: t(action), detail, done: t(`${action}_done`) };
};

export const RescueDeed = (props: Rescue & { known: DeliveryCouriers }) => {
  const { deliveryId, orderId, known, first, onDone = load } = props;
  const actions = actionsFor(known);
  const chosen = useSignal<Action | undefined>(first ?? "offer");
  // If the delivery moves on while the dialog is open, the operator must choose again.
  const action = actions.find((one) => one === chosen.value);
  const [to, note, reason] = [useText(), useText(), useText()];
  const place = useSignal<Point | undefined>(undefined);
  const isPaid = useSignal(true);
  const last = known.food_at ?? undefined;
  const words = action && wordsOf(action);
  const isRescue = action === "hand_over" || action === "remake";
  const act = async () => {
    if (!(action && words)) return;
    await send(action, {
      deliveryId,
      orderId,
      from: withFood(known)?.courier_id,
      to: to.value || undefined,
      place: place.value ?? last,
      note: note.value,
      pay_courier: isPaid.value,
      reason: reason.value.trim() || words.text,
    });
    await onDone();
  };
  const askable = known.data.filter(canBeAsked);
  const others = known.data.filter((one) => !isInvolved(one));
  const lacks = action === "offer" ? !to.value : action === "hand_over" && !(place.value ?? last);
  return (
    <Deed
      title={action === "offer" || action === "unassign" ? desk(`${action}_title`) : t("title")}
      act={words?.text ?? desk("decide")}
      done={words?.done}
      bad={words?.bad}
      waits={!action || lacks}
      onDo={act}
    >
      <p class="soft">{known.state === "waiting" ? t("waiting") : say("delivery", known.state)}</p>
      <CallList of={known.data.filter(isInvolved)} />
      <OneOf
        label={desk("what_now")}
        value={action}
        options={actions.map((value) => ({ value, ...wordsOf(value) }))}
        onChange={(value) => {
          chosen.value = value;
        }}
      />
      {action === "hand_over" && <MeetingPlace last={last} place={place} note={note} />}
      {(action === "offer" || action === "hand_over") && (
        <CourierChoice of={askable} value={to} orAnybody={action === "hand_over"} />
      )}
      {action === "remake" && (
        <div class="to-call">
          <p>{t("call_kitchen")}</p>
          <ShowContact order={orderId} party="restaurant" />
        </div>
      )}
      {isRescue && actions[0] !== "offer" && known.callout.amount > 0 && (
        <Switch
          label={t("pay", { amount: money(known.callout) })}
          on={isPaid.value}
          onChange={(on) => {
            isPaid.value = on;
          }}
        />
      )}
      {action && action !== "offer" && action !== "cancel" && <Reason value={reason} />}
      {others.length > 0 && (
        <details class="calls" open={!withFood(known) || askable.length === 0}>
          <summary>{t("call")}</summary>
          <CallList of={others} />
        </details>
      )}
    </Deed>
  );
};
