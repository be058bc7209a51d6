import assert from "node:assert/strict";
import { test } from "node:test";
import { giveStorage } from "../../tests/made-up-node.ts";
import { linesOf, putLine, setQuantity } from "./basket-changes.ts";
import { baskets, countOf } from "./baskets.ts";
import { tipsFor } from "./pay/tips.ts";

giveStorage();

test("same dish with the same options is added to its line, another one gets a new line", () => {
  const egg = { dish_id: "ramen", options: [{ option_id: "egg" }, { option_id: "nori" }] };
  const same = {
    dish_id: "ramen",
    options: [{ option_id: "nori", quantity: 1 }, { option_id: "egg" }],
  };
  putLine("res_1", "Ramen", egg);
  putLine("res_1", "Ramen", same);
  putLine("res_1", "Ramen", { ...egg, note: "hot" });
  assert.deepEqual(
    linesOf("res_1").map(({ quantity }) => quantity),
    [2, 1],
  );
  assert.equal(countOf(linesOf("res_1")), 3);
});

test("changed line keeps its position, and a line with quantity 0 is removed", () => {
  putLine("res_2", "Pizza", { dish_id: "a" });
  putLine("res_2", "Pizza", { dish_id: "b" });
  putLine("res_2", "Pizza", { dish_id: "c", quantity: 2 }, 0);
  assert.deepEqual(
    linesOf("res_2").map(({ dish_id }) => dish_id),
    ["c", "b"],
  );
  setQuantity("res_2", 0, 0);
  assert.deepEqual(
    linesOf("res_2").map(({ dish_id }) => dish_id),
    ["b"],
  );
  assert.deepEqual(new Set(baskets().map(({ name }) => name)), new Set(["Ramen", "Pizza"]));
  setQuantity("res_2", 0, 0);
  assert.equal(baskets().length, 1);
});

test("suggested tips are round and all different", () => {
  assert.deepEqual(tipsFor(2_250), [100, 250, 350]);
  assert.deepEqual(tipsFor(300), [50, 100, 150]);
  for (let dishes = 0; dishes < 20_000; dishes += 370) {
    const [a = 0, b = 0, c = 0] = tipsFor(dishes);
    assert.ok(0 < a && a < b && b < c, `${dishes}: ${a} ${b} ${c}`);
  }
});
