import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  no_number: "Gib eine Zahl ein, etwa {example}.",
  at_least: "Gib mindestens {number} ein.",
  at_most: "Gib höchstens {number} ein.",
};
