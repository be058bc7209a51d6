/** Texts about deliveries that wait for a courier, and those that a courier has lost. */

export const en = {
  title: "Deliveries you can take",
  take: "Take it",
  take_back: "Take it again",
  gone: "This delivery no longer waits. Another courier may have been faster.",
  silent:
    "Your phone sent no location for several minutes. During a delivery, keep this app on the screen or run a tracker app.",
  no_progress:
    "For a long time you came no nearer, or did not pick up the food. This lowers your quality score.",
  kitchen_late:
    "The restaurant is late, so you are free for other food. Your quality score stays the same.",
  removed: "Support is giving this delivery to another courier.",
  shift_ended: "Your shift ended before you picked up the food.",
  end_shift: "Give back and end my shift",
  end_shift_detail:
    "Ending your shift gives back all food that you have not picked up. You still deliver what is in your bag.",
} as const;
