import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  all_closed: "Diese Restaurants haben geschlossen",
  all_closed_hint: "Das erste öffnet {day} um {time}. Wählen Sie eines, um vorzubestellen.",
  no_restaurants: "Hier gibt es noch keine Restaurants",
  come_back: "Schauen Sie bald wieder vorbei.",
  register: "Ihr Restaurant anmelden",
  address_first: "Geben Sie Ihre Adresse ein, um Restaurants zu sehen",
  no_pickup_here: "Kein Restaurant ist in der Nähe. Versuchen Sie eine andere Adresse.",
  no_position: "Adresse ohne Standort verwenden",
  no_position_hint:
    "Ihr Standort hilft dem Kurier, Sie zu finden. Ohne ihn gelten Zeiten und Gebühren der Stadtmitte.",
  no_position_note: "Bitte nach der Adresse fahren, nicht nach dem Punkt auf der Karte.",
  allergens_kept: "Zu Ihrem Allergenfilter hinzugefügt: {allergens}",
  fee_unknown: "Adresse eingeben und Liefergebühr sehen",
  free_from: "kostenlos ab {amount}",
  info: "Infos",
  sample_hint:
    "Gerichte, Preise und Allergene sind erfunden und stammen nicht von diesem Restaurant.",
  sample_blocked: "Hier können Sie noch nicht bestellen.",
  hours_guessed: "Diese Zeiten sind geschätzt. Das Restaurant hat sie nicht bestätigt.",
  run_by: "Anbieter",
  vat_id: "USt-IdNr.: {id}",
  offer_until: "bis {date}",
  offer_use: "Einlösen",
  offer_kept: "Gewählt",
  share: "Teilen",
  link_copied: "Link kopiert",
  link_not_copied: "Kopieren Sie den Link aus der Adresszeile Ihres Browsers.",
};
