import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  change_name: "Namen ändern",
  save: "Speichern",
  export: "Ihre Daten herunterladen",
  export_hint: "Alles, was über Sie gespeichert ist, in einer Datei.",
  download: "Herunterladen",
  change_password: "Passwort ändern",
  old_password: "Aktuelles Passwort",
  old_wrong: "Dieses Passwort ist falsch. Versuchen Sie es erneut.",
  programs: "Programme mit Ihrem Zugang",
  programs_hint:
    "Sie funktionieren auch nach einem neuen Passwort. Entfernen Sie unbekannte unter Anbindungen.",
};
