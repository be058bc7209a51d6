import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  no_number: "Saisissez un nombre, par exemple {example}.",
  at_least: "Saisissez au moins {number}.",
  at_most: "Saisissez au plus {number}.",
};
