import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  gaps: { one: "heure en manque de livreurs", other: "heures en manque de livreurs" },
};
