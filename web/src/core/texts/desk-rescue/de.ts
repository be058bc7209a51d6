import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Bei dieser Lieferung helfen",
  waiting:
    "Das Restaurant hat die Bestellung noch nicht angenommen. Danach können Kuriere gefragt werden.",
  hand_over: "Anderen Kurier schicken",
  hand_over_what:
    "Der erste Kurier wartet mit dem Essen, und seine Schicht endet. Der zweite erhält Lohn und Trinkgeld.",
  hand_over_done: "Ein Kurier für die Übergabe wird gesucht.",
  remake: "Neu zubereiten",
  remake_what:
    "Das Restaurant bekommt beide Essen bezahlt, der Kunde zahlt einmal. Den Rest trägt die Plattform.",
  remake_done: "Das Restaurant soll neu zubereiten.",
  call_kitchen: "Fragen Sie das Restaurant vorher, wenn es bald schließt.",
  cancel: "Kostenlos stornieren",
  cancel_what:
    "Der Kunde zahlt nichts. Die Plattform bezahlt das Restaurant, wenn es schon begonnen hat.",
  lost_what:
    "Der Kunde zahlt nichts, das Restaurant wird bezahlt. Für den Kurier zählt die Lieferung als verloren, ohne Lohn.",
  pay: "{amount} für die vergebliche Fahrt zahlen",
  place: "Treffpunkt",
  place_hint:
    "Die Markierung steht zuerst am letzten Standort des Kuriers. Tippen Sie für einen anderen Ort auf die Karte.",
  place_unknown:
    "Der Standort des Kuriers ist unbekannt. Tippen Sie den Treffpunkt auf der Karte an.",
  note: "Adresse oder Beschreibung",
  anybody: "Automatisch wählen",
  call: "Kurier anrufen",
  passed: "wurde schon gefragt",
  fit_has_food: "hat das Essen",
  fit_assigned: "hat angenommen",
  fit_asked: "wird gerade gefragt",
  fit_free: "frei",
  fit_busy: "hat eine andere Lieferung",
  fit_unreachable: "kein Signal",
  fit_too_far: "zu weit für das Fahrzeug",
  fit_too_large: "zu groß für das Fahrzeug",
  fit_no_room: "kann gerade nicht mehr annehmen",
  fit_off_shift: "nicht in der Schicht",
};
