/** Dish on the menu. A tap adds it to the basket, or opens a dialog for options and warnings. */

import { contentsOf } from "../../core/food/contents.ts";
import { groupsOf } from "../../core/food/options.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { Dish, Menu } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { Caution, ContentsNote, isRisky } from "../../screens/dishes/contents-note.tsx";
import { inWords, whyNot } from "../../screens/dishes/menus.ts";
import { priceOf } from "../../screens/dishes/prices.ts";
import { Badge, Count } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { announce } from "../../ui/layout/toast.tsx";
import { linesOf, putLine } from "../basket-changes.ts";
import { countOf } from "../baskets.ts";
import { isOrderable } from "../find/sample.ts";
import { restaurantOf } from "../restaurant.ts";
import { wantedAt, wish } from "../wish.ts";
import { DishPicture } from "./dish-picture.tsx";
import { hasRiskyOptions } from "./fit.ts";
import { DishOffer } from "./offers.tsx";

type Shown = {
  menu: Menu;
  dish: Dish;
  /** Name of the restaurant. */
  name: string;
  onOpen: () => void;
};

/** Diets that are shown as icons, if the restaurant has declared them. */
const MARKED = ["vegan", "vegetarian"] as const;

export const DishRow = ({ menu, dish, name, onOpen }: Shown) => {
  const why = whyNot(menu, dish, wantedAt());
  const title = inWords(dish.title);
  const words = inWords(dish.description);
  const mark = MARKED.find((one) => dish.diet?.includes(one));
  const category = menu.categories.find(({ dish_ids: ids }) => ids.includes(dish.dish_id));
  const lines = linesOf(menu.restaurant_id).filter((line) => line.dish_id === dish.dish_id);
  const count = countOf(lines);
  const contents = contentsOf(dish);
  const asks = groupsOf(menu, dish).length > 0 || contents.age > 0 || isRisky(contents);
  const add = () => {
    if (asks) return onOpen();
    putLine(menu.restaurant_id, name, { dish_id: dish.dish_id, quantity: 1 });
    announce(t("added", { dish: title }));
  };
  return (
    <li id={`dish-${dish.dish_id}`} class={why ? "dish shut" : "dish"}>
      <button type="button" class="open" onClick={onOpen}>
        <span class="grow">
          <bdi class="title">{title}</bdi>
          {words && <bdi class="words soft">{words}</bdi>}
          <ContentsNote of={contents} />
          {!isRisky(contents) && hasRiskyOptions(menu, dish, avoided().allergens) && (
            <Caution text={t("risky_options")} />
          )}
          <span class="facts">
            <span class="number strong">
              {money(inCurrency(priceOf(dish, wish().fulfilment, wantedAt())))}
            </span>
            {why && <Badge icon="clock">{t(why)}</Badge>}
            {!why && <DishOffer id={menu.restaurant_id} dish={dish.dish_id} />}
            {!why && mark && <Badge kind="good">{t(mark)}</Badge>}
          </span>
        </span>
        <DishPicture
          photo={dish.image}
          title={title}
          category={inWords(category?.title)}
          isVegetarian={mark !== undefined}
          size="large"
        />
      </button>
      {!why && isOrderable(restaurantOf(menu.restaurant_id).value) && (
        <button
          type="button"
          class="add"
          aria-label={
            count > 0 ? t("add_another", { dish: title, count }) : t("add_dish", { dish: title })
          }
          onClick={add}
        >
          {count > 0 ? <Count value={count} /> : <Icon name="add" />}
        </button>
      )}
    </li>
  );
};
