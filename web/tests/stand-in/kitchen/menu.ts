/** Menu of the fake restaurant, with the availability of its dishes. */

import type {
  Category,
  Dish,
  Menu,
  OptionGroup,
  StockLine,
  Taxes,
} from "../../../src/core/schema.ts";

const EUR = (amount: number) => ({ amount, currency: "EUR" });

type Wish = [title: string, price: number, more?: Partial<Dish>];
const CARD: Record<string, Wish[]> = {
  Ramen: [
    [
      "Tonkotsu ramen",
      1250,
      {
        title: { es: "Tonkotsu ramen", en: "Tonkotsu ramen" },
        description: {
          es: "Caldo de cerdo de doce horas, huevo, cebolleta",
          en: "Pork broth of twelve hours, egg, spring onion",
        },
        allergens: ["gluten", "eggs", "soybeans"],
        option_group_ids: ["ogr_1", "ogr_2"],
      },
    ],
    [
      "Shoyu ramen",
      1190,
      { allergens: ["gluten", "soybeans", "fish"], option_group_ids: ["ogr_1"] },
    ],
    ["Miso ramen", 1150, { allergens: ["gluten", "soybeans"], option_group_ids: ["ogr_2"] }],
    ["Ramen vegetal", 1150, { diet: ["vegan"], allergens: ["gluten", "soybeans"] }],
  ],
  Entrantes: [
    ["Gyoza, 6 piezas", 690, { allergens: ["gluten"] }],
    ["Edamame", 450, { diet: ["vegan"], allergens: ["soybeans"] }],
    ["Karaage", 790, { allergens: ["gluten", "eggs"] }],
    ["Ensalada de algas", 520, { diet: ["vegan"], allergens: ["sesame"] }],
  ],
  Postres: [
    ["Mochi", 390, { allergens: ["milk"] }],
    ["Dorayaki", 420, { allergens: ["gluten", "eggs"], hidden: true }],
  ],
  Bebidas: [
    ["Té verde", 220, { no_allergens: true }],
    ["Cerveza Asahi", 350, { alcohol: true, min_age: 18, named_allergens: ["gluten"] }],
  ],
};

const idOf = (title: string) => `dsh_${title.toLowerCase().replace(/\W+/g, "_").slice(0, 20)}`;

const dish = ([title, price, more]: Wish): Dish => ({
  dish_id: idOf(title),
  title: { es: title },
  description: {},
  price: EUR(price),
  available_now: !more?.hidden,
  stock: { state: "in_stock" },
  option_group_ids: [],
  hidden: false,
  ...more,
});

const group = (
  id: string,
  title: string,
  [min, max]: [number, number],
  answers: [string, number][],
): OptionGroup => ({
  option_group_id: id,
  title: { es: title },
  min,
  max,
  free: 0,
  options: answers.map(([name, price], at) => ({
    option_id: `opt_${id}_${at}`,
    title: { es: name },
    price: EUR(price),
    max_quantity: 1,
    default: at === 0 && min > 0,
    stock: { state: "in_stock" },
  })),
});

export const madeTaxes = (): Taxes => ({
  included: true,
  classes: { food: 100_000, standard: 210_000 },
});

export const madeMenu = (): Menu => ({
  restaurant_id: "res_1",
  version: 7,
  categories: Object.entries(CARD).map(
    ([title, dishes], at): Category => ({
      category_id: `cat_${at}`,
      title: { es: title },
      dish_ids: dishes.map(([name]) => idOf(name)),
    }),
  ),
  dishes: Object.values(CARD).flat().map(dish),
  option_groups: [
    group(
      "ogr_1",
      "Picante",
      [1, 1],
      [
        ["Suave", 0],
        ["Medio", 0],
        ["Fuerte", 0],
      ],
    ),
    group(
      "ogr_2",
      "Extras",
      [0, 3],
      [
        ["Huevo extra", 150],
        ["Más cerdo", 300],
        ["Alga nori", 100],
      ],
    ),
  ],
});

/** Availability of all dishes. Two are sold out, and one has a limited number of portions. */
export const madeStock = (menu = madeMenu(), now = Date.now()): StockLine[] => {
  const morning = new Date(now + 9 * 3_600_000).toISOString();
  const special: Record<string, Partial<StockLine>> = {
    [idOf("Mochi")]: { state: "out_of_stock", until: morning },
    [idOf("Karaage")]: { state: "quantity", left: 3 },
    opt_ogr_2_1: { state: "out_of_stock", until: morning },
  };
  const plain = { state: "in_stock", reserved: 0, sold: 0 } as const;
  return [
    ...menu.dishes.map(({ dish_id, title }) => ({ ...plain, dish_id, title, ...special[dish_id] })),
    ...menu.option_groups
      .flatMap(({ options }) => options)
      .map(({ option_id, title }) => ({ ...plain, option_id, title, ...special[option_id] })),
  ];
};
