export const en = {
  title: "Tax details",
  about:
    "Platforms in the EU report their sellers' earnings to the tax office each year, with these details.",
  enter: "Enter tax details",
  change: "Change tax details",
  name: "Full or legal name",
  address: "Address, with postcode and town",
  tax_number: "Tax number",
  country: "Country of the tax number, such as IE",
  birth_date: "Date of birth, for a person",
  register_number: "Register number, for a company",
  postcode: "Postcode of the restaurant, for invoices",
  wrong: "Fill this in, or correct it.",
  employed: "Employed, and so not in the yearly report",
  employed_from: "First day, if self-employed before",
  employed_until: "Last day, if it has ended",
  never_employed:
    "All their past pay will count in the yearly report. If the job has ended, enter its last day instead.",
  was_never: "Was never employed",
} as const;
