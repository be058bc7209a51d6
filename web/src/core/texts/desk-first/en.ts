export const en = {
  title: "Choose your login",
  facts:
    "You will run {name}, with the currency {currency} and the time zone {zone}. These three cannot be changed later.",
  sample:
    "This is the sample city. For your own town, run fdnode serve with an empty folder and the option --name.",
  contact_hint: "Use your real one: codes and warnings go there.",
  password_hint: "At least 8 characters.",
  begin: "Start the set-up",
  taken: "A customer account already has this contact. Use another one.",
  incomplete: "This link is incomplete or outdated. Copy the whole link from the terminal.",
  used: "This link has been used",
  used_what:
    "Log in with the password that you chose. If you have forgotten it, run fdnode recover on the server.",
  open: "Open the desk",
} as const;
