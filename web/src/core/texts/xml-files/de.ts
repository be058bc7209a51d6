import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  company: "Tragen Sie Firma und Anschrift unter Stadt › Einrichtung ein.",
  country: "Das Land der Stadt ist unbekannt. Wer die Server betreibt, muss city.country setzen.",
  tax_number: "Geben Sie zuerst die Steuernummer Ihrer Firma ein.",
  no_seller:
    "Noch hat kein Verkäufer vollständige Steuerangaben, die Datei wäre leer. Ergänzen Sie sie zuerst.",
  company_address:
    "In der Anschrift der Plattform fehlen Postleitzahl und Ort. Die Betreiber ergänzen sie unter Stadt › Einrichtung.",
  company_number:
    "Die USt-IdNr. der Plattform ist ungültig. Die Betreiber berichtigen sie unter Stadt › Einrichtung.",
  support:
    "Die Rechnung braucht Telefon und E-Mail des Supports. Die Betreiber der Plattform tragen beides unter Stadt › Einrichtung ein.",
  restaurant_postcode:
    "Die Postleitzahl des Restaurants fehlt. Der Inhaber trägt sie bei den Auszahlungen unter „Steuerdaten“ ein.",
  restaurant_number:
    "Das Profil des Restaurants braucht eine gültige USt-IdNr. Ohne sie trägt der Inhaber unter „Steuerdaten“ eine E-Mail (Deutschland) oder die SIREN als Registernummer (Frankreich) ein.",
  buyer_address:
    "Die Rechnungsanschrift braucht Straße, Postleitzahl und Ort. Wählen Sie in der Bestellung „Namen auf dem Beleg ändern“.",
  buyer_number:
    "Die USt-IdNr. des Käufers ist ungültig. Wählen Sie in der Bestellung „Namen auf dem Beleg ändern“, und berichtigen Sie sie oder lassen Sie sie leer.",
  rate: "Frankreich lässt den Steuersatz oder die Währung dieser Rechnung nicht zu. Nutzen Sie das PDF, und sagen Sie dem Support Bescheid.",
};
