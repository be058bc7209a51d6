/** Row of cards with recommended dishes. */

import { useRef } from "preact/hooks";
import { money } from "../../core/format.ts";
import type { Recommendation } from "../../core/schema.ts";
import { t } from "../../core/texts/recommended/index.ts";
import { inWords } from "../../screens/dishes/menus.ts";
import { Badge, Count } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { linesOf } from "../basket-changes.ts";
import { countOf } from "../baskets.ts";
import { DishPicture } from "../menu/dish-picture.tsx";
import { menuOf } from "../menu/read.ts";
import "./shelf.css";

type Actions = {
  onOpen: (dish: Recommendation) => void;
  onAdd: (dish: Recommendation) => void;
  namesRestaurants?: boolean;
};

type Shelf = Actions & { title: string; dishes: Recommendation[] };

export const Shelf = ({ title, dishes, onAdd, ...actions }: Shelf) => {
  const section = useRef<HTMLElement>(null);
  const add = (dish: Recommendation) => {
    // The card may leave the row, and the keyboard must not lose its place.
    section.current?.focus({ preventScroll: true });
    onAdd(dish);
  };
  return (
    <section ref={section} class="shelf" aria-label={title} tabIndex={-1}>
      <h2>{title}</h2>
      <ul>
        {dishes.map((dish) => (
          <Card key={dish.dish_id} dish={dish} onAdd={add} {...actions} />
        ))}
      </ul>
    </section>
  );
};

/** Facts by which the menu chooses the drawing of a dish, if the menu is loaded. */
const hintsOf = ({ restaurant_id, dish_id }: Recommendation) => {
  const menu = menuOf(restaurant_id).value;
  const diet = menu?.dishes.find((one) => one.dish_id === dish_id)?.diet;
  return {
    category: inWords(menu?.categories.find((one) => one.dish_ids.includes(dish_id))?.title),
    isVegetarian: diet?.some((one) => one === "vegan" || one === "vegetarian"),
  };
};

const Card = ({ dish, onOpen, onAdd, namesRestaurants }: Actions & { dish: Recommendation }) => {
  const title = inWords(dish.title);
  const count = countOf(linesOf(dish.restaurant_id).filter((one) => one.dish_id === dish.dish_id));
  const label = t("to_basket", { dish: title });
  return (
    <li>
      <button type="button" class="shelf-card" onClick={() => onOpen(dish)}>
        <DishPicture photo={dish.picture} title={title} size="large" always {...hintsOf(dish)} />
        <bdi class="strong">{title}</bdi>
        {namesRestaurants && <bdi class="soft small">{dish.restaurant_name}</bdi>}
        <span class="number">{money(dish.price)}</span>
        {dish.reason === "order_again" && <Badge kind="good">{t("order_again")}</Badge>}
        {dish.reason === "popular" && <Badge>{t("popular")}</Badge>}
      </button>
      <button type="button" class="shelf-add" aria-label={label} onClick={() => onAdd(dish)}>
        {count > 0 ? <Count value={count} /> : <Icon name="add" />}
      </button>
    </li>
  );
};
