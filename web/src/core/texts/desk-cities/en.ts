export const en = {
  this_city: "This city",
  needs: "Needs attention: {count}",
  asking: "Loading…",
  silent: "No answer. Check its nodes.",
  home_silent: "Cannot check your login: your home city does not answer.",
  no_role: "You have no role here. Ask an operator of this city.",
  log_in_there: "Open this city to confirm your account there.",
  home: "Home city",
  ban_everywhere: "Ban in all cities",
  ban_everywhere_hint:
    "You must also be an operator in the person’s home city. A ban there always holds everywhere.",
  ban_at_home: "This person signed up here, so the ban holds in all cities.",
  unban_everywhere:
    "The ban comes from the home city, {city}, and ends in all cities. You must be an operator there too.",
  region: "Region",
  standby: "Standby",
  standby_hint: "Keeps a copy for a takeover. It has no vote and gets no requests.",
  round_trip: "Round trip",
  ban_here: "They can no longer use this city. Other cities stay open to them.",
  reset_factor: "Reset second factor",
  reset_factor_what:
    "A password or code alone then opens this account. First make sure who is asking, for example by calling back.",
  set_aside:
    "Nobody can log in to this account. Its contact received a code, which was used without the password.",
  returned: "This account was returned. Until somebody logs in, you can still correct its contact.",
  correct_contact: "Correct the contact",
  return_account: "Return the account",
  return_account_what:
    "Whoever has this contact then gets the account with its orders, and logs in by code. First make sure who is asking, for example by the address and the last order.",
  return_contact: "Their phone number or e-mail",
} as const;
