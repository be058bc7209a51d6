import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  channels_fail: { one: "Nachrichtenkanal gestört", other: "Nachrichtenkanäle gestört" },
  gaps: { one: "Stunde mit zu wenigen Kurieren", other: "Stunden mit zu wenigen Kurieren" },
};
