/**
 * Prints tickets one after the other, each on a page of its own length. Browsers that were started
 * for this purpose (Chrome with `--kiosk-printing`) print without a dialog.
 */

import { computed, signal } from "@preact/signals";
import { pauseFor } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import type { Order } from "../../core/schema.ts";
import { printPaper } from "../../screens/print.ts";
import { nextPaper, type Printed, printedOf } from "./changes.ts";
import { Paper, TestPaper } from "./paper.tsx";

/** Maximum number of printed tickets whose names are stored, to avoid printing them twice. */
const KEPT = 500;
const ROLL_MM = 72;

/** Maximum number of orders whose last ticket is kept, to print only their changes. */
const KEPT_ORDERS = 100;

/** `isAsked` is true if staff have asked for the whole ticket. */
type Job = { order: Order; isAsked: boolean };

const waiting = signal<Job[]>([]);
const isStuck = signal(false);
let isPrinting = false;
/** Tickets that were queued since the page was loaded. The storage may forget printed ones. */
const queued = new Set<string>();

const printed = (): string[] => small.read<string[]>("printed") ?? [];

/** Orders whose tickets wait because the browser has not printed. */
export const unprinted = computed(() =>
  isStuck.value ? waiting.value.map(({ order }) => order) : [],
);

/** Prints the ticket of an order, after all tickets that are already waiting. */
export const printTicket = (order: Order, isAsked = true) => {
  const isSame = ({ order: one }: Job) =>
    one.order_id === order.order_id && one.ticket_id === order.ticket_id;
  if (order.ticket_id) queued.add(order.ticket_id);
  if (!waiting.peek().some(isSame)) waiting.value = [...waiting.peek(), { order, isAsked }];
  void printWaiting();
};

/**
 * Prints the tickets that this tablet has not printed yet. After a change of an order, only the
 * change is printed.
 */
export const printNew = (orders: Order[]) => {
  const known = [...printed(), ...queued];
  for (const order of orders) {
    if (order.ticket_id && !known.includes(order.ticket_id)) printTicket(order, false);
  }
};

const lastTickets = () => small.read<[string, Printed][]>("tickets") ?? [];

const paperOf = ({ order, isAsked }: Job) => {
  const before = lastTickets().find(([id]) => id === order.order_id)?.[1];
  const ids = printed().filter((id) => id.startsWith(order.order_id));
  const kind = nextPaper(order, { isAsked, before, ids });
  return kind && <Paper order={order} {...kind} />;
};

/** Prints the waiting tickets. It stops at one that the browser does not print. */
export const printWaiting = async () => {
  const [job] = waiting.peek();
  if (isPrinting || !job) return;
  const { order } = job;
  const onPrinted = () => {
    if (order.ticket_id) small.write("printed", [...printed(), order.ticket_id].slice(-KEPT));
    const others = lastTickets().filter(([id]) => id !== order.order_id);
    small.write("tickets", [...others, [order.order_id, printedOf(order)]].slice(-KEPT_ORDERS));
    waiting.value = waiting.peek().filter((one) => one !== job);
    isStuck.value = false;
    // The browser is still busy with this ticket while it reports it.
    setTimeout(printWaiting);
  };
  const paper = paperOf(job);
  if (!paper) return onPrinted();
  isPrinting = true;
  const isPrinted = await printPaper(paper, { roll_mm: ROLL_MM, onPrinted });
  isPrinting = false;
  if (!isPrinted) isStuck.value = waiting.peek().length > 0;
};

/** Gives up the waiting tickets. They do not count as printed. */
export const dropUnprinted = () => {
  waiting.value = [];
  isStuck.value = false;
};

/** Prints a ticket without an order. It takes its turn, or its report would count for a real one. */
export const printTestTicket = async (onPrinted: () => void) => {
  while (isPrinting) await pauseFor(100);
  isPrinting = true;
  await printPaper(<TestPaper />, { roll_mm: ROLL_MM, onPrinted });
  isPrinting = false;
  setTimeout(printWaiting);
};
