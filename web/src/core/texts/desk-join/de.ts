import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  new_restaurant: "Neues Restaurant",
  new_hint:
    "Es braucht keine Freigabe. Der Inhaber wird danach eingeladen und ergänzt Öffnungszeiten und Speisekarte.",
  create: "Restaurant anlegen",
  edit_profile: "Profil bearbeiten",
  reject: "Ablehnen",
  reject_title: "{name} ablehnen",
  reject_hint: "Die Person liest diesen Grund und kann sich erneut bewerben.",
  rejected: "Abgelehnt",
  erased: "Konto gelöscht",
  confirmed: "Kontakt bestätigt",
  unconfirmed: "Kontakt nicht bestätigt",
  review: "Profil, Zeiten und Speisekarte ansehen",
  hours: "Öffnungszeiten",
  missing: "Fehlt",
  invented: "Beispieldaten",
};
