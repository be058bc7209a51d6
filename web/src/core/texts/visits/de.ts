import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  home_silent:
    "Die Stadt, in der Sie sich registriert haben, antwortet nicht. Versuchen Sie es später noch einmal. Wenn Sie Ihr bestätigtes Konto hier schon benutzt haben, können Sie sich mit einem Code anmelden.",
  link_title: "Ist das Ihr Konto?",
  link_why:
    "In {city} gibt es schon ein Konto für {contact}. Bestätigen Sie einmal, dass es Ihres ist. Es behält seine Bestellungen, und eine Anmeldung öffnet dann beide.",
  link_password: "Passwort in {city}",
  link_wrong: "Das ist nicht das Passwort des Kontos in {city}.",
  link: "Konten verknüpfen",
  link_not: "Ohne Verknüpfung anmelden",
  orders_silent: "{city} antwortet nicht. Ihre Bestellungen dort können fehlen oder veraltet sein.",
  orders_need_login: "{city} zeigt Ihre Bestellungen, wenn Sie sich dort anmelden.",
  export_missing:
    "Die Datei ist unvollständig. Nicht enthalten: {cities}. Laden Sie sie später noch einmal herunter.",
  erasure_pending:
    "Noch nicht bestätigt: {cities}. Die Daten dort werden automatisch gelöscht, sobald die Stadt antwortet und offene Bestellungen beendet sind.",
  in_all_cities: "Das gilt für alle Städte.",
  login_fresh: "Melden Sie sich zu Ihrer Sicherheit erneut an. Ihre Eingaben bleiben erhalten.",
  second_factor: "Zweiter Faktor",
  use_passkey: "Passkey verwenden",
  passkey_failed: "Das Gerät hat keinen Passkey geliefert. Versuchen Sie es erneut oder anders.",
  factor_code: "Code Ihrer Authenticator-App oder Notfallcode",
  recovery_code: "Notfallcode",
  factor_lost: "Wenn Sie alles verloren haben, kann der Betreiber den zweiten Faktor zurücksetzen.",
  factor_locked:
    "Zu viele falsche Codes. Nehmen Sie einen Passkey oder Notfallcode, oder warten Sie.",
  own_contact: "Melden Sie sich mit dem bisherigen Kontakt Ihres Kontos an: {contact}",
  passkey_elsewhere: "Ihr Passkey gilt nur unter der Adresse, unter der Sie ihn angelegt haben.",
};
