import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  ahead:
    "Die Zeit der Stadt geht vor: {now} statt {clock}. Öffnungszeiten und neue Belege folgen ihr. Löschungen und Rechnungen warten.",
  jumped:
    "Die Zeit der Stadt ist von {since} auf {now} gesprungen. Löschungen und Rechnungen warten.",
  set_back: "Zeit zurückstellen",
  set_back_what:
    "Nur fortfahren, wenn jetzt {clock} ist. Sonst zuerst die Uhr des Servers stellen. Alle Bestellungen und Belege bleiben mit ihrem Datum erhalten.",
  confirm: "Zeit bestätigen",
  confirm_what:
    "Nur fortfahren, wenn jetzt {clock} ist. Sonst zuerst die Uhr des Servers stellen. Alte Daten werden gelöscht und Rechnungen ausgestellt.",
  orders:
    "Diese offenen Bestellungen haben Zeiten in der Zukunft. Bitte von Hand abschließen oder stornieren:",
};
