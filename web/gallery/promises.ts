/** Finds sentences that offer or promise what a city without SMS, mail, push and cards lacks. */

import type { Page } from "playwright-core";
import type { City } from "../src/core/schema.ts";
import { cityPart } from "../tests/stand-in/city.ts";
import type { Part } from "../tests/stand-in/server.ts";

export const lackingCity = (): Part => ({
  "GET /v1/city": (asked) => ({
    ...(cityPart()["GET /v1/city"]?.(asked) as City),
    payment: { gateway: "none" },
    lacks: ["sms", "voice", "email"],
  }),
  "GET /v1/login/channels": () => ({ sms: false, email: false, test_mode: false }),
});

const NAMES_ONE =
  /\b(SMS|text messages?|e-?mails?|mails?|notifications?|push|cards?|(is|are) called|we call|get a message)\b/i;

/** Each entry matches `PAGE: TEXT`. */
const ALLOWED = [
  // Pages on which an operator sets a service up.
  /^(Opening (checklist|messages)|Services messages|Keys restored|Finances paying):/,
  // Components that the gallery gives a state in which the city has the service.
  /^(Push|Device tried):/,
  /^Customer order declined: .* Try another card\.$/,
  /^Desk complaints and fraud: Ban the card$/,
  /^Desk sheet offer: Stamp card$/,
  // Sentences that name the lack, and the titles above them.
  /: This city (cannot send notifications yet|takes no cards)\./,
  /^Customer me (logged in|messages): Notifications$/,
  /^Customer me no cards: (Cards|No cards yet)$/,
  // A contact is also the name of a login, and the last two promise nothing.
  /: (Mobile number or e-mail|Use another number or e-mail|E-mail, phone or name)$/,
  /: without VAT, before card fees$/,
  /: If you never used a code before, this removes/,
];

/** Returns such sentences of the open page, also those in folded rows. */
export const falsePromises = async (page: Page, name: string): Promise<string[]> => {
  const texts = await page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const all = [...document.querySelectorAll("input")].map((it) => it.placeholder);
    while (walker.nextNode()) {
      if (
        !walker.currentNode.parentElement?.closest(
          "[hidden], .gallery > h1, .gallery > section > p:first-child",
        )
      )
        all.push(walker.currentNode.textContent ?? "");
    }
    return all;
  });
  return [...new Set(texts)]
    .filter((text) => NAMES_ONE.test(text) && !ALLOWED.some((it) => it.test(`${name}: ${text}`)))
    .map((text) => `a city without it reads: ${text}`);
};
