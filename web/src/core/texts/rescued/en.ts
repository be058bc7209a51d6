export const en = {
  changes_courier: "Your courier cannot go on. We are sending another one for your food.",
  new_meal: "Something went wrong on the way. You get a fresh meal at no extra cost.",
  cook_again: "Please cook again: the first meal did not arrive. You are paid for both.",
} as const;
