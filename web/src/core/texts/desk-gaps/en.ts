export const en = {
  gaps: { one: "coming hour lacks couriers", other: "coming hours lack couriers" },
} as const;
