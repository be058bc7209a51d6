/** Recommended dishes on the first page, on a menu and under a basket. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { contentsOf } from "../../core/food/contents.ts";
import { groupsOf } from "../../core/food/options.ts";
import type { Menu, Recommendation, Recommendations } from "../../core/schema.ts";
import { t as menuText } from "../../core/texts/customer-menu/index.ts";
import { t } from "../../core/texts/recommended/index.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { inWords, whyNot } from "../../screens/dishes/menus.ts";
import { announce } from "../../ui/layout/toast.tsx";
import { linesOf, putLine } from "../basket-changes.ts";
import { DishSheet } from "../menu/dish-sheet.tsx";
import { isFit } from "../menu/fit.ts";
import { menuOf, readMenu } from "../menu/read.ts";
import { pages } from "../pages.ts";
import { wantedAt } from "../wish.ts";
import { Awaited, dishQuery } from "./for-you.tsx";
import { Shelf } from "./shelf.tsx";

const CARDS = 6;
/** Number of dishes up to which a selection without a reason would only repeat the menu. */
const SHORT_MENU = 12;

/** Returns a dish if it still suits the customer. A stored answer may be older than the menu. */
const suitable = (menu: Menu, id: string) => {
  const dish = menu.dishes.find((one) => one.dish_id === id);
  if (!dish || whyNot(menu, dish, wantedAt()) || contentsOf(dish).age > 0) return undefined;
  return isFit(menu, dish, avoided()) ? dish : undefined;
};

/** Adds a dish to the basket. Returns `false` instead if the customer must see its dialog. */
const addAtOnce = (menu: Menu, { dish_id, restaurant_name }: Recommendation): boolean => {
  const dish = suitable(menu, dish_id);
  if (!dish || groupsOf(menu, dish).length > 0) return false;
  putLine(menu.restaurant_id, restaurant_name, { dish_id, quantity: 1 });
  announce(menuText("added", { dish: inWords(dish.title) }));
  return true;
};

const has = (dishes: Recommendation[], reason: Recommendation["reason"]) =>
  dishes.some((dish) => dish.reason === reason);

/** Dishes of several restaurants. Each leads to its menu. */
export const HomeShelf = ({ dishes }: { dishes: Recommendation[] }) => {
  const isAdding = useRef(false);
  const open = ({ restaurant_id: id, dish_id }: Recommendation) =>
    pages.go(`${pages.to("menu", { id })}?dish=${dish_id}`);
  const add = async (dish: Recommendation) => {
    if (isAdding.current) return;
    const id = dish.restaurant_id;
    isAdding.current = true;
    await menuOf(id).load(readMenu(id));
    isAdding.current = false;
    const menu = menuOf(id).value;
    if (menu && addAtOnce(menu, dish)) pages.go(pages.to("menu", { id }));
    else open(dish);
  };
  const title = t(has(dishes, "order_again") ? "for_you" : "popular_near");
  return <Shelf title={title} dishes={dishes} namesRestaurants onOpen={open} onAdd={add} />;
};

/** Loads the dishes for a basket, and keeps the last ones meanwhile. `undefined` at first. */
const useRecommended = (menu: Menu, basket: string[]): Recommendation[] | undefined => {
  const path = { id: menu.restaurant_id };
  const query = { ...dishQuery(), with: basket.join() || undefined, limit: CARDS };
  const content = contentOf<Recommendations>(`${query.with ? "goes-well" : "popular"}/${path.id}`);
  // Changes during a request share the next one, which must ask for the last basket.
  const newest = useRef(query);
  newest.current = query;
  useEffect(() => {
    void content.refresh(() =>
      answer("GET /v1/restaurants/{id}/recommendations", { path, query: newest.current }),
    );
  }, [content, JSON.stringify(query), menu.version]);
  return content.value?.data ?? (content.error ? [] : undefined);
};

/** Chooses a heading that is true, and the dishes under it. */
const selection = (menu: Menu, all: Recommendation[], forBasket: boolean) => {
  if (forBasket) {
    return {
      title: t(all[0]?.reason === "goes_well" ? "goes_well" : "anything_else"),
      dishes: all,
    };
  }
  const dishes = all.filter((dish) => dish.reason !== "from_menu");
  if (dishes.length > 0) {
    return { title: t(has(dishes, "order_again") ? "for_you" : "popular_here"), dishes };
  }
  return { title: t("from_menu"), dishes: menu.dishes.length > SHORT_MENU ? all : [] };
};

/** Dishes of one restaurant. Without `forBasket` they stay in place while the basket grows. */
export const Recommended = ({ menu, forBasket = false }: { menu: Menu; forBasket?: boolean }) => {
  const opened = useSignal<Recommendation | undefined>();
  const basket = forBasket ? linesOf(menu.restaurant_id).map((line) => line.dish_id) : [];
  const all = useRecommended(menu, basket);
  if (!all) return <Awaited />;
  const left = all.filter(({ dish_id: id }) => !basket.includes(id) && suitable(menu, id));
  const { title, dishes } = selection(menu, left, forBasket);
  const open = (one?: Recommendation) => {
    opened.value = one;
  };
  const add = (one: Recommendation) => addAtOnce(menu, one) || open(one);
  const dish = menu.dishes.find((one) => one.dish_id === opened.value?.dish_id);
  const name = opened.value?.restaurant_name ?? "";
  return (
    <>
      {dishes.length > 0 && (
        <div class="shelf-room">
          <Shelf title={title} dishes={dishes} onOpen={open} onAdd={add} />
        </div>
      )}
      {dish && <DishSheet menu={menu} dish={dish} name={name} onClose={() => open()} />}
    </>
  );
};
