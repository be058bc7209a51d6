/** Texts about contacts, and about actions on behalf of a kitchen or a customer. */

export const en = {
  show_contact: "Show contact",
  recorded: "The audit log records that you saw this.",
  no_contact: "No phone number or e-mail is known.",
  for_order: "given for this order",
  confirmed: "confirmed",
  unconfirmed: "not confirmed",
  cancel_carried:
    "The food is on its way, so the order can be cancelled only if it is very late. Otherwise call the courier and ask them to report a problem. You then decide here what happens to the food.",
  start_cooking: "Start preparing",
  delay: "Report a delay",
  sold_out: "Report a missing dish",
  for_customer: "Answer for the customer",
  for_customer_what: "{dish} is missing. Answer only after you have talked to the customer.",
  take_instead: "Take instead: {dish}",
  new_allergens: "New allergens: {names}",
  leave_out: "Leave the dish out",
  gateway_silent: "The payment provider has not answered.",
  gateway_asked: "The payment provider was asked again.",
} as const;
