/** Texts of the account settings, for all apps. */

export const en = {
  change_name: "Edit your name",
  save: "Save",
  change_password: "Change password",
  old_password: "Current password",
  old_wrong: "This password is wrong. Try again.",
} as const;
