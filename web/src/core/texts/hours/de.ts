import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  all_day: "Durchgehend geöffnet",
};
