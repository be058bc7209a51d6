import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  no_number: "Geben Sie eine Zahl ein, etwa {example}.",
  at_least: "Geben Sie mindestens {number} ein.",
  at_most: "Geben Sie höchstens {number} ein.",
};
