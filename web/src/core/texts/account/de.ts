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
  contacts: "Anmeldung und Nachrichten",
  unconfirmed: "Nicht bestätigt",
  confirm_contact: "Kontakt bestätigen",
  change_contact: "Neue Telefonnummer oder E-Mail",
  replaces: "Das ersetzt {contact} und meldet Sie auf anderen Geräten ab.",
  contact_taken:
    "Ein anderes Konto hat diesen Kontakt. Melden Sie sich dort per Code an, und löschen Sie es oder ändern Sie den Kontakt.",
  remove: "Entfernen",
  remove_hint:
    "Sie können sich damit nicht mehr anmelden und werden auf anderen Geräten abgemeldet.",
  factor_off:
    "Mit einem zweiten Faktor öffnet ein gestohlenes Passwort oder ein Code Ihr Konto nicht. Der erste meldet Sie auf allen anderen Geräten ab, auch am Tablet einer Küche.",
  factor_on: "Jede Anmeldung fragt nach einem davon.",
  passkey: "Passkey",
  authenticator: "Authenticator-App",
  add_passkey: "Passkey hinzufügen",
  add_authenticator: "Authenticator-App hinzufügen",
  last_used: "Zuletzt benutzt: {day}",
  device_name: "Name des Geräts",
  scan: "Scannen Sie dies mit Ihrer Authenticator-App, oder geben Sie dort den Schlüssel darunter ein.",
  app_code: "Code aus der App",
  setup_expired: "Das hat zu lange gedauert. Schließen Sie den Dialog und beginnen Sie neu.",
  recovery_codes: "Ihre Notfallcodes",
  codes_hint:
    "Jeder Code lässt Sie einmal herein, wenn Sie Ihr Gerät verlieren. Bewahren Sie sie getrennt davon auf. Sie werden nicht wieder angezeigt.",
  codes_saved: "Ich habe sie gesichert",
  codes_left: "Unbenutzte Notfallcodes: {left}",
  new_codes: "Neue Notfallcodes erzeugen",
  new_codes_hint: "Ihre bisherigen Notfallcodes werden ungültig.",
  no_passkeys:
    "Passkeys brauchen einen aktuellen Browser und eine Adresse mit HTTPS oder localhost.",
  read_code: "Code in einem neuen Tab lesen",
};
