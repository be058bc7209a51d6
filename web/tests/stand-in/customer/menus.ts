/** Menu of the fake city, with and without options, with sold-out dishes, and in two languages. */

import type { Dish, DishOption, Menu, OptionGroup } from "../../../src/core/schema.ts";
import { eur } from "./restaurants.ts";

const words = (es: string, en = es) => ({ es, en });

type Given = Partial<Dish> & { price_cents: number };
const dish = (id: string, title: Record<string, string>, given: Given): Dish => {
  const { price_cents, ...more } = given;
  return {
    dish_id: id,
    title,
    description: {},
    price: eur(price_cents),
    option_group_ids: [],
    hidden: false,
    ...more,
  };
};

const option = (
  id: string,
  title: Record<string, string>,
  price: number,
  more: Partial<DishOption> = {},
): DishOption => ({
  option_id: id,
  title,
  price: eur(price),
  max_quantity: 1,
  allergens_stated: true,
  no_allergens: !more.allergens,
  ...more,
});

const groups: OptionGroup[] = [
  {
    option_group_id: "ogr_size",
    title: words("Tamaño", "Size"),
    min: 1,
    max: 1,
    options: [
      option("opt_m", words("Normal", "Regular"), 0),
      option("opt_l", words("Grande", "Large"), 250),
    ],
  },
  {
    option_group_id: "ogr_extras",
    title: words("Extras", "Extras"),
    min: 0,
    max: 4,
    options: [
      option("opt_egg", words("Huevo", "Egg"), 150, { max_quantity: 3, allergens: ["eggs"] }),
      option("opt_nori", words("Alga nori", "Nori"), 100, {
        allergens_stated: false,
        no_allergens: false,
      }),
      option("opt_corn", words("Maíz", "Sweetcorn"), 100, { stock: { state: "out_of_stock" } }),
    ],
  },
  {
    option_group_id: "ogr_heat",
    title: words("Picante", "How hot?"),
    min: 0,
    max: 1,
    options: [
      option("opt_mild", words("Suave", "Mild"), 0, { default: true }),
      option("opt_hot", words("Fuerte", "Hot"), 0),
    ],
  },
];

const RAMEN = { option_group_ids: ["ogr_heat", "ogr_size", "ogr_extras"] };
const dishes: Dish[] = [
  dish("dsh_tonkotsu", words("Ramen tonkotsu", "Tonkotsu ramen"), {
    ...RAMEN,
    price_cents: 1350,
    description: words(
      "Caldo de cerdo de doce horas, panceta, huevo y cebolleta",
      "Pork broth of twelve hours, belly, egg and spring onion",
    ),
    allergens: ["gluten", "eggs", "soybeans"],
    calories: 780,
  }),
  dish("dsh_miso", words("Ramen de miso vegetal", "Vegan miso ramen"), {
    ...RAMEN,
    price_cents: 1250,
    description: words("Setas, tofu ahumado y maíz", "Mushrooms, smoked tofu and sweetcorn"),
    allergens: ["gluten", "soybeans", "sesame"],
    diet: ["vegan", "vegetarian"],
  }),
  dish("dsh_shoyu", words("Ramen shoyu", "Shoyu ramen"), {
    ...RAMEN,
    price_cents: 1290,
    allergens: ["gluten", "soybeans"],
    stock: { state: "out_of_stock" },
  }),
  dish("dsh_gyoza", words("Gyozas, 6 unidades", "Gyoza, 6 pieces"), {
    price_cents: 650,
    allergens: ["gluten", "soybeans"],
    description: words("De cerdo y col, a la plancha", "Pork and cabbage, fried on one side"),
  }),
  dish("dsh_edamame", words("Edamame"), {
    price_cents: 450,
    allergens: ["soybeans"],
    diet: ["vegan", "vegetarian", "gluten_free"],
  }),
  dish("dsh_karaage", words("Karaage de pollo de corral con mayonesa de yuzu y lima"), {
    price_cents: 790,
    named_allergens: ["eggs"],
  }),
  dish("dsh_mochi", words("Mochi de té verde", "Green tea mochi"), {
    price_cents: 420,
    diet: ["vegetarian"],
    allergens: ["milk"],
    stock: { state: "quantity", left: 3 },
  }),
  dish("dsh_tea", words("Té verde frío", "Iced green tea"), {
    price_cents: 280,
    no_allergens: true,
    diet: ["vegan"],
  }),
  dish("dsh_beer", words("Cerveza Asahi, 33 cl", "Asahi beer, 33 cl"), {
    price_cents: 350,
    alcohol: true,
    min_age: 18,
    allergens: ["gluten"],
  }),
];

const category = (id: string, title: Record<string, string>, ...dish_ids: string[]) => ({
  category_id: id,
  title,
  dish_ids,
});

/** Returns the menu. It is the same for every restaurant. */
export const menuOf = (restaurant_id: string): Menu => ({
  restaurant_id,
  version: 7,
  categories: [
    category("cat_ramen", words("Ramen"), "dsh_tonkotsu", "dsh_miso", "dsh_shoyu"),
    category(
      "cat_small",
      words("Para picar", "Small dishes"),
      "dsh_gyoza",
      "dsh_edamame",
      "dsh_karaage",
    ),
    category("cat_sweet", words("Postres", "Desserts"), "dsh_mochi"),
    category("cat_drinks", words("Bebidas", "Drinks"), "dsh_tea", "dsh_beer"),
  ],
  dishes,
  option_groups: groups,
});
