export const en = {
  ahead:
    "The city's time is ahead: {now} instead of {clock}. Opening hours and new receipts follow it. Deletions and invoices wait.",
  jumped: "The city's time has jumped from {since} to {now}. Deletions and invoices wait.",
  set_back: "Set the time back",
  set_back_what:
    "Continue only if it is now {clock}. Otherwise correct the server's clock first. All orders and receipts stay, with their dates.",
  confirm: "Confirm the time",
  confirm_what:
    "Continue only if it is now {clock}. Otherwise correct the server's clock first. Old data will be deleted, and invoices issued.",
  orders: "These open orders have times in the future. Finish or cancel them by hand:",
} as const;
