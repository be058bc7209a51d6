/** Menu for editing, with hidden dishes and with all languages. */

import { isRefused } from "../../core/api/call-error.ts";
import { answer, call, type Done } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { Menu, MenuInput, Taxes } from "../../core/schema.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";
import { type Edit, keepTaxClasses, writtenOf } from "./edit.ts";

/** Header that requests the texts in all languages. */
const EVERY_LANGUAGE = { "Accept-Language": "*" };
/** Number of attempts to save a change if other users save the menu at the same time. */
const TRIES = 4;

const NOTHING = { version: 0, categories: [], dishes: [], option_groups: [] };

/** Loads the menu. A restaurant without one gets an empty menu. */
const read = async (known: { "If-None-Match"?: string }): Promise<Done<Menu>> => {
  const asked = {
    path: here(),
    query: { or_empty: true },
    headers: { ...known, ...EVERY_LANGUAGE },
  };
  try {
    return await answer("GET /v1/restaurant/{id}/menu", asked);
  } catch (error) {
    if (!isRefused(error, "restaurant_unknown")) throw error;
    const value = { ...NOTHING, restaurant_id: here().id };
    return { value, status: 200, replayed: false };
  }
};

export const menu = followed<Menu>(() => `menu/${here().id}`, read);

/** Tax classes of the city. */
export const taxes = followed<Taxes>(
  () => "taxes",
  () => answer("GET /v1/restaurant/{id}/taxes", { path: here() }),
);

/** Replaces the menu. A tax class that the city has deleted would block every change of it. */
const save = async (version: number, body: MenuInput) => {
  const asked = { path: here(), headers: { "If-Match": `"${version}"` } };
  try {
    await call("PUT /v1/restaurant/{id}/menu", { ...asked, body });
  } catch (error) {
    if (!Object.keys(explain(error).fields).some((at) => at.endsWith("/tax_class"))) throw error;
    const { classes } = await call("GET /v1/restaurant/{id}/taxes", { path: here() });
    const mended = keepTaxClasses(Object.keys(classes))(body);
    await call("PUT /v1/restaurant/{id}/menu", { ...asked, body: mended });
  }
};

/**
 * Applies a change to the current menu and saves it. Returns the error message if it was rejected.
 */
export const change = async (edit: Edit): Promise<string | undefined> => {
  for (let attempt = 1; ; attempt++) {
    const { value, error } = menu.content();
    if (!value) return explain(error).text;
    try {
      await save(value.version, edit(writtenOf(value)));
      await menu.refresh();
      return undefined;
    } catch (refused) {
      if (!isRefused(refused, "version_changed") || attempt === TRIES) {
        return explain(refused).text;
      }
      await menu.refresh();
    }
  }
};
