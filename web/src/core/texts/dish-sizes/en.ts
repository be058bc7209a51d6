/** Texts about the room that a dish takes on the way. */

export const en = {
  size: "Size for couriers",
  auto: "Automatic",
  tiny: "Like a sauce",
  small: "Like a can",
  half: "Like a side dish",
  regular: "Like a main dish",
  large: "Like 2 main dishes",
  tray: "Like 8 main dishes",
} as const;
