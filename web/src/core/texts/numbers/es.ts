import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  no_number: "Escribe un número, como {example}.",
  at_least: "Escribe {number} como mínimo.",
  at_most: "Escribe {number} como máximo.",
};
