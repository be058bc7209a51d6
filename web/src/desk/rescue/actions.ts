/** Actions that an operator has for a delivery, by its state. */

import { call } from "../../core/api/nodes.ts";
import type { DeliveryCouriers, Point } from "../../core/schema.ts";

export type Action = "offer" | "unassign" | "hand_over" | "remake" | "cancel" | "lost";

/** Courier in whose bag the food is. */
export const withFood = ({ data }: DeliveryCouriers) => data.find(({ fit }) => fit === "has_food");

/** Lists the possible actions, the usual one first. None if the delivery has ended. */
export const actionsFor = (known: DeliveryCouriers): Action[] => {
  const { state } = known;
  const last: Action[] = withFood(known) ? ["remake", "cancel"] : ["cancel"];
  if (state === "waiting") return last;
  if (state === "unassigned" || state === "offering") return ["offer", ...last];
  if (state === "assigned" || state === "at_store") return ["unassign", ...last];
  return withFood(known) ? ["hand_over", "remake", "lost"] : [];
};

type Form = {
  deliveryId: string;
  orderId: string;
  from?: string;
  to?: string;
  place?: Point;
  note: string;
  pay_courier: boolean;
  reason: string;
};

export const send = (action: Action, form: Form): Promise<unknown> => {
  const { deliveryId, orderId, from, to, place, note, pay_courier, reason } = form;
  const path = { id: deliveryId };
  const body = { from, pay_courier, reason };
  switch (action) {
    case "offer":
      return call("POST /v1/admin/delivery/{id}/offer", { path, body: { courier_id: to ?? "" } });
    case "unassign":
      return call("POST /v1/admin/delivery/{id}/unassign", { path, body: { reason } });
    case "hand_over":
      return call("POST /v1/admin/delivery/{id}/hand-over", {
        path,
        body: { ...body, to, place, note },
      });
    case "remake":
      return call("POST /v1/admin/delivery/{id}/remake", { path, body });
    case "lost":
      return call("POST /v1/admin/delivery/{id}/direct", { path, body: { to: "lost", reason } });
    case "cancel":
      return call("POST /v1/admin/order/{id}/cancel", {
        path: { id: orderId },
        body: { reason: "no_courier", fault: "platform" },
      });
  }
};
