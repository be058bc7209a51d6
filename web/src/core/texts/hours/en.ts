export const en = {
  all_day: "Open all day",
} as const;
