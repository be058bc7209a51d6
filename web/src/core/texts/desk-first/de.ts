import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Wählen Sie Ihre Anmeldung",
  facts:
    "Sie betreiben {name} mit der Währung {currency} und der Zeitzone {zone}. Diese drei Angaben lassen sich später nicht ändern.",
  sample:
    "Dies ist die Beispielstadt. Starten Sie für Ihre eigene Stadt fdnode serve mit einem leeren Ordner und der Option --name.",
  contact_hint: "Nehmen Sie Ihre echte: Codes und Warnungen gehen dorthin.",
  password_hint: "Mindestens 8 Zeichen.",
  begin: "Einrichtung beginnen",
  taken: "Ein Kundenkonto hat diesen Kontakt schon. Nehmen Sie einen anderen.",
  incomplete:
    "Dieser Link ist unvollständig oder veraltet. Kopieren Sie den ganzen Link aus dem Terminal.",
  used: "Dieser Link wurde schon benutzt",
  used_what:
    "Melden Sie sich mit dem gewählten Passwort an. Falls Sie es vergessen haben, führen Sie auf dem Server fdnode recover aus.",
  open: "Weiter zur App",
};
