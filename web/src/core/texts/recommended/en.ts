/** Texts of recommended dishes. */

export const en = {
  for_you: "For you",
  popular_near: "Popular near you",
  popular_here: "Popular here",
  from_menu: "A taste of the menu",
  goes_well: "Goes well with this",
  anything_else: "Anything else?",
  to_basket: "Put {dish} in the basket",
  popular: "Popular",
  order_again: "Order again",
} as const;
