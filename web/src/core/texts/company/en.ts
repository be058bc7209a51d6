/** Texts about the company, for all apps. */

export const en = {
  terms: "Terms and conditions",
  privacy: "Privacy notice",
  imprint: "Imprint",
  consent_terms: "By continuing you accept our {link}.",
  consent_privacy: "Please read our {link}.",
  support: "Our support",
  seller: "Ordered through",
  vat_id: "VAT ID",
} as const;
