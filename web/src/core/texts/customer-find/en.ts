/** Texts of the first page's dialogs and empty lists, which are in the second script. */

export const en = {
  like: "Favourite",
  where_and_when: "Address and time",
  way: "Delivery or pickup",
  when: "When?",
  soon: "As soon as possible",
  later: "Later",
  day: "Day",
  time: "Time",
  nobody_here: "No restaurant delivers to this address",
  nobody_here_hint: "Try another address or time, or choose pickup.",
  pick_up: "Switch to pickup",
  nobody_like_this: "No restaurants match your filters",
  only_stated: "Allergen filters leave out dishes whose allergens are not stated.",
  no_filters: "Reset",
  none_liked: "No favourites yet",
  none_liked_hint: "Tap the heart on a restaurant to save it here.",
} as const;
