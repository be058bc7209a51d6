import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  no_number: "Escreva um número, como {example}.",
  at_least: "Escreva no mínimo {number}.",
  at_most: "Escreva no máximo {number}.",
};
