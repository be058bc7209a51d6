import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  waiting: "Warten auf Antwort",
  all: "Alle Entscheidungen",
  none: "Hier ist nichts",
  overdue: "Überfällig",
  proposal: "Das ist nur ein Vorschlag. Ohne Ihre Bestätigung verfällt er.",
  made: "Bestätigen",
  dismissed: "Verwerfen",
  upheld: "Beibehalten",
  reversed: "Aufheben",
  hide: "Inhalt ausblenden",
  made_what: "Das gilt sofort. Die Person erfährt es und kann eine Prüfung verlangen.",
  dismissed_what: "Nichts wird einbehalten oder ausgeblendet, und nichts zählt für die Qualität.",
  upheld_what: "Die Entscheidung bleibt. Sie können sie später noch aufheben.",
  reversed_what:
    "Die Einschränkung endet, oder die Bewerbung wird angenommen. Vergütung und Punkte gehen auf Kosten der Plattform zurück. Das ist endgültig.",
  to_reporter: "Antwort an die meldende Person (freiwillig)",
  also: "Auch diese aufheben",
  end_quarantine: "Quarantäne beenden",
  end_what: "Der Kurier bekommt wieder Angebote.",
  notice:
    "Restaurants erfahren es sofort. Lassen Sie ihnen vor einer höheren Provision mindestens 15 Tage, wenn sie nicht zugestimmt haben. Leer heißt sofort.",
  first_day: "Erster Tag",
  city_rate: "die der Stadt",
  agreed_one: "Das erhöht die Provision ohne Vorlauf. Das Restaurant hat zugestimmt.",
  agreed: "Das erhöht die Provision ohne Vorlauf. Alle Restaurants haben zugestimmt.",
};
