/**
 * Prints tickets one after the other, each on a page of its own length. Browsers that were started
 * for this purpose (Chrome with `--kiosk-printing`) print without a dialog.
 */

import { computed, signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";
import type { Order } from "../../core/schema.ts";
import { printPaper } from "../../screens/print.ts";
import { Paper } from "./paper.tsx";

/** Maximum number of printed tickets whose names are stored, to avoid printing them twice. */
const KEPT = 500;
const ROLL_MM = 72;

const waiting = signal<Order[]>([]);
const isStuck = signal(false);
let isPrinting = false;
/** Tickets that were queued since the page was loaded. The storage may forget printed ones. */
const queued = new Set<string>();

const printed = (): string[] => small.read<string[]>("printed") ?? [];

/** Orders whose tickets wait because the browser has not printed. */
export const unprinted = computed(() => (isStuck.value ? waiting.value : []));

/** Prints the ticket of an order, after all tickets that are already waiting. */
export const printTicket = (order: Order) => {
  const isSame = (one: Order) =>
    one.order_id === order.order_id && one.ticket_id === order.ticket_id;
  if (order.ticket_id) queued.add(order.ticket_id);
  if (!waiting.peek().some(isSame)) waiting.value = [...waiting.peek(), order];
  void printWaiting();
};

/**
 * Prints the tickets that this tablet has not printed yet. After a replacement of a dish, an order
 * gets a new ticket.
 */
export const printNew = (orders: Order[]) => {
  const known = [...printed(), ...queued];
  for (const order of orders) {
    if (order.ticket_id && !known.includes(order.ticket_id)) printTicket(order);
  }
};

/** Prints the waiting tickets. It stops at one that the browser does not print. */
export const printWaiting = async () => {
  const [order] = waiting.peek();
  if (isPrinting || !order) return;
  const onPrinted = () => {
    if (order.ticket_id) small.write("printed", [...printed(), order.ticket_id].slice(-KEPT));
    waiting.value = waiting.peek().filter((one) => one !== order);
    isStuck.value = false;
    // The browser is still busy with this ticket while it reports it.
    setTimeout(printWaiting);
  };
  isPrinting = true;
  const isPrinted = await printPaper(<Paper order={order} />, { roll_mm: ROLL_MM, onPrinted });
  isPrinting = false;
  if (!isPrinted) isStuck.value = waiting.peek().length > 0;
};

/** Gives up the waiting tickets. They do not count as printed. */
export const dropUnprinted = () => {
  waiting.value = [];
  isStuck.value = false;
};
