/** Compares an order with its last printed ticket, so that no dish is on paper twice. */

import type { Order, ReceiptLine } from "../../core/schema.ts";

/** Content of a ticket. It is kept on the tablet, so the customer's words are only hashes. */
export type Printed = {
  lines: { key: number; title: string; quantity: number }[];
  note: number;
  door: number;
  time: string;
  total: number;
  remakes: number;
};

export type TicketChange = {
  added: ReceiptLine[];
  removed: { title: string; quantity: number }[];
  /** Other parts that differ. */
  parts: ("note" | "door" | "time" | "total")[];
};

const hashOf = (value: unknown): number =>
  [...JSON.stringify(value ?? "")].reduce(
    (hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 0x01000193),
    0x811c9dc5,
  );

const keyOf = ({ dish_id, options, note }: ReceiptLine) =>
  hashOf([dish_id, options.map((it) => [it.option_id, it.quantity]), note ?? ""]);

export const printedOf = (order: Order): Printed => ({
  lines: order.receipt.lines.map((line) => ({
    key: keyOf(line),
    title: [line.title, ...line.options.map(({ title }) => title)].join(" + "),
    quantity: line.quantity,
  })),
  note: hashOf(order.note),
  door: hashOf([order.address, order.phone]),
  time: JSON.stringify(order.when),
  // Only cash that the staff collect is on the ticket.
  total: order.payment_state === "cash_due" ? order.receipt.total.amount : 0,
  remakes: order.timeline.filter(({ what }) => what === "order.remake").length,
});

/**
 * Chooses what the next paper of an order is. `before` is its last ticket on this tablet, and `ids`
 * are those of all its tickets here. `undefined` if there is nothing new to print.
 */
export const nextPaper = (
  order: Order,
  { isAsked, before, ids }: { isAsked: boolean; before?: Printed; ids: string[] },
): { change?: TicketChange; mark?: "copy" | "replacement" } | undefined => {
  if (!before) {
    if (ids.length > 0)
      return { mark: ids.includes(order.ticket_id ?? "") ? "copy" : "replacement" };
    // Another tablet may have printed an order that is cooked already.
    return isAsked && !["placed", "accepted", "preparing"].includes(order.state)
      ? { mark: "copy" }
      : {};
  }
  if (printedOf(order).remakes > before.remakes) return {};
  const change = changeOf(before, order);
  if (isAsked) return { mark: change ? "replacement" : "copy" };
  return change && { change };
};

/** Returns what differs from the last ticket. `undefined` if nothing does. */
export const changeOf = (before: Printed, order: Order): TicketChange | undefined => {
  const now = printedOf(order);
  const count = (of: Printed, key: number) =>
    of.lines.reduce((sum, it) => sum + (it.key === key ? it.quantity : 0), 0);
  const more = (of: Printed, than: Printed) =>
    of.lines.map(({ key }, at) =>
      of.lines.findIndex((it) => it.key === key) === at ? count(of, key) - count(than, key) : 0,
    );
  const counted = <Line>(lines: Line[], quantities: number[]) =>
    lines
      .map((it, at) => ({ ...it, quantity: quantities[at] ?? 0 }))
      .filter((it) => it.quantity > 0);
  const added = counted(order.receipt.lines, more(now, before));
  const removed = counted(before.lines, more(before, now));
  const isCollected = order.fulfilment === "pickup" || Boolean(order.address);
  const parts = (["note", "door", "time", "total"] as const).filter(
    (part) => now[part] !== before[part] && (part !== "total" || isCollected),
  );
  return added.length + removed.length + parts.length > 0 ? { added, removed, parts } : undefined;
};
