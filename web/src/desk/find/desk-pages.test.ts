import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseLanguage } from "../../core/language.ts";
import { allPages, findPages } from "./desk-pages.ts";

/**
 * Words of operators, each with the pages on which they can do what they wanted. Model-labelled,
 * and written without knowing the search's own words. `-` means that no page does it.
 */
const ASKED = {
  en: `refund: orders queue_complaints; opening hours: list_restaurants; delivery fee: part_fees;
    payouts: finance_payouts; VAT: part_taxes; drivers: list_couriers;
    add restaurant: list_restaurants; delivery area: part_zones; commission: part_settings;
    promo code: part_coupons; cash: finance_cash; invoices: finance_papers;
    minimum order: list_restaurants; pause orders: now; menu: list_restaurants;
    sold out: list_restaurants; tips: finance_reports finance_payouts; shifts: hours;
    complaints: queue_complaints; reset password: -; staff: list_roles; backup: step_backup;
    server status: part_nodes; card payments: step_payments; sales report: finance_reports;
    accountant: finance_exports; bank account: finance_payouts; late orders: orders now; map: now;
    block customer: list_bans; reviews: queue_reviews; logo: step_company; holiday: part_holidays;
    text messages: step_messages; delete account: -; terms: step_legal; courier pay: part_settings;
    members: -; update: part_nodes; who changed: part_audit`,
  de: `Abrechnung: finance_payouts finance_papers; Liefergebiet: part_zones;
    Öffnungszeiten: list_restaurants; Fahrer: list_couriers; Storno: orders;
    Mehrwertsteuer: part_taxes; Gutschein: part_coupons; Kassensturz: finance_cash;
    DATEV: finance_exports; Impressum: step_legal; Mindestbestellwert: list_restaurants;
    Speisekarte: list_restaurants; Dienstplan: hours; Lieferkosten: part_fees;
    Datenschutz: -; Umsatz: finance_reports; Zahlungsarten: part_paying part_selling;
    Störung: now part_nodes; Mitarbeiter anlegen: list_roles; Datensicherung: step_backup`,
};

for (const language of ["en", "de"] as const) {
  test(`nine in ten usual words lead to their page in ${language}`, () => {
    chooseLanguage(language);
    const rows = ASKED[language].split(/;\s+/).map((row) => row.split(": "));
    const missed = rows.filter(([word = "", right = ""]) =>
      findPages(word)
        .slice(0, 3)
        .every(({ key }) => !right.split(" ").includes(key)),
    );
    assert.ok(missed.length <= rows.length / 10, missed.join("; "));
  });
}

test("title of each page finds it in each language, and names find none", () => {
  for (const language of ["en", "de", "es", "fr", "pt"] as const) {
    chooseLanguage(language);
    for (const { key, title } of allPages()) {
      assert.ok(!key.endsWith(`_${title}`), `${key} has no title`);
      assert.ok(
        findPages(title).some((it) => it.key === key),
        `${language}: ${title}`,
      );
    }
    for (const name of ["Ana Vogel", "Marta", "Casa Marisol", "611222333", "ana@example.org"])
      assert.deepEqual(findPages(name), [], `${language}: ${name}`);
  }
});
