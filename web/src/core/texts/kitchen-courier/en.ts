/** Texts for kitchens about the courier of an order. */

export const en = {
  nobody: "No courier is available. The food may have to wait.",
  expected: "Courier expected at about {time}",
} as const;
