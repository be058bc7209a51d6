export const en = {
  methods: "Wallets and local methods",
  methods_about:
    "Activate a method in Stripe's dashboard first, and then here. Customers see it within a minute.",
  flow_card: "Works like a card",
  flow_hold: "Reserved, and taken at delivery",
  flow_at_once: "Paid at once; a rejected order is refunded",
  trial: "Try Stripe",
  trial_about:
    "With test keys, this plays a payment and a payout at Stripe. Your books do not change. Live keys are refused.",
  start: "Start the trial",
  hold: "Hold",
  capture: "Capture",
  refund: "Refund",
  webhook: "Webhook",
  account: "Connected account",
  transfer: "Transfer",
  passed: "Passed",
  failed: "Failed",
  skipped: "Not tried",
  waits: "Waits for you",
  fill_in: "Fill in Stripe's test data, then start again",
  funds:
    "At Stripe, {available} is available and {pending} is pending. The transfers need {needed}.",
  covered: "Pay through {date} instead",
  execution: "The bank pays on",
  date_passed:
    "The day in the file, {date}, has passed. If your bank does not have the file yet, download it again with a new day.",
  names:
    "SEPA files have no accents, so your bank may ask whether “Muller” means “Müller”. Confirm such a close match, and check any other.",
  exports: "Accountant",
  month: "The books of a period",
  month_about: "One ZIP file with the journal, the payouts, and every paper as PDF and XML.",
  get_month: "Download the books",
  get_tables: "Only the tables",
  sellers: "Yearly report on sellers (DAC7)",
  tax_number: "Your company's tax number, for the XML file",
  sellers_lack:
    "Sellers without complete tax details ({count}): {names}. Enter them on their pages under People.",
  without_them: "Download {year} without them",
  sellers_about:
    "Due on 31 January. The XML file follows the OECD's format. In the table, the column details_missing shows who must still enter tax details.",
} as const;
