export const en = {
  no_number: "Enter a number, such as {example}.",
  at_least: "Enter at least {number}.",
  at_most: "Enter at most {number}.",
} as const;
