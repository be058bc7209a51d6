/** Made-up sales reports. A day always has the same figures. */

import type { Report, ReportFigures } from "../../../src/core/schema.ts";
import { chance, money, restaurants } from "../desk/made.ts";

const DAY_MS = 86_400_000;
const DISHES = ["Tonkotsu ramen", "Tortilla de patatas", "Gyoza", "Croquetas", "Limonada"];

const figuresOf = (orders: number, isOwner: boolean): ReportFigures => {
  const each = (amount: number) => money(orders * amount);
  const share = (part: number) => Math.floor(orders * part);
  const platform = {
    fees: each(429),
    tips: each(110),
    courier_pay: each(460),
    disputes: money(0),
    margin: each(330),
  };
  return {
    orders,
    cancelled: share(0.04),
    cash_orders: share(0.2),
    sales: each(isOwner ? 2_200 : 2_629),
    cash_sales: money(share(0.2) * 2_200),
    discounts: each(40),
    refunds: each(35),
    tax: each(239),
    commission: each(400),
    commission_tax: each(84),
    restaurant_earnings: each(1_681),
    delivered: share(0.9),
    late: share(0.06),
    average_delivery_s: 1_860,
    platform: isOwner ? undefined : platform,
  };
};

type Asked = { from?: string; to?: string; restaurant_id?: string };

const withEmployees = (total: ReportFigures): ReportFigures => {
  const employees = {
    worked_s: total.orders * 180,
    cost: money(total.orders * 80),
    shifts_to_check: 1,
  };
  return { ...total, platform: total.platform && { ...total.platform, employees } };
};

export const madeReport = (asked: Asked, isOwner = false): Report => {
  const { from = "2026-03-23", to = "2026-03-29", restaurant_id } = asked;
  const isOne = isOwner || restaurant_id !== undefined;
  const first = Date.parse(from) / DAY_MS;
  const days = Array.from({ length: Date.parse(to) / DAY_MS - first + 1 }, (_, at) => ({
    date: new Date((first + at) * DAY_MS).toISOString().slice(0, 10),
    figures: figuresOf(Math.floor((isOne ? 20 : 120) * (1 + chance(first + at))), isOwner),
  }));
  const orders = days.reduce((sum, { figures }) => sum + figures.orders, 0);
  const taxed = (net: number, millionths: number) => {
    const tax = Math.round((orders * net * millionths) / 1_000_000);
    const sums = { net: money(orders * net), tax: money(tax), gross: money(orders * net + tax) };
    return { millionths, ...sums, refunded: money(0) };
  };
  const ofPlatform: Report["taxes"] = [
    { seller: "platform", item: "fees", ...taxed(390, 100_000) },
    { seller: "platform", item: "commission", ...taxed(400, 210_000) },
  ];
  const best = restaurants.slice(0, isOne ? 1 : 9);
  return {
    from,
    to,
    time_zone: "Europe/Madrid",
    is_complete: true,
    total: isOne ? figuresOf(orders, isOwner) : withEmployees(figuresOf(orders, false)),
    days,
    restaurants: (isOne ? [] : best).map(({ restaurant_id, name }, at) => ({
      restaurant_id,
      name,
      figures: figuresOf(Math.round((orders * (9 - at)) / 45), false),
    })),
    taxes: [
      { seller: "restaurant", item: "dishes", ...taxed(1_968, 100_000) },
      ...(isOwner ? [] : ofPlatform),
    ],
    earnings: [
      { kind: "dishes", amount: money(orders * 2_000) },
      { kind: "commission", amount: money(orders * -400) },
      { kind: "tax", amount: money(orders * 200) },
      { kind: "refund", amount: money(orders * -35) },
      { kind: "commission_tax", amount: money(orders * -84) },
    ],
    dishes: DISHES.map((title, at) => {
      const portions = Math.ceil(orders / (at + 2));
      const { restaurant_id = "", name: restaurant = "" } = best[at % best.length] ?? {};
      const sales = money(portions * 1_100);
      return { restaurant_id, restaurant, dish_id: `dsh_${at}`, title, portions, sales };
    }),
    delivery_times: [0, 8, 22, 30, 18, 8, 3, 1].map((percent, at) => ({
      from_minutes: 15 + at * 5,
      to_minutes: at < 7 ? 20 + at * 5 : undefined,
      deliveries: Math.round((orders * percent) / 100),
    })),
  };
};
