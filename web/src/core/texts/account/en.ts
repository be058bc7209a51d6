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
} as const;
