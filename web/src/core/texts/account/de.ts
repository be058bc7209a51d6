import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  change_name: "Namen ändern",
  save: "Speichern",
  change_password: "Passwort ändern",
  old_password: "Aktuelles Passwort",
  old_wrong: "Dieses Passwort ist falsch. Versuchen Sie es erneut.",
};
