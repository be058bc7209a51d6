/** Texts about the sizes of orders and the limits of vehicles. */

export const en = {
  portions: { one: "{count} portion", other: "{count} portions" },
  large_order: "Large order: {count} portions",
  portion: "A portion is one main dish or five cans.",
  load: {
    one: "One order at a time, with up to {portions}.",
    other: "Up to {count} orders at once, with {portions} in all.",
  },
  range: "Up to {kitchen} to the restaurant, and {door} from there to the customer.",
  size: "Size of the order: {portions}",
  too_large: "The order is too large.",
  too_far: "The way is too long.",
  no_room: "No room beside the other orders.",
} as const;
