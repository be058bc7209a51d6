/** Texts of the account settings, for all apps. */

export const en = {
  change_name: "Edit your name",
  save: "Save",
  export: "Download your data",
  export_hint: "Everything that is stored about you, in one file.",
  download: "Download",
  change_password: "Change password",
  old_password: "Current password",
  old_wrong: "This password is wrong. Try again.",
  programs: "Programs with your access",
  programs_hint:
    "They keep working after a new password. Remove any that you do not know, under Integrations.",
  contacts: "Login and messages",
  unconfirmed: "Not confirmed",
  confirm_contact: "Confirm contact",
  change_contact: "New phone number or e-mail",
  replaces: "This replaces {contact}, and logs you out on other devices.",
  contact_taken:
    "Another account has this contact. Log in to it with a code, and delete it or change its contact.",
  remove: "Remove",
  remove_hint: "You can no longer log in with it, and are logged out on other devices.",
  factor_off:
    "With a second factor, a stolen password or code does not open your account. Adding the first one logs you out on all other devices, also on a kitchen's tablet.",
  factor_on: "Every login asks for one of these.",
  passkey: "Passkey",
  authenticator: "Authenticator app",
  add_passkey: "Add a passkey",
  add_authenticator: "Add an authenticator app",
  last_used: "Last used: {day}",
  device_name: "Name of the device",
  scan: "Scan this with your authenticator app, or enter the key below it there.",
  app_code: "Code that the app shows",
  setup_expired: "This took too long. Close the dialog and begin again.",
  recovery_codes: "Your recovery codes",
  codes_hint:
    "Each code lets you in once if you lose your device. Keep them apart from it. They are not shown again.",
  codes_saved: "I have saved them",
  codes_left: "Unused recovery codes: {left}",
  new_codes: "Make new recovery codes",
  new_codes_hint: "Your present recovery codes stop working.",
} as const;
