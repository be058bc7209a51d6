import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  channels_fail: { one: "canal de messages en panne", other: "canaux de messages en panne" },
  gaps: { one: "heure en manque de livreurs", other: "heures en manque de livreurs" },
};
