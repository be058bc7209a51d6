import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  like: "Favorit",
  where_and_when: "Adresse und Zeit",
  way: "Lieferung oder Abholung",
  when: "Wann?",
  soon: "So bald wie möglich",
  later: "Später",
  day: "Tag",
  time: "Uhrzeit",
  nobody_here: "Kein Restaurant liefert an diese Adresse",
  nobody_here_hint: "Versuchen Sie eine andere Adresse oder Zeit, oder wählen Sie Abholung.",
  pick_up: "Zu Abholung wechseln",
  nobody_like_this: "Keine Restaurants passen zu Ihren Filtern",
  only_stated: "Allergenfilter lassen Gerichte ohne Angaben zu Allergenen weg.",
  no_filters: "Zurücksetzen",
  none_liked: "Noch keine Favoriten",
  none_liked_hint: "Tippen Sie bei einem Restaurant auf das Herz, um es hier zu speichern.",
};
