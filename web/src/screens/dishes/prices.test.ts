import assert from "node:assert/strict";
import { test } from "node:test";
import { setRegion } from "../../core/format.ts";
import type { Dish, Menu, OptionGroup } from "../../core/schema.ts";
import { isWithin } from "./hours.ts";
import { addedBy, priceOf, unitOf } from "./prices.ts";

const eur = (amount: number) => ({ amount, currency: "EUR" });
setRegion("Europe/Madrid", "ES", "EUR");
/** Time on a Friday in winter. The clocks in Madrid are then one hour ahead of UTC. */
const at = (clock: string) => Date.parse(`2026-01-09T${clock}:00+01:00`);

test("opening hours are checked in the time zone of the city, also after midnight", () => {
  const hours = { friday: ["11:30-15:00", "18:00-02:00"], sunday: ["00:00-24:00"] };
  for (const [clock, isOpen] of [
    ["11:29", false],
    ["11:30", true],
    ["15:00", false],
    ["23:59", true],
  ] as const) {
    assert.equal(isWithin(hours, at(clock)), isOpen, clock);
  }
  const saturday = 24 * 3_600_000;
  assert.equal(isWithin(hours, at("01:59") + saturday), true, "still Friday's evening");
  assert.equal(isWithin(hours, at("02:00") + saturday), false);
  assert.equal(isWithin(hours, at("00:00") + 2 * saturday), true);
  assert.equal(isWithin({}, at("12:00")), false);
});

const dish: Dish = {
  dish_id: "dsh_1",
  title: {},
  description: {},
  hidden: false,
  option_group_ids: ["ogr_1", "ogr_gone"],
  price: eur(1_000),
  prices_by: [
    { price: eur(800), fulfilment: "pickup" },
    { price: eur(900), windows: { friday: ["12:00-16:00"] } },
  ],
};
const group: OptionGroup = {
  option_group_id: "ogr_1",
  title: {},
  min: 0,
  max: 5,
  free: 1,
  options: [
    { option_id: "egg", title: {}, price: eur(150), max_quantity: 3 },
    { option_id: "nori", title: {}, price: eur(100) },
  ],
};

test("first special price that matches is used", () => {
  assert.equal(priceOf(dish, "delivery", at("20:00")), 1_000);
  assert.equal(priceOf(dish, "delivery", at("13:00")), 900);
  assert.equal(priceOf(dish, "pickup", at("13:00")), 800);
});

test("cheapest options are free, up to the number that the group includes", () => {
  assert.equal(addedBy(group, []), 0);
  assert.equal(addedBy(group, [{ option_id: "egg", quantity: 2 }]), 150);
  assert.equal(addedBy(group, [{ option_id: "egg", quantity: 2 }, { option_id: "nori" }]), 300);
  assert.equal(addedBy(group, [{ option_id: "of another group", quantity: 9 }]), 0);
  const menu = { option_groups: [group] } as unknown as Menu;
  const chosen = [{ option_id: "egg", quantity: 2 }];
  assert.equal(unitOf(menu, dish, chosen, "delivery", at("20:00")), 1_150);
});
