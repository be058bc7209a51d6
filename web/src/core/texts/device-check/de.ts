import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Dieses Gerät prüfen",
  about: "Testen Sie jeden Punkt. Das dauert wenige Minuten.",
  try: "Testen",
  yes: "Ja",
  no: "Nein",
  untried: "Nicht getestet",
  open: "Noch offen",
  works: "Funktioniert",
  partly: "Nur teilweise",
  fails: "Funktioniert nicht",
  late: "Das Gerät hat nicht rechtzeitig geantwortet. Falls es etwas fragt, antworten Sie und testen Sie erneut.",
  needs_https: "Dafür muss die Adresse mit https:// beginnen. Fragen Sie den Betreiber danach.",
  report: "Ergebnis für den Betreiber",
  copy: "Ergebnis kopieren",
  copied: "Kopiert",
  not_copied: "Markieren und kopieren Sie den Text.",
  sound: "Ton",
  sound_question: "Haben Sie das Signal gehört, laut genug für die Arbeit?",
  sound_apple:
    "Beenden Sie Anrufe, schalten Sie Stummmodus und Kopfhörer aus und stellen Sie lauter, während das Signal spielt.",
  sound_android:
    "Erhöhen Sie die Medienlautstärke und schalten Sie „Nicht stören“ und Kopfhörer aus.",
  sound_desktop: "Prüfen Sie Lautsprecher und Lautstärke, und ob dieser Tab stumm ist.",
  push: "Mitteilungen",
  push_question: "Die Stadt hat eine Testnachricht gesendet. Ist sie erschienen?",
  push_seen: "Eine echte Nachricht der Stadt ist angekommen.",
  local_question: "Dieses Gerät hat selbst eine Testnachricht erzeugt. Ist sie erschienen?",
  local_seen:
    "Das Gerät zeigt eigene Nachrichten, aber die Stadt kann noch keine senden. Sagen Sie es dem Betreiber.",
  push_apple:
    "Erlauben Sie sie für diese App unter Einstellungen › Mitteilungen. Schalten Sie jeden Fokus aus.",
  push_android:
    "Erlauben Sie sie in den Website-Einstellungen des Browsers und unter Einstellungen › Apps. Schalten Sie „Nicht stören“ und den Energiesparmodus aus.",
  push_desktop:
    "Erlauben Sie sie über das Symbol neben der Adresse und für diesen Browser in den Einstellungen des Computers.",
  location: "Standort",
  location_found: "Auf {metres} m genau, nach {seconds} s.",
  location_found_miles: "Auf {metres} ft genau, nach {seconds} s.",
  location_tracker: "Bei ausgeschaltetem Bildschirm sendet nur eine Tracker-App Positionen.",
  location_outside: "Testen Sie dann im Freien erneut.",
  location_apple:
    "Erlauben Sie unter Einstellungen › Datenschutz & Sicherheit › Ortungsdienste die Safari-Websites, mit „Genauer Standort“.",
  location_android:
    "Schalten Sie den Standort ein. Erlauben Sie ihn in den Website-Einstellungen, und dem Browser den genauen Standort unter Einstellungen › Apps.",
  location_desktop:
    "Erlauben Sie den Standort über das Symbol neben der Adresse oder nutzen Sie ein Handy.",
  screen: "Bildschirm bleibt an",
  screen_question:
    "Lassen Sie das Gerät länger unberührt, als es sonst zum Abdunkeln braucht. Blieb der Bildschirm an?",
  screen_held: "Der Energiesparmodus kann ihn trotzdem ausschalten. Halten Sie das Gerät geladen.",
  screen_apple:
    "Schalten Sie den Stromsparmodus aus und nutzen Sie mindestens iOS 18.4. Oder stellen Sie Einstellungen › Anzeige & Helligkeit › Automatische Sperre auf „Nie“.",
  screen_android:
    "Schalten Sie den Energiesparmodus aus oder wählen Sie unter Einstellungen › Display die längste Zeit bis zum Ausschalten.",
  screen_desktop: "Schalten Sie den Ruhezustand in den Energieeinstellungen aus.",
  storage: "Speicher",
  storage_kept:
    "Ein Text und eine Datei wurden gespeichert und gelesen. Der Browser hat zugesagt, sie zu behalten.",
  storage_loose:
    "Speichern funktioniert, aber der Browser darf die Daten löschen, und damit Ihre Anmeldung.",
  storage_install: "Wählen Sie „App installieren“ im Menü des Browsers.",
  storage_room: "Halten Sie auf dem Gerät etwas Platz frei.",
  storage_broken:
    "Nutzen Sie kein privates Fenster, erlauben Sie dieser Website das Speichern und schaffen Sie Platz. Öffnen Sie die App dann neu.",
  print: "Drucken",
  print_question: "Kam der Testbon heraus, vollständig und auf einer Seite?",
  print_dialog: "Falls ein Dialog erschien, muss dort jemand jeden Bon bestätigen.",
  print_unreported:
    "Der Browser hat den Druck nicht gemeldet. Echte Bons würden daher mit einer Warnung warten. Aktualisieren Sie den Browser oder nutzen Sie einen anderen.",
  print_apple:
    "Der Drucker braucht AirPrint und dasselbe WLAN wie dieses Gerät. Wählen Sie ihn im Druckdialog.",
  print_android:
    "Installieren Sie den Druckdienst des Herstellers und wählen Sie den Drucker im Druckdialog.",
  print_desktop:
    "Machen Sie den Bondrucker zum Standarddrucker, mit 80-mm-Papier und ohne Kopf- und Fußzeilen.",
  test_ticket: "Testbon. Das ist keine Bestellung.",
};
