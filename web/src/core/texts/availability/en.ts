/** Texts for customers while couriers are busy, missing or silent. */

export const en = {
  nobody: "No courier is available right now.",
  nobody_then: "No courier is available at the chosen time.",
  busy: "Our couriers are busy, so delivery takes longer.",
  too_large: "This order is too large for the available couriers.",
  too_far: "This delivery is too far for the available couriers.",
  split: "You can split it into smaller orders.",
  may_wait: "You can still order, but you may wait long. If no courier is found, you pay nothing.",
  updates: "This page updates as soon as we can deliver.",
  deliver_at: "Deliver later: {day}, {time}",
  arrives: "Arrival: {window}",
  other_ways: "Show other options",
  ready: "Your food is ready.",
  waits_for_courier: "We are looking for a courier.",
  waits_for_signal: "We have no signal from your courier.",
  uncertain: "rough estimate",
  free_from: "If this has not changed by {time}, you can cancel free of charge.",
  cancel_free: "Cancel free of charge",
} as const;
