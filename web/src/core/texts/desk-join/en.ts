/** Texts of the desk for applications and new restaurants. */

export const en = {
  new_restaurant: "New restaurant",
  new_hint: "It needs no approval. Its owner, invited next, adds hours and menu.",
  create: "Create the restaurant",
  edit_profile: "Edit the profile",
  reject: "Reject",
  reject_title: "Reject {name}",
  reject_hint: "The applicant reads this reason and can apply again.",
  rejected: "Rejected",
  erased: "Account deleted",
  confirmed: "Contact confirmed",
  unconfirmed: "Contact not confirmed",
  review: "See profile, hours and menu",
  hours: "Opening hours",
  missing: "Missing",
  invented: "Sample data",
} as const;
