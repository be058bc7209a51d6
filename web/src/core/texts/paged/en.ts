export const en = {
  show_more: "Show more",
} as const;
