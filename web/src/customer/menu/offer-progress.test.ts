import assert from "node:assert/strict";
import { test } from "node:test";
import type { RestaurantOffer } from "../../core/schema.ts";
import { progressOf } from "./offer-progress.ts";

const PLAIN = { coupon_id: "", code: "", minimum: 0, first_order: false, in_hours: true };

const progress = (terms: Partial<RestaurantOffer>, pizzas: number) => {
  const offer = { ...PLAIN, gives: "free_delivery" as const, dish_ids: ["pizza"], ...terms };
  const lines = [{ dish_id: "beer" }, { dish_id: "pizza", quantity: pizzas }];
  return progressOf(offer, lines, 300 + 900 * pizzas);
};

test("basket names the first thing that it lacks for an offer", () => {
  const lacks = (count: number, isReached: boolean) => ({ is: "lacks_dishes", count, isReached });
  assert.deepEqual(progress({ every_nth_item: 3 }, 0), { is: "far" });
  assert.deepEqual(progress({ every_nth_item: 3 }, 1), lacks(2, false));
  assert.deepEqual(progress({ every_nth_item: 3 }, 3), { is: "reached" });
  assert.deepEqual(progress({ every_nth_item: 3 }, 5), lacks(1, true));
  assert.deepEqual(progress({ minimum: 1_500 }, 1), { is: "lacks_amount", amount: 300 });
  assert.deepEqual(progress({ minimum: 1_200 }, 1), { is: "reached" });
  assert.deepEqual(progress({ in_hours: false }, 1), { is: "lacks_time" });
  assert.deepEqual(progress({ every_nth_order: 10, stamps: 8 }, 1), { is: "far" });
  assert.deepEqual(progress({ every_nth_order: 10, stamps: 9 }, 1), { is: "reached" });
});
