import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  no_number: "Escriba un número, como {example}.",
  at_least: "Escriba {number} como mínimo.",
  at_most: "Escriba {number} como máximo.",
};
