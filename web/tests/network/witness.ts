/** Asks the city over a good network, and compares what the screens say with what it knows. */

import assert from "node:assert/strict";
import type { BrowserContext } from "playwright-core";
import type { Order, TimelineWhat, UnsentMessages } from "../../src/core/schema.ts";
import type { City } from "../city/devices.ts";

/** Texts of the screens, and the step of the order that each of them claims. */
const CLAIMS: [text: string, step: TimelineWhat][] = [
  ["Waiting for the restaurant", "order.placed"],
  ["^Preparing:", "order.accepted"],
  ["^Ready:|Your food is ready", "order.ready"],
  ["is at the restaurant", "delivery.at_store"],
  ["is on the way", "delivery.picked_up"],
  ["is at your door", "delivery.at_door"],
  ["is delivered|Enjoy your meal", "delivery.delivered"],
];

/** Runs in the page. Reports each new text about an order, and the end of a login. */
const watchTexts = () => {
  const seen = new Set<string>();
  const tell = (number: string | undefined, text: string) => {
    if (number === undefined || seen.size === seen.add(number + text).size) return;
    (window as unknown as { says: (...said: string[]) => void }).says(number, text);
  };
  // biome-ignore lint/performance/useDomNodeTextContent: only what people see is a claim.
  const textOf = (part: string) => document.querySelector<HTMLElement>(part)?.innerText ?? "";
  const look = () => {
    const all = textOf("body");
    for (const [text, number] of all.matchAll(/(\w+) is delivered/g)) tell(number, text);
    for (const [text] of all.matchAll(/been logged out|Log in to send/g)) tell("", text);
    // The page of an ended order has no number, but its address has the id.
    const id = location.pathname.match(/ord_\w+/)?.[0];
    for (const [text] of all.matchAll(/Enjoy your meal/g)) tell(id, text);
    const status = textOf('[aria-label="Order status"]');
    tell(status.match(/Order ([0-9A-Z]{3,})/)?.[1], status);
    for (const ticket of document.querySelectorAll('section article[aria-label^="Order "]')) {
      tell(ticket.ariaLabel?.slice(6), `${ticket.closest("section[aria-label]")?.ariaLabel}:`);
    }
  };
  new MutationObserver(look).observe(document, {
    childList: true,
    characterData: true,
    subtree: true,
  });
};

export const openWitness = async ({ nodes, operator }: City) => {
  const headers = { "Content-Type": "application/json", Authorization: "" };
  const ask = async <T>(path: string, body?: string, node = nodes[1]): Promise<T> => {
    const answer = await fetch(node + path, { method: body ? "POST" : "GET", headers, body });
    assert.ok(answer.ok, `${path}: ${answer.status}`);
    return answer.json();
  };
  const { access_token } = await ask<Record<string, string>>("/v1/login", JSON.stringify(operator));
  headers.Authorization = `Bearer ${access_token}`;
  const orders = async () => (await ask<{ data: Order[] }>("/v1/admin/orders")).data;
  const order = async (number: string) => {
    const listed = (await orders()).find((one) => [one.number, one.order_id].includes(number));
    return listed && ask<Order>(`/v1/order/${listed.order_id}`);
  };
  const steps = async (number: string) =>
    (await order(number))?.timeline.map(({ what }) => what) ?? [];
  /** Codes that were sent to a contact, the newest first. */
  const codes = async (contact: string) => {
    const { messages } = await ask<UnsentMessages>("/v1/admin/notices/unsent");
    const own = messages.filter(({ hint }) => hint.endsWith(contact.slice(-2)));
    return own.flatMap(({ text }) => /^\d{6}/.exec(text) ?? []);
  };

  const checks: Promise<unknown>[] = [];
  const confirmed = new Set<TimelineWhat>();
  const untruths: string[] = [];
  const check = async (number: string, text: string) => {
    if (!number) return untruths.push(text);
    const [, step] = CLAIMS.find(([claim]) => new RegExp(claim).test(text)) ?? [];
    if (!step) return;
    return (await steps(number)).includes(step)
      ? confirmed.add(step)
      : untruths.push(`"${text}" about ${number}, before ${step}`);
  };
  const watch = async (device: BrowserContext) => {
    await device.exposeFunction("says", (number: string, text: string) => {
      checks.push(check(number, text).catch((error) => untruths.push(String(error))));
    });
    await device.addInitScript(watchTexts);
  };
  const verdict = () => Promise.all(checks).then(() => ({ confirmed, untruths }));
  return { orders, order, steps, codes, watch, verdict };
};
