import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  lists_title: "Listen und Suche",
  lists:
    "Geöffnete Restaurants stehen vorn, die nächsten zuerst, wenn Sie nicht anders sortieren. Niemand kann einen besseren Platz kaufen, und die Provision spielt keine Rolle.",
  search:
    "In der Suche hat ein Wort das Gewicht {name} im Namen, {cuisine} in der Küche und {description} in der Beschreibung. Ein Treffer in {half} Entfernung zählt halb so viel. Die Bewertung bestimmt {rating} des Werts.",
  recommended:
    "Empfohlene Gerichte ergeben sich aus den Bestellungen in der Stadt und, wenn Sie angemeldet sind, aus Ihren eigenen.",
  reviews_title: "Bewertungen",
  reviews:
    "Nur wer bestellt hat, kann binnen {rate_days} Tagen bewerten. Niemand liest eine Bewertung vorab, aber Texte mit Kontaktdaten erscheinen nicht. Jeder kann eine melden, und ein Mensch entscheidet. Ausgeblendete Bewertungen und die gesperrter Konten zählen nicht.",
  quality_title: "Qualitätspunkte",
  quality:
    "Ein Restaurant verliert von 1.000 Punkten etwas für abgelehnte, späte, falsche und schlechte Bestellungen der letzten {score_days} Tage. Unter {warning} wird es automatisch verwarnt, unter {limit} bekommt es weniger Bestellungen, unter {pause} wird es pausiert.",
  dispatch: "Angebote, Vergütung und Überwachung",
  offers_title: "Angebote",
  planned:
    "Ein Programm plant alle Lieferungen so, dass die Kunden zusammen am kürzesten warten. Es nutzt Standort, Fahrzeug, andere Lieferungen, Ihre Schicht und die Zeit, zu der das Essen fertig ist. Wer oft ablehnt, wird früher gefragt.",
  soonest:
    "Ein Programm bietet jede Lieferung dem Kurier an, der sie nach Standort und Fahrzeug am frühesten bringen kann.",
  offers:
    "Sterne und Punkte spielen dabei keine Rolle. Sie haben {seconds} Sekunden für die Antwort, und Ablehnen kostet keine Punkte.",
  vehicle: "höchstens {orders} zugleich, {near} zum Restaurant und {far} zur Tür",
  pay_title: "Vergütung",
  pay: "Eine Lieferung bringt {base} und {per_km} je Kilometer, eine Leerfahrt {callout}. Für eine späte oder verlorene Bestellung wird nur etwas einbehalten, wenn ein Mensch es bestätigt. Eine von Ihnen verursachte Erstattung kostet höchstens {loss} der Vergütung dieser Lieferung.",
  pay_miles:
    "Eine Lieferung bringt {base} und {per_km} je Meile, eine Leerfahrt {callout}. Für eine späte oder verlorene Bestellung wird nur etwas einbehalten, wenn ein Mensch es bestätigt. Eine von Ihnen verursachte Erstattung kostet höchstens {loss} der Vergütung dieser Lieferung.",
  position_title: "Ihr Standort",
  position:
    "Wir nutzen Ihren Standort nur während der Schicht oder einer Lieferung. Dann sieht ihn unsere Zentrale, Kunde und Restaurant während ihrer Bestellung. Der Weg einer Lieferung bleibt {trail_days} Tage gespeichert. Ein Programm sucht nach Zeichen gefälschter Standorte.",
  arrivals: "Ihr Standort meldet auch Ihre Ankunft am Restaurant und an der Tür.",
  quarantine: "Wirken Standorte gefälscht, entscheidet ein Mensch, ob Ihre Angebote aussetzen.",
  score:
    "Von 1.000 Punkten verlieren Sie etwas für wenige Sterne und für verlorene, späte und zurückgegebene Lieferungen der letzten {score_days} Tage. Kommen Sie nicht zum Restaurant, vergibt ein Programm die Lieferung neu, und sie gilt als zurückgegeben. Unter {warning} werden Sie automatisch verwarnt. Nur ein Mensch kann Sie einschränken, pausieren oder sperren.",
  review:
    "Zu jeder Entscheidung gibt es eine Nachricht. Auf Wunsch prüft ein Mensch sie binnen {answer_days} Tagen.",
  choices: "Ihre letzten Vergleiche",
  no_choices: "Sie waren zuletzt bei keiner Bestellung unter den nächsten Kurieren.",
  chosen: "Sie wurden gewählt, mit {door} bis zur Tür.",
  dearer:
    "Sie hätten {door} bis zur Tür gebraucht. Die Kunden hätten zusammen {more} länger gewartet.",
  no_place: "Sie passte nicht zu Fahrzeug, Schicht oder Ihren anderen Lieferungen.",
  declined: "Sie hatten sie abgelehnt, verpasst oder zurückgegeben.",
  unfit: "Sie waren außer Dienst, pausiert oder ohne aktuellen Standort.",
  pay_waits:
    "Vergütung, für die kein Geld eingegangen ist, kann vor der Auszahlung auf eine Prüfung warten.",
  short_pay: "Sie verdienen {base} je Lieferung und {per_km} je Kilometer.",
  short_pay_miles: "Sie verdienen {base} je Lieferung und {per_km} je Meile.",
  short_system:
    "Software macht die Angebote, verfolgt Ihren Standort bei der Arbeit und führt eine Qualitätswertung. Entscheidungen können Sie von einem Menschen prüfen lassen.",
  read_all: "Alle Regeln lesen",
};
