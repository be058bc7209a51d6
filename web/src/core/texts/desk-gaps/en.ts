export const en = {
  channels_fail: { one: "message channel fails", other: "message channels fail" },
  gaps: { one: "coming hour lacks couriers", other: "coming hours lack couriers" },
} as const;
