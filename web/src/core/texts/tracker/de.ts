import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Tracker-App",
  about:
    "Diese App kann Ihren Standort nur senden, solange sie zu sehen ist. Eine kostenlose Tracker-App sendet weiter, wenn das Handy in der Tasche ist oder Sie navigieren.",
  off_shift: "Standorte, die außerhalb Ihrer Schicht ankommen, werden sofort verworfen.",
  install: "1. Tracker-App installieren",
  which: "Tracker-App",
  traccar_about: "Lässt sich auf Ihrer Schichtseite starten und stoppen.",
  owntracks_about: "Wird in der eigenen App gestartet und gestoppt.",
  connect: "2. Verbinden",
  key_about: "Der Tracker braucht einen Schlüssel. Damit lässt sich nur Ihr Standort melden.",
  replaces:
    "Für eine andere App oder ein anderes Handy erstellen Sie einen neuen Schlüssel. Der alte gilt dann nicht mehr.",
  make: "Schlüssel erstellen",
  make_new: "Neuen Schlüssel erstellen",
  set_up: "{app} einrichten",
  key_once:
    "Der Link enthält Ihren Schlüssel und wird nur jetzt gezeigt. Geben Sie ihn nicht weiter.",
  owntracks_links:
    "Erlauben Sie zuerst die externe Konfiguration in den Einstellungen von OwnTracks. Schalten Sie sie danach wieder aus.",
  by_hand: "Einstellungen von Hand eingeben",
  server: "Server-URL",
  identifier: "Gerätekennung",
  user: "Benutzername",
  password: "Passwort",
  traccar_settings:
    "Stellen Sie die höchste Genauigkeit, die Entfernung 0 und ein Intervall von 5 Sekunden ein. Schalten Sie die Stopp-Erkennung aus.",
  owntracks_settings: "Wählen Sie den Verbindungsmodus HTTP und ein Intervall von 10 Sekunden.",
  copy: "Kopieren",
  copied: "Kopiert",
  selected: "Der Text ist markiert. Kopieren Sie ihn selbst.",
  run: "3. In der Schicht laufen lassen",
  allow:
    "Erlauben Sie dem Tracker den Standort immer, und schalten Sie das Energiesparen für ihn aus.",
  owntracks_modes: "Wählen Sie in OwnTracks für die Schicht den Modus „Move“ und danach „Quiet“.",
  start: "Traccar starten",
  stop: "Traccar stoppen",
  start_about: "Es sendet Ihren Standort bei ausgeschaltetem Bildschirm.",
  stop_about: "Das schont den Akku bis zur nächsten Schicht.",
  invite: "Standort auch bei ausgeschaltetem Bildschirm senden",
  yours: "Ihr Tracker",
  active: "Schlüssel gültig",
  heard: "Letzte Meldung: {day}, {time}",
  not_heard: "Bisher keine Meldung. Starten Sie ihn und warten Sie einige Sekunden.",
  end: "Schlüssel löschen",
};
