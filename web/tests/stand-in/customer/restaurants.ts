/** Fake restaurants: busy ones, closed ones, and some with unusual names. */

import type { OpenState, Restaurant, RestaurantSummary } from "../../../src/core/schema.ts";
import { placeAt } from "../streets.ts";

export const eur = (amount: number) => ({ amount, currency: "EUR" });
const MINUTE_MS = 60_000;
export const inMinutes = (minutes: number): string =>
  new Date(Date.now() + minutes * MINUTE_MS).toISOString();

type Given = Partial<RestaurantSummary> & { name: string };

const OFFER = {
  code: "HORNO5",
  gives: { fixed: { amount: 500 } },
  minimum: 1_500,
  first_order: true,
};

const GIVEN: Given[] = [
  {
    name: "Ramen del Puerto",
    cuisines: ["ramen", "japanese"],
    description: "Caldo de doce horas",
    minutes: 22,
    rating: 4.7,
    rating_count: 318,
  },
  {
    name: "Horno de la Lonja",
    cuisines: ["pizza", "italian"],
    description: "Pizza de horno de leña",
    offer: OFFER,
    minutes: 27,
    delivery_fee: eur(0),
    rating: 4.5,
    rating_count: 204,
  },
  {
    name: "Casa del Mar",
    cuisines: ["fish", "arroces"],
    description: "Del barco a la mesa",
    sample: true,
    sample_hours: true,
    minutes: 33,
    delivery_fee: eur(250),
    rating: 4.8,
    rating_count: 96,
  },
  {
    name: "Verde que te quiero verde, cocina vegetal de temporada",
    cuisines: ["vegan", "bowls"],
    minutes: 19,
    delivery_fee: eur(150),
    rating: 4.4,
    rating_count: 61,
  },
  { name: "مطعم الميناء", cuisines: ["halal", "kebab"], minutes: 24, rating_count: 3 },
  {
    name: "寿司みなと",
    cuisines: ["sushi", "japanese"],
    minutes: 38,
    rating: 4.9,
    rating_count: 41,
  },
  { name: '<b>Burger</b> "><img src=x>', cuisines: ["burger"], minutes: 29, rating_count: 0 },
  {
    name: "Plaza Burger",
    cuisines: ["burger"],
    rating: 4.2,
    rating_count: 143,
    open: false,
    next_open: inMinutes(95),
  },
  {
    name: "Pastelería La Espuma",
    cuisines: ["dessert"],
    rating: 4.6,
    rating_count: 77,
    open: false,
    next_open: inMinutes(60 * 17),
  },
];

export const restaurants: RestaurantSummary[] = GIVEN.map((given, at) => ({
  restaurant_id: `res_${at + 1}`,
  position: placeAt(at * 190 - 700, ((at * 330) % 900) - 300),
  address: `Calle del Faro ${at * 6 + 2}`,
  cuisines: [],
  distance_m: 400 + at * 230,
  open: true,
  delivery_fee: eur(190),
  minimum: eur(1_000),
  preparation_minutes: 15,
  rating_count: 0,
  sample: false,
  minutes_from: given.minutes && given.minutes - 4,
  minutes_to: given.minutes && given.minutes + 7,
  ...given,
}));

const WEEK = ["12:00-16:00", "19:00-23:30"];

export const restaurantOf = (id: string): Restaurant | undefined => {
  const summary = restaurants.find((one) => one.restaurant_id === id);
  if (!summary) return undefined;
  const state: OpenState = summary.open
    ? { open: true, until: inMinutes(180) }
    : { open: false, next_open: summary.next_open, reason: "closed" };
  return {
    ...summary,
    offers: summary.offer ? [summary.offer] : [],
    approved: true,
    auto_accept: false,
    delivery: state,
    pickup: state,
    delivery_radius_m: 5_000,
    phone: "+34985000111",
    dish_count: 14,
    menu_version: 7,
    hours: {
      tuesday: WEEK,
      wednesday: WEEK,
      thursday: WEEK,
      friday: WEEK,
      saturday: ["12:00-01:00"],
      sunday: ["12:00-17:00"],
    },
  };
};
