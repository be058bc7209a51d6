export const en = {
  consent_terms: "By continuing you accept our {link}.",
  consent_privacy: "Please read our {link}.",
  read_why: "Read why",
} as const;
