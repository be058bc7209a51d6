/** Texts for applicants, in the kitchen and courier apps. */

export const en = {
  rejected: "Your application was not approved",
  mend: "Change what is needed, then apply again.",
  again: "Apply again",
  unconfirmed: "Please confirm that {contact} is yours.",
  confirm: "Confirm with a code",
  code_next: "Next, you sign up and give your name.",
} as const;
