export const en = {
  papers: "Documents",
  kind: "Kind of document",
  all_kinds: "All documents",
  receipt: "Receipt",
  credit_note: "Credit note",
  commission_invoice: "Commission invoice",
  statement: "Statement",
  download: "Download {name}",
  get_receipt: "Receipt as PDF",
  corrects: "corrects {number}",
  no_invoice: "no tax invoice",
  details_missing:
    "Some of these are no tax invoices, because the legal name, address or VAT ID of the company or the restaurant was missing. Enter them for future documents.",
  nothing: "No documents found",
  nothing_more:
    "Each order, refund and payout gets one by itself. Commission invoices follow after the end of a month.",
  deliveries: "Deliveries",
  pay_by: "{amount} payable by {day}",
} as const;
