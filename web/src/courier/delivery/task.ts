/**
 * One delivery with all data that its pages show, and the proofs that are still required at the
 * door.
 */

import type { Refusal } from "../../core/api/call-error.ts";
import type { Amount } from "../../core/format.ts";
import type { Assigned, CourierStatus, Order, Stop } from "../../core/schema.ts";
import { t } from "../../core/texts/courier/index.ts";
import { meeting } from "../../core/texts/courier-meeting/index.ts";
import { metresBetween, type Place } from "../../map/projection.ts";
import type { Guide } from "../route/route.ts";
import type { Memory } from "../work/memory.ts";
import type { Told } from "../work/outbox.ts";
import { numberOf } from "../work/steps.ts";

export type Task = {
  delivery: Assigned;
  /** Order with dishes, promised time and payment. `undefined` until it was loaded once. */
  order?: Order;
  memory: Memory;
  /** Current position of the courier. */
  here?: Place;
  guide?: Guide;
  /** Whether the server has not accepted the last photo or signature. */
  isPhotoUnsent?: boolean;
};

/** Reports that a courier can send about a delivery. Each is stored on the phone first. */
export type Says = {
  step: (status: CourierStatus, more?: Pick<Told, "proof" | "reason">) => Promise<unknown>;
  /**
   * Reports a step with a number that somebody has read out. Returns the error if the number is
   * wrong.
   */
  number: (status: CourierStatus, more: Pick<Told, "proof">) => Promise<Refusal | undefined>;
  picture: (shows: "photo" | "signature", image: Blob) => Promise<unknown>;
  attempt: () => Promise<unknown>;
  /** Leaves the end of the delivery to the support, if no PIN works. */
  leaveToSupport: () => void;
};

/** Proofs at the door, in the order in which they are requested. */
export type Need = "age_check" | "cash" | "pin" | "signature" | "photo";
const PROOFS: Need[] = ["age_check", "cash", "pin", "signature", "photo"];

/** Distance in metres from the door, beyond which a tap is not sufficient to prove the delivery. */
const NEAR_M = 150;

/** Metres to the door. `undefined` if the courier is near it, or has no position. */
export const farFromDoor = ({
  delivery: {
    stops: [door],
  },
  here,
}: Task): number | undefined => {
  const metres = here && door && metresBetween(here, door.point);
  return metres && metres > NEAR_M ? metres : undefined;
};

export const needsOf = (task: Task): Need[] => {
  const { delivery, memory } = task;
  const asked = new Set<string>([...(delivery.proof ?? []), ...memory.needed]);

  const isShown = ["pin", "signature", "photo"].some((proof) => asked.has(proof));

  if (!isShown && farFromDoor(task)) asked.add("photo");
  // After five wrong PINs none is accepted any more. The support checks a photo instead.
  if (memory.tries_left === 0 && asked.delete("pin")) asked.add("photo");
  if (delivery.cash || task.order?.payment_state === "cash_due") asked.add("cash");
  return PROOFS.filter((proof) => asked.has(proof));
};

/** Restaurant of the delivery, also if the food is on its way back to it. */
export const kitchenOf = ({ delivery, memory }: Task): Stop | undefined =>
  delivery.stops.find(({ kind }) => kind === "pickup") ?? memory.kitchen;

export const doorOf = ({ delivery }: Task): Stop | undefined =>
  delivery.stops.find(({ kind }) => kind === "drop");

export const nameOf = ({ delivery }: Task): string =>
  delivery.number || numberOf(delivery.order_id);

/** Name and address of a restaurant. The server sends both in one line. */
export const signOf = (stop: Stop | undefined, order?: Order): [name: string, address: string] => {
  if (stop?.from_courier) return [stop.label ?? meeting("other_courier"), meeting("take_over")];
  const name = order?.restaurant_name;
  const label = stop?.label ?? name ?? "";
  if (name && label.startsWith(`${name}, `)) return [name, label.slice(name.length + 2)];
  const comma = label.indexOf(", ");
  return comma < 0 ? [label, ""] : [label.slice(0, comma), label.slice(comma + 2)];
};

/** Amount that the customer must pay in cash at the door. */
export const cashOf = ({ order, delivery }: Task): Amount | undefined =>
  delivery.cash ?? (order?.payment_state === "cash_due" ? order.receipt.total : undefined);

/** Time at which the courier came to the door, from this phone or else from the order. */
export const arrivedAt = ({ order, memory }: Task): number | undefined => {
  const step = order?.timeline.findLast(({ what }) => what === "delivery.at_door");
  return memory.at_door ?? (step && Date.parse(step.occurred_at ?? step.at));
};

/** Whether the food is still being prepared, as far as the phone knows. */
export const isCooking = ({ order }: Task): boolean =>
  order !== undefined && ["accepted", "preparing"].includes(order.state);

/** Link for calling a customer or a restaurant, if the number is known. */
export const callTo = (phone?: string | null): { text: string; icon: "phone"; href: string }[] =>
  phone ? [{ text: t("call"), icon: "phone", href: `tel:${phone}` }] : [];
