/** Calculates prices in the fake city, and rejects invalid orders. */

import { contentsOf } from "../../../src/core/food/contents.ts";
import { groupsOf, partsOf } from "../../../src/core/food/options.ts";
import type { QuoteRequest, Receipt, ReceiptLine } from "../../../src/core/schema.ts";
import { inWords } from "../../../src/screens/dishes/menus.ts";
import { unitOf } from "../../../src/screens/dishes/prices.ts";
import { refuse } from "../server.ts";
import { menuOf } from "./menus.ts";
import { eur, inMinutes, restaurantOf } from "./restaurants.ts";

const TAX = 100_000;
const taxIn = (amount: number) => Math.round((amount * TAX) / (1_000_000 + TAX));

const lineOf = (request: QuoteRequest, at: number): ReceiptLine => {
  const line = request.basket[at];
  const menu = menuOf(request.restaurant_id);
  const dish = menu.dishes.find(({ dish_id }) => dish_id === line?.dish_id);
  if (!(line && dish)) {
    const errors = [{ pointer: `/basket/${at}`, code: "basket_invalid", detail: "is gone" }];
    throw refuse(422, "basket_invalid", { errors });
  }
  if (dish.stock?.state === "out_of_stock") {
    throw refuse(409, "out_of_stock", { dishes: [dish.dish_id], options: [] });
  }
  const options = line.options ?? [];
  const all = groupsOf(menu, dish).flatMap((group) => group.options);
  const unit = unitOf(menu, dish, options, "delivery", Date.now());
  const total = unit * (line.quantity ?? 1);
  const contents = contentsOf(...partsOf(menu, line));
  return {
    dish_id: dish.dish_id,
    title: inWords(dish.title),
    quantity: line.quantity ?? 1,
    unit: eur(unit),
    total: eur(total),
    discount: eur(0),
    tax: eur(taxIn(total)),
    tax_class: "food",
    tax_millionths: TAX,
    allergens: contents.declared,
    allergens_stated: contents.isStated,
    min_age: contents.age,
    note: line.note,
    if_unavailable: line.if_unavailable ?? "remove",
    options: options.flatMap(({ option_id, quantity = 1 }) => {
      const found = all.find((one) => one.option_id === option_id);
      return found ? { option_id, quantity, title: inWords(found.title), price: found.price } : [];
    }),
  };
};

/** The only coupon of the fake city, with a discount of three euros. */
const COUPON = { code: "FARO", amount: 300 };

const couponOf = ({ coupon_code: code }: QuoteRequest): number => {
  if (!code) return 0;
  if (code.toUpperCase() === COUPON.code) return COUPON.amount;
  if (code.toUpperCase() === "ALT") throw refuse(409, "coupon_refused", { why: "over" });
  throw refuse(404, "coupon_unknown");
};

/** Northern limit for deliveries in degrees of latitude. Beyond it is the sea. */
const FARTHEST_NORTH = 43.7;

/** The time slot before each full hour has no room for more orders. */
export const isFull = (slot: string) => new Date(slot).getUTCMinutes() === 45;

/** Checks whether an order can be delivered at this time and address. */
const check = ({ restaurant_id, when, address }: QuoteRequest) => {
  const restaurant = restaurantOf(restaurant_id);
  if (!restaurant) throw refuse(404, "restaurant_unknown");
  const { open, next_open } = restaurant;
  if (when && when !== "asap") {
    const at = Date.parse(when.slot);
    const next = [1, 2, 3].map((more) => new Date(at + more * 900_000).toISOString());
    if (isFull(when.slot)) throw refuse(409, "slot_full", { slots: next });
  } else if (!open) {
    throw refuse(409, "restaurant_closed", { next_open: next_open ?? inMinutes(90) });
  }
  if (address && address.point.lat > FARTHEST_NORTH) throw refuse(409, "not_deliverable");
  return restaurant;
};

/** Calculates the price of a basket, or rejects it as a real city would. */
export const billOf = (request: QuoteRequest): Receipt => {
  const restaurant = check(request);
  const lines = request.basket.map((_, at) => lineOf(request, at));
  const dishes = lines.reduce((sum, { total }) => sum + total.amount, 0);
  const { amount: minimum } = restaurant.minimum;
  const isDelivery = request.fulfilment !== "pickup";
  if (isDelivery && dishes < minimum) throw refuse(422, "below_minimum", { minimum });
  const discount = couponOf(request);
  const delivery = isDelivery ? restaurant.delivery_fee.amount : 0;
  const service = 60;
  const total = dishes - discount + delivery + service;
  const tax = eur(taxIn(total));
  return {
    lines,
    dishes: eur(dishes),
    discount: eur(discount),
    delivery_fee: eur(delivery),
    delivery_discount: eur(0),
    service_fee: eur(service),
    small_order_fee: eur(0),
    bag_fee: eur(0),
    tax_added: eur(0),
    tip: eur(0),
    total: eur(total),
    tax_included: tax,
    taxes: [{ class: "food", millionths: TAX, base: eur(total), tax }],
    coupon: discount ? { coupon_id: "cpn_1", amount: eur(discount) } : undefined,
    menu_version: 7,
    terms_version: 1,
    revision: 0,
  };
};
