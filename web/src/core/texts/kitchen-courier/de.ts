import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  nobody: "Kein Kurier verfügbar. Das Essen muss vielleicht warten.",
  expected: "Kurier gegen {time} erwartet",
};
