/** Menu of a restaurant. Its categories and the basket are always visible. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { contentsOf } from "../../core/food/contents.ts";
import type { Dish, Menu, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { inWords } from "../../screens/dishes/menus.ts";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { DisruptionNotes } from "../disruptions.tsx";
import { isOrderable } from "../find/sample.ts";
import { pages } from "../pages.ts";
import { Recommended } from "../recommended/recommended.tsx";
import { restaurantName, restaurantOf } from "../restaurant.ts";
import { About } from "./about.tsx";
import { BasketBar } from "./basket-bar.tsx";
import { CategoryBar, sectionId } from "./category-bar.tsx";
import { DishRow } from "./dish-row.tsx";
import { DishSheet } from "./dish-sheet.tsx";
import { isFit } from "./fit.ts";
import { menuName, readMenu, readRestaurant } from "./read.ts";
import "./menu.css";

export const MenuPage = ({ id }: { id: string }) => (
  <div class="menu">
    <BasketBar id={id} />
    <div class="stack dishes">
      <Shown<Restaurant>
        key={restaurantName(id)}
        name={restaurantName(id)}
        read={readRestaurant(id)}
        waiting={null}
      >
        {(restaurant) => <About restaurant={restaurant} />}
      </Shown>
      <DisruptionNotes id={id} />
      <Shown<Menu> key={id} name={menuName(id)} read={readMenu(id)}>
        {(menu) => <Dishes menu={menu} />}
      </Shown>
    </div>
  </div>
);

/** Groups the dishes by category, in the order of the menu. Dishes without a category come last. */
const sectionsOf = (menu: Menu): { id: string; title: string; dishes: Dish[] }[] => {
  const named = new Set(menu.categories.flatMap(({ dish_ids: ids }) => ids));
  const others = menu.dishes.filter(({ dish_id: id }) => !named.has(id));
  const sections = menu.categories.map((category) => ({
    id: category.category_id,
    title: inWords(category.title),
    dishes: category.dish_ids.flatMap(
      (id) => menu.dishes.find((dish) => dish.dish_id === id) ?? [],
    ),
  }));
  sections.push({ id: "more", title: t("more_to_eat"), dishes: others });
  return sections.filter(({ dishes }) => dishes.length > 0);
};

const Dishes = ({ menu }: { menu: Menu }) => {
  const open = useSignal<string | undefined>(pages.now.peek().query.get("dish") ?? undefined);
  const showAll = useSignal(false);
  const all = sectionsOf(menu);
  const shown = all
    .map((section) => ({
      ...section,
      dishes: section.dishes.filter((one) => isFit(menu, one, avoided())),
    }))
    .filter(({ dishes }) => dishes.length > 0);
  const sections = showAll.value ? all : shown;
  const count = (of: typeof all) => of.reduce((sum, { dishes }) => sum + dishes.length, 0);
  const hidden = count(all) - count(shown);
  const lacksStatements = avoided().allergens.length > 0 && !contentsOf(...menu.dishes).isStated;
  const dish = menu.dishes.find(({ dish_id }) => dish_id === open.value);
  const name = restaurantOf(menu.restaurant_id).value?.name ?? "";
  useEffect(() => {
    if (dish) document.getElementById(`dish-${dish.dish_id}`)?.scrollIntoView({ block: "center" });
  }, []);
  if (all.length === 0) return <Empty icon="list" title={t("menu_empty")} />;
  return (
    <>
      {isOrderable(restaurantOf(menu.restaurant_id).value) && <Recommended menu={menu} />}
      {sections.length > 1 && <CategoryBar sections={sections} />}
      {hidden > 0 && (
        <p class="side left-out" role="status">
          <span class="grow">
            {t("dishes_left_out", { count: hidden })}
            {lacksStatements && <span class="small detail">{t("not_stated_left_out")}</span>}
          </span>
          <Button
            kind="quiet"
            onPress={() => {
              showAll.value = !showAll.value;
            }}
          >
            {showAll.value ? t("hide_again") : t("show_all")}
          </Button>
        </p>
      )}
      {sections.map((section) => (
        <section key={section.id} id={sectionId(section.id)} aria-label={section.title}>
          <h2>
            <bdi>{section.title}</bdi>
          </h2>
          <ul class="dish-rows">
            {section.dishes.map((one) => (
              <DishRow
                key={one.dish_id}
                menu={menu}
                dish={one}
                name={name}
                onOpen={() => {
                  open.value = one.dish_id;
                }}
              />
            ))}
          </ul>
        </section>
      ))}
      {dish && (
        <DishSheet
          key={dish.dish_id}
          menu={menu}
          dish={dish}
          name={name}
          onClose={() => {
            open.value = undefined;
          }}
        />
      )}
    </>
  );
};
