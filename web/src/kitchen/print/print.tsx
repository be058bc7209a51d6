/**
 * Prints tickets with the browser. Each ticket is a page of its own length. Browsers that were
 * started for this purpose (Chrome with `--kiosk-printing`) print without a dialog.
 */

import { render } from "preact";
import { small } from "../../core/device/device.ts";
import type { Order } from "../../core/schema.ts";
import { Paper } from "./paper.tsx";

/** Maximum number of printed tickets whose names are stored, to avoid printing them twice. */
const KEPT = 500;
/** Time after which printing counts as finished, because some browsers do not report it. */
const PATIENCE_MS = 60_000;
const MM_PER_PX = 25.4 / 96;
const WIDTH_MM = 72;

const waiting: Order[] = [];
let isPrinting = false;

const printed = (): string[] => small.read<string[]>("printed") ?? [];

/** Prints the ticket of an order, after all tickets that are already waiting. */
export const printTicket = (order: Order) => {
  waiting.push(order);
  void printAll();
};

/**
 * Prints the tickets that this tablet has not printed yet. After a replacement of a dish, an order
 * gets a new ticket.
 */
export const printNew = (orders: Order[]) => {
  const known = [...printed(), ...waiting.map(({ ticket_id: id }) => id)];
  for (const order of orders) {
    if (order.ticket_id && !known.includes(order.ticket_id)) printTicket(order);
  }
};

const printAll = async () => {
  if (isPrinting) return;
  isPrinting = true;
  for (let [next] = waiting; next; [next] = waiting) {
    await printOne(next);
    if (next.ticket_id) small.write("printed", [...printed(), next.ticket_id].slice(-KEPT));
    waiting.shift();
  }
  isPrinting = false;
};

const printOne = async (order: Order): Promise<void> => {
  const host = document.createElement("div");
  host.className = "paper";
  document.body.append(host);
  render(<Paper order={order} />, host);
  const height = Math.ceil(host.offsetHeight * MM_PER_PX) + 1;
  const page = new CSSStyleSheet();
  page.replaceSync(`@page { size: ${WIDTH_MM}mm ${height}mm; margin: 0 }`);
  const before = document.adoptedStyleSheets;
  document.adoptedStyleSheets = [...before, page];
  const stop = new AbortController();
  const done = new Promise((resolve) => {
    window.addEventListener("afterprint", resolve, { signal: stop.signal });
    setTimeout(resolve, PATIENCE_MS);
  });
  window.print();
  await done;
  stop.abort();
  document.adoptedStyleSheets = before;
  render(null, host);
  host.remove();
};
export const printTestTicket = async () => window.print();
