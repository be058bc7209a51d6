/** Texts about the company, for all apps. */

export const en = {
  terms: "Terms and conditions",
  privacy: "Privacy notice",
  imprint: "Imprint",
  support: "Our support",
  seller: "Ordered through",
  vat_id: "VAT ID",
  decisions: "Decisions and reports",
  ranking: "Ranking and reviews",
} as const;
