export const en = {
  other_courier: "Another courier",
  take_over: "Take over the food from this courier",
  arrived: "I am at the meeting place",
  news_hand_over:
    "Another courier will fetch {number} from you. Please wait with the food. Your shift was ended.",
  news_handed_over: "{number} was handed over. Thank you.",
  news_not_needed: "The food of {number} is no longer needed. Do not deliver it.",
} as const;
