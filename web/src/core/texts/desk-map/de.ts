import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  how: "Laden Sie den OpenStreetMap-Auszug Ihrer Region als .osm.pbf herunter, höchstens {most} MB, und wählen Sie ihn hier aus. Eine kleine Region geht schneller.",
  choose_extract: "Auszug wählen",
  in_use: "Die Karte ist fertig",
  counts: "Straßen: {streets}. Adressen: {addresses}. Wege: {km} km.",
  counts_miles: "Straßen: {streets}. Adressen: {addresses}. Wege: {km} mi.",
  in_file:
    "Die Datei des Servers setzt {keys}. Das hat Vorrang vor dem Hochgeladenen, bis es dort entfernt wird.",
  receiving: "Der Auszug wird gesendet. Lassen Sie diesen Tab offen.",
  resume: "Der Auszug ist noch unvollständig. Wählen Sie dieselbe Datei, um fortzufahren.",
  reading: "Im Auszug werden Grenzen gesucht.",
  making: "Karte und Wege entstehen. Sie können diese Seite verlassen.",
  silent:
    "Server {node} hat den Auszug und antwortet nicht. Warten Sie, oder brechen Sie ab und laden Sie neu hoch.",
  cancel: "Hochladen abbrechen",
  boundary: "Grenze der Stadt",
  boundary_hint: "Restaurants und gespeicherte Adressen müssen darin liegen.",
  keep: "Bisherige behalten",
  circle: "Ein Kreis um das Zentrum",
  draw: "Selbst zeichnen",
  file: "Aus einer GeoJSON-Datei",
  choose_file: "Datei wählen",
  draw_how: "Ziehen Sie die Ecken. Ein Klick auf die Karte fügt eine hinzu.",
  radius: "Radius in km",
  radius_miles: "Radius in Meilen",
  radius_range: "Geben Sie 0,5 bis 50 ein.",
  radius_range_miles: "Geben Sie 0,5 bis 31 ein.",
  centre: "Zentrum der Stadt",
  make: "Karte erstellen",
  leave_outside: "Außerhalb lassen",
  why_huge: "Die Datei ist zu groß. Laden Sie den Auszug einer kleineren Region herunter.",
  why_no_extract:
    "Das ist kein OpenStreetMap-Auszug. Wählen Sie eine Datei mit der Endung .osm.pbf.",
  why_damaged: "Der Auszug ist unvollständig oder beschädigt. Laden Sie ihn erneut herunter.",
  why_other_place:
    "Der Auszug hat keine Straße nahe dem Zentrum. Wählen Sie den Ihrer Region. Eine Stadt am falschen Ort muss mit --name und --centre neu gegründet werden.",
  why_no_roads: "Hier gibt es keine Wege für Kuriere. Wählen Sie eine weitere Grenze.",
  why_memory:
    "Der Server hat zu wenig Arbeitsspeicher für diese Karte. Wählen Sie eine engere Grenze oder einen kleineren Auszug.",
  why_too_large: "Die Karte würde zu groß. Wählen Sie eine engere Grenze.",
  why_disk_full:
    "Die Festplatte des Servers ist zu voll. Schaffen Sie Platz oder wählen Sie einen kleineren Auszug.",
  why_busy: "Ein anderer Auszug ist in Arbeit. Warten Sie oder brechen Sie ihn ab.",
  why_ended: "Dieses Hochladen ist beendet. Wählen Sie den Auszug erneut.",
  why_out_of_turn: "Jemand anderes hat dieses Hochladen fortgesetzt.",
  why_interrupted:
    "Der Server wurde neu gestartet, bevor die Karte fertig war. Wählen Sie den Auszug erneut.",
  why_abandoned: "Einen Tag lang hat niemand weitergemacht. Wählen Sie den Auszug erneut.",
  why_failed:
    "Der Server konnte die Karte nicht erstellen. Sehen Sie in sein Protokoll und versuchen Sie es erneut.",
  why_no_boundary:
    "Das ist keine brauchbare Grenze. Sie braucht Polygone mit höchstens 20.000 Ecken.",
  why_centre_outside: "Das Zentrum liegt außerhalb. Wählen Sie eine Grenze, die es einschließt.",
  why_too_wide: "Die Grenze reicht weiter als 100 km vom Zentrum. Wählen Sie eine engere.",
  why_too_wide_miles: "Die Grenze reicht weiter als 62 mi vom Zentrum. Wählen Sie eine engere.",
  why_restaurants_outside:
    "Diese Restaurants liegen außerhalb und könnten ihr Profil nicht mehr speichern. Erweitern Sie die Grenze.",
};
