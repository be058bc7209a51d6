/** Texts for the user's own pages: orders, addresses, cards, logins and personal data. */

export const en = {
  // The customer's name and contact.
  nobody: "You are not logged in",
  nobody_hint:
    "You can look at restaurants without an account. With one, you can order and save addresses.",
  log_in: "Log in",
  log_out: "Log out",
  save: "Save",
  saved: "Saved",
  delete: "Delete",
  change: "Edit",
  // Orders.
  orders_of_whom: "Log in to see your orders",
  orders_hint: "Your orders and receipts appear here.",
  no_orders: "No orders yet",
  find_something: "Find a restaurant",
  under_way: "Current orders",
  earlier: "Past orders",
  older_orders: "Older orders",
  order_again: "Order again",
  order_again_at: "Order again at {name}",
  // Addresses.
  addresses: "Addresses",
  add_address: "Add an address",
  change_address: "Edit the address",
  no_addresses: "No addresses yet",
  no_addresses_hint: "Save your home or work address to order faster.",
  address_name: "Name of the address",
  address_names: "For example “Home” or “Work”",
  number_and_floor: "House number and floor",
  floor: "Floor, flat or company",
  door_note: "Note for the courier",
  // Cards.
  cards: "Cards",
  no_cards: "No cards yet",
  no_cards_hint: "You can save a card when you pay with it.",
  used_first: "Default",
  use_first: "Set as default",
  card_hint:
    "We store only the brand and the last digits. The payment service keeps the full number.",
  // Messages.
  messages: "Notifications",
  about_orders: "Order updates",
  about_orders_hint: "When your order is accepted, on the way or changed.",
  by_push: "On this device",
  by_sms: "Text message",
  by_email: "E-mail",
  about_offers: "Offers and discounts",
  about_offers_hint: "By e-mail, only if you turn this on.",
  quiet_hours: "Quiet hours",
  quiet_hint: "During this time you get only urgent messages.",
  from: "From",
  to: "To",
  // Logins.
  logins: "Logged-in devices",
  some_device: "Unknown device",
  this_device: "This device",
  seen: "Last used {ago}",
  log_out_everywhere: "Log out on all devices",
  password: "Password",
  // Personal data.
  my_data: "My data",
  leave: "Delete my account",
  leave_hint: "Deletes your account and personal data for good.",
  leave_what:
    "Your name, contacts, addresses, cards, messages, reviews and complaints will be deleted. This cannot be undone.",
  leave_loses:
    "You give up unused vouchers, undecided complaints, and refunds of cash orders that you have not received yet.",
  leave_books:
    "For tax law, orders stay without your name and address, usually for ten years. Invoices keep the name on them.",
  leave_stars: "Your stars still count for restaurants, without your name.",
  leave_debts:
    "Against abuse, a new account with your contact takes over debts and used coupons for a year.",
  leave_copies:
    "Encrypted copies on servers and in backups expire later, usually within five weeks.",
  leave_courier:
    "You still get your pay as a courier. Your bank account stays up to 26 months after that, and your name and tax details for ten years.",
  leave_now: "Delete permanently",
  password_wrong: "This password is wrong. Try again.",
  code_sent: "Six-digit code sent to {contact}",
  left: "Your account is deleted",
  time_missing: "Enter a time.",
  same_time: "Choose two different times.",
  liked_dishes: "Favourite dishes",
  liked_dishes_hint: "Open a dish on a menu and add it to your favourites.",
  like_dish: "Mark as favourite",
  unlike_dish: "Remove from favourites",
  dish_gone: "No longer on the menu",
  leave_code: "To confirm, we send a code to {contact}.",
} as const;
