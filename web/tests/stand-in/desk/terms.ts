/** Settings and coupons of the fake city. */

import type {
  CountryTerms,
  Coupon,
  DayStart,
  DispatchTerms,
  Fees,
  Holidays,
  Policy,
  RuleSet,
  Selling,
  Settings,
  Taxes,
  Zones,
} from "../../../src/core/schema.ts";
import { placeAt } from "../streets.ts";
import { LIMITS } from "../vehicles.ts";
import { idOf, minutesAgo, money } from "./made.ts";

export type Terms = {
  zones: Zones;
  fees: Fees;
  taxes: Taxes;
  holidays: Holidays;
  settings: Settings;
  policy: Policy;
  day: DayStart;
  country: CountryTerms;
  selling: Selling;
  dispatch: DispatchTerms;
};

export const terms = (): Terms => ({
  zones: {
    zones: [
      {
        zone_id: idOf("zon", 1),
        name: "Old town",
        area: [placeAt(-700, -800), placeAt(300, -850), placeAt(350, 300), placeAt(-650, 350)],
        fee: { base: 199, included_m: 1_500, per_100m: 8, free_from: 3_500 },
      },
      {
        zone_id: idOf("zon", 2),
        name: "Harbour",
        area: [
          placeAt(-1_500, -900),
          placeAt(-700, -800),
          placeAt(-650, 350),
          placeAt(-1_600, 200),
        ],
        fee: { base: 249, included_m: 1_000, per_100m: 10 },
      },
    ],
  },
  fees: {
    delivery: { included_m: 1_500, per_100m: 8 },
    peaks: [
      {
        hours: { friday: ["18:00-22:00"], saturday: ["18:00-22:00"] },
        factor_millionths: 1_250_000,
      },
    ],
    service: 99,
    service_millionths: 50_000,
    service_at_most: 299,
    small_below: 1_000,
    small_fee: 150,
    bag: 10,
  },
  taxes: { included: true, classes: { standard: 210_000, food: 100_000 }, fees_class: "standard" },
  holidays: { holidays: ["2026-12-25", "2027-01-01", "2027-01-06"] },
  dispatch: { refuse_without_courier: false, road_fees: false, ...LIMITS },
  selling: { seller: "restaurant", cash: true },
  day: { begins_hour: 0 },
  country: { local_papers: false },
  policy: {
    late_cancel_ms: 1_200_000,
    no_courier_cancel_ms: 0,
    commission_back_millionths: 1_000_000,
    courier_loss_millionths: 1_000_000,
    tip_limit_millionths: 2_000_000,
  },
  settings: {
    quote_ms: 300_000,
    pay_by_ms: 600_000,
    accept_ms: 300_000,
    offer_ms: 30_000,
    no_courier_ms: 2_700_000,
    substitution_ms: 300_000,
    claim_answer_ms: 86_400_000,
    claim_limit: 2_000,
    pin_from: 8_000,
    callout_fee: 300,
    tip_ms: 86_400_000,
    commission_millionths: 200_000,
    courier_base: 300,
    courier_per_km: 60,
    alert_push_ms: 45_000,
    alert_sms_ms: 90_000,
    alert_call_ms: 150_000,
    alert_operators_ms: 180_000,
  },
});

export const rules: RuleSet = {
  rules: [
    { signal: "account_orders_hour", at_least: 5, points: 40 },
    { signal: "device_accounts", at_least: 4, points: 30 },
    { signal: "declines_hour", at_least: 3, points: 40 },
    { signal: "like_banned", at_least: 1, points: 40 },
  ],
  review_from: 40,
  deny_from: 80,
  mode: "shadow",
  review_s: 600,
  unreviewed: "cancel",
};

export const coupons: Coupon[] = [
  {
    coupon_id: idOf("cpn", 1),
    code: "WELCOME10",
    gives: { percent: { millionths: 100_000, up_to: 500 } },
    first_order: true,
    per_person: 1,
    total: 500,
    used: 213,
    spent: money(61_040),
    version: 3,
  },
  {
    coupon_id: idOf("cpn", 2),
    code: "RAIN",
    gives: "free_delivery",
    until: minutesAgo(2_000),
    used: 88,
    spent: money(22_000),
    version: 1,
  },
];
