export const en = {
  lists_title: "Lists and search",
  lists:
    "Open restaurants come first, and the nearest first, unless you choose another order. Nobody can pay for a better place, and the commission plays no part.",
  search:
    "In a search, a word has the weight {name} in a name, {cuisine} in a cuisine and {description} in a description. A result {half} away scores half as much. The rating decides {rating} of the score.",
  recommended:
    "Recommended dishes follow from orders in the city, and from your own if you are logged in.",
  reviews_title: "Reviews",
  reviews:
    "Only the customer of an order can rate it, within {rate_days} days. Nobody reads a review before it appears, but a text with contact details is not shown. Anybody can report one, and a person decides. Hidden reviews and those of banned accounts do not count.",
  quality_title: "Quality score",
  quality:
    "A restaurant loses some of 1,000 points for refused, late, wrong and poor orders of the last {score_days} days. It is automatically warned below {warning}, gets fewer orders below {limit}, and is paused below {pause}.",
  dispatch: "Offers, pay and monitoring",
  offers_title: "Offers",
  planned:
    "A program plans all deliveries so that customers together wait least. It uses your position, vehicle, other deliveries and shift, and the time when the food is ready. If you often decline, it asks you earlier.",
  soonest:
    "A program offers each delivery to the courier who can bring it soonest, by position and vehicle.",
  offers:
    "Your stars and your score play no part. You have {seconds} seconds to answer, and declining costs no points.",
  vehicle: "at most {orders} at once, {near} to the restaurant and {far} to the door",
  pay_title: "Pay",
  pay: "A delivery pays {base}, and {per_km} for each kilometre. A wasted trip pays {callout}. Pay for a late or lost order is withheld only if a person confirms it. A refund that is your fault takes at most {loss} of that delivery's pay.",
  pay_miles:
    "A delivery pays {base}, and {per_km} for each mile. A wasted trip pays {callout}. Pay for a late or lost order is withheld only if a person confirms it. A refund that is your fault takes at most {loss} of that delivery's pay.",
  position_title: "Your position",
  position:
    "We use your position only while you are on shift or have a delivery. Our operators see it then, and the customer and the restaurant during their order. The way of a delivery is kept for {trail_days} days. A program looks for signs of faked positions.",
  arrivals: "Your position also reports your arrival at the restaurant and at the door.",
  quarantine: "If positions seem faked, a person decides whether your offers stop.",
  score:
    "You lose some of 1,000 points for low stars, and for lost, late and returned deliveries of the last {score_days} days. If you do not come to the restaurant, a program gives the delivery to somebody else, and it counts as returned. Below {warning} you get an automatic warning. Only a person can limit, pause or ban you.",
  review:
    "Each decision comes with a message. On request a person reviews it within {answer_days} days.",
  choices: "Your latest comparisons",
  no_choices: "You were not among the nearest couriers for a recent order.",
  chosen: "You were chosen, with {door} to the door.",
  dearer: "You needed {door} to the door. Customers together would have waited {more} longer.",
  no_place: "It did not fit with your vehicle, shift or other deliveries.",
  declined: "You had declined, missed or returned it.",
  unfit: "You were off shift, paused, or without a recent position.",
  pay_waits: "Pay for which no money came in can wait for a check before it is paid out.",
  short_pay: "You earn {base} for each delivery and {per_km} for each kilometre.",
  short_pay_miles: "You earn {base} for each delivery and {per_km} for each mile.",
  short_system:
    "Software makes the offers, follows your position while you work, and keeps a quality score. You can ask a person to review a decision.",
  read_all: "Read all rules",
} as const;
