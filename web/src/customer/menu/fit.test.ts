/** Property tests on random menus. `SEED=7 npm test` tries other ones. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { contentsOf, isFreeOf } from "../../core/food/contents.ts";
import { withRefusals } from "../../core/food/options.ts";
import type {
  Allergen,
  BasketLine,
  Dish,
  DishOption,
  Menu,
  OptionGroup,
} from "../../core/schema.ts";
import { contentsOfLine, hasRiskyOptions, isFit } from "./fit.ts";

const SEED = Number(process.env.SEED ?? 1);
const MENUS = 5_000;
const FEW: Allergen[] = ["milk", "nuts", "peanuts", "gluten"];

let state = SEED;
const chance = (share: number): boolean => {
  state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
  return state / 2 ** 32 < share;
};
const some = <T>(all: T[], share: number): T[] => all.filter(() => chance(share));

/** Allergens that each dish and option can have in truth. Without a statement these are all. */
const possible = new WeakMap<Dish | DishOption, Allergen[]>();

/** Draws a statement. An option can list allergens without one, if its dish has none. */
const draw = (isOption: boolean) => {
  const isStated = chance(0.8);
  const allergens = isStated || isOption ? some(FEW, 0.15) : [];
  const named = some(FEW, 0.08);
  const fields = {
    title: {},
    price: { amount: 100, currency: "EUR" },
    ...(allergens.length > 0 ? { allergens } : isStated && { no_allergens: true }),
    ...(named.length > 0 && { named_allergens: named }),
    ...(isOption && isStated && { allergens_stated: true }),
  };
  return { fields, truth: isStated ? [...allergens, ...named] : FEW };
};

const randomGroup = (id: string): OptionGroup => ({
  option_group_id: id,
  title: {},
  min: Number(chance(0.4)),
  max: 3,
  options: [0, ...some([1, 2], 0.6)].map((number) => {
    const { fields, truth } = draw(true);
    const option = { ...fields, option_id: `${id}${number}`, default: chance(0.3) };
    possible.set(option, truth);
    return option;
  }),
});

const cases = Array.from({ length: MENUS }, (_, number) => {
  const all = ["a", "b", "c"].map(randomGroup);
  const groups = some(all, 0.5);
  const { fields, truth } = draw(false);
  const option_group_ids = groups.map((group) => group.option_group_id);
  const dish: Dish = {
    ...fields,
    dish_id: "dish",
    description: {},
    hidden: false,
    option_group_ids,
  };
  possible.set(dish, truth);
  const menu: Menu = {
    restaurant_id: "",
    version: 1,
    categories: [],
    dishes: [dish],
    option_groups: all,
  };
  const chosen = some(
    groups.flatMap(({ options }) => options),
    0.3,
  );
  const line: BasketLine = { dish_id: "dish", options: chosen };
  const avoided: Allergen[] = ["nuts", ...some(FEW, 0.2)];
  return { menu, dish, groups, line, avoided, name: `seed ${SEED}, menu ${number}` };
});

/** Options that a node puts on the receipt for this line. */
const served = (groups: OptionGroup[], line: BasketLine): DishOption[] =>
  groups.flatMap(({ option_group_id: id, options }) => {
    const chosen = options.filter((option) => line.options?.includes(option));
    const isAnswered = chosen.length > 0 || line.none_of?.includes(id);
    return isAnswered ? chosen : options.filter((option) => option.default);
  });

test("food is offered as free of an allergen exactly if it cannot contain it", () => {
  let free = 0;
  for (const { menu, dish, groups, line, avoided, name } of cases) {
    const isSafe = (part: Dish | DishOption) =>
      avoided.every((one) => possible.get(part)?.includes(one) === false);
    for (const part of [dish, ...groups.flatMap(({ options }) => options)]) {
      assert.equal(isFreeOf(contentsOf(part), avoided), isSafe(part), name);
    }
    const isLineSafe = [dish, ...served(groups, withRefusals(menu, line))].every(isSafe);
    assert.equal(isFreeOf(contentsOfLine(menu, line), avoided), isLineSafe, name);
    free += Number(isLineSafe);

    const canChoose = groups.every(({ min, options }) => min === 0 || options.some(isSafe));
    assert.equal(
      isFit(menu, dish, { allergens: avoided, diets: [] }),
      isSafe(dish) && canChoose,
      name,
    );
    const isPlainSafe = canChoose && served(groups, { dish_id: "dish" }).every(isSafe);
    assert.equal(hasRiskyOptions(menu, dish, avoided), !isPlainSafe, name);
    assert.ok(isFit(menu, dish, { allergens: [], diets: [] }), name);
    assert.ok(!isFreeOf(contentsOfLine(menu, { dish_id: "gone" }), avoided), name);
  }
  assert.ok(
    free > MENUS / 10 && free < MENUS * 0.9,
    `${free} lines are free: both kinds must occur`,
  );
});

test("line gets no extra that it does not list, and refuses only groups that would add one", () => {
  for (const { menu, groups, line, name } of cases) {
    const adds = (sent: BasketLine) => (group: OptionGroup) =>
      group.min === 0 && served([group], sent).some((option) => !line.options?.includes(option));
    const sent = withRefusals(menu, line);
    assert.ok(!groups.some(adds(sent)), name);
    const needed = groups.filter(adds(line)).map((group) => group.option_group_id);
    assert.deepEqual(sent.none_of, needed.length > 0 ? needed : undefined, name);
  }
});

test("dish that declares or names gluten does not pass as gluten-free", () => {
  for (const { menu, dish, name } of cases) {
    const hasGluten = [dish.allergens, dish.named_allergens].flat().includes("gluten");
    const wish = { allergens: [], diets: ["gluten_free"] };
    assert.equal(isFit(menu, { ...dish, diet: ["gluten_free"] }, wish), !hasGluten, name);
  }
});
