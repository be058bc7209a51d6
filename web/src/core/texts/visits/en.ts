export const en = {
  home_silent:
    "The city where you signed up does not answer. Try again later. If you have used your confirmed account here before, you can log in with a code.",
  link_title: "Is this your account?",
  link_why:
    "{city} already has an account for {contact}. Confirm once that it is yours. It keeps its orders, and one login then opens both.",
  link_password: "Password in {city}",
  link_wrong: "This is not the password of the account in {city}.",
  link: "Link accounts",
  link_not: "Log in without linking",
  orders_silent: "{city} does not answer. Your orders there may be missing or out of date.",
  orders_need_login: "{city} shows your orders after you log in there.",
  export_missing: "The file is incomplete. Missing: {cities}. Download it again later.",
  erasure_pending:
    "Not confirmed yet: {cities}. The data there is deleted automatically, once the city answers and its open orders have ended.",
  in_all_cities: "This applies to all cities.",
  login_fresh: "For your safety, log in again. What you have entered is kept.",
  second_factor: "Second factor",
  use_passkey: "Use a passkey",
  passkey_failed: "The device gave no passkey. Try again, or choose another way.",
  factor_code: "Code of your authenticator app, or recovery code",
  recovery_code: "Recovery code",
  factor_lost: "If you have lost everything, an operator can reset your second factor.",
  factor_locked: "Too many wrong codes. Use a passkey or a recovery code, or try later.",
  own_contact: "Log in with the contact that your account has now: {contact}",
  passkey_elsewhere: "Your passkey works only at the address where you added it.",
} as const;
