import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  other_courier: "Anderer Kurier",
  take_over: "Essen von diesem Kurier übernehmen",
  arrived: "Ich bin am Treffpunkt",
  news_hand_over:
    "Ein anderer Kurier holt {number} bei Ihnen ab. Bitte warten Sie mit dem Essen. Ihre Schicht wurde beendet.",
  news_handed_over: "{number} wurde übergeben. Danke.",
  news_not_needed: "Das Essen von {number} wird nicht mehr gebraucht. Liefern Sie es nicht aus.",
};
