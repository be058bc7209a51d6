import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  methods: "Wallets und lokale Zahlungsarten",
  methods_about:
    "Aktivieren Sie eine Zahlungsart zuerst bei Stripe und dann hier. Kunden sehen sie binnen einer Minute.",
  flow_card: "Funktioniert wie eine Karte",
  flow_hold: "Reserviert, bei Lieferung abgebucht",
  flow_at_once: "Sofort bezahlt; bei Ablehnung erstattet",
  trial: "Stripe ausprobieren",
  trial_about:
    "Mit Testschlüsseln spielt dies eine Zahlung und eine Auszahlung bei Stripe durch. Ihre Bücher bleiben gleich. Live-Schlüssel werden abgelehnt.",
  start: "Probe starten",
  hold: "Reservierung",
  capture: "Abbuchung",
  refund: "Erstattung",
  webhook: "Webhook",
  account: "Verbundenes Konto",
  transfer: "Überweisung",
  passed: "Bestanden",
  failed: "Fehlgeschlagen",
  skipped: "Nicht versucht",
  waits: "Wartet auf Sie",
  fill_in: "Stripes Testdaten ausfüllen, dann erneut starten",
  funds:
    "Bei Stripe sind {available} verfügbar und {pending} ausstehend. Die Überweisungen brauchen {needed}.",
  covered: "Stattdessen bis {date} auszahlen",
  execution: "Die Bank zahlt am",
  date_passed:
    "Der Tag in der Datei, {date}, ist vorbei. Hat Ihre Bank die Datei noch nicht, laden Sie sie mit einem neuen Tag erneut.",
  names:
    "SEPA-Dateien kennen keine Umlaute. Ihre Bank fragt daher vielleicht, ob „Muller“ „Müller“ meint. Bestätigen Sie das, und prüfen Sie jede andere Abweichung.",
  exports: "Buchhaltung",
  month: "Die Bücher eines Zeitraums",
  month_about: "Eine ZIP-Datei mit Journal, Auszahlungen und allen Belegen als PDF und XML.",
  get_month: "Bücher herunterladen",
  get_tables: "Nur die Tabellen",
  sellers: "Jahresmeldung der Anbieter (DAC7)",
  tax_number: "Steuernummer Ihrer Firma, für die XML-Datei",
  sellers_lack:
    "Anbieter ohne vollständige Steuerdaten ({count}): {names}. Tragen Sie diese auf deren Seiten unter Personen ein.",
  without_them: "{year} ohne sie herunterladen",
  sellers_about:
    "Fällig am 31. Januar. Die XML-Datei folgt dem Format der OECD. In der Tabelle zeigt die Spalte details_missing, wer noch Steuerdaten eingeben muss.",
};
