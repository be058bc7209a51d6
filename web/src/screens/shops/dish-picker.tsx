/** Chooses dishes for a caller, with the questions and notes of the customers' menu. */

import { contentsOf } from "../../core/food/contents.ts";
import { groupsOf } from "../../core/food/options.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { BasketLine, Dish, Fulfilment, Menu } from "../../core/schema.ts";
import { t as menuText } from "../../core/texts/customer-menu/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { ContentsNote } from "../dishes/contents-note.tsx";
import { inWords, shownLines, whyNot } from "../dishes/menus.ts";
import { priceOf } from "../dishes/prices.ts";
import { defaultsOf, isAnswered, Question } from "../dishes/question.tsx";
import { useFields } from "./parts.tsx";

const SHOWN_DISHES = 60;

type DishPicker = {
  menu: Menu;
  fulfilment: Fulfilment;
  at: number;
  basket: BasketLine[];
  onChange: (basket: BasketLine[]) => void;
  /** Dish whose options are being chosen. It is not in the basket yet. */
  asked?: Dish;
  onAsk: (dish?: Dish) => void;
};

const folded = (text: string) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().trim();

export const DishPicker = ({
  menu,
  fulfilment,
  at,
  basket,
  onChange,
  asked,
  onAsk,
}: DishPicker) => {
  const [{ typed }, set] = useFields({ typed: "" });
  const add = (line: BasketLine) => {
    onChange([...basket, line]);
    set({ typed: "" });
    onAsk();
  };
  const recount = (line: BasketLine, quantity: number) =>
    onChange(
      basket.map((it) => (it === line ? { ...it, quantity } : it)).filter((it) => it.quantity),
    );
  const choose = (dish: Dish) => {
    if (groupsOf(menu, dish).length > 0) return onAsk(dish);
    const same = basket.find((it) => it.dish_id === dish.dish_id);
    return same
      ? recount(same, (same.quantity ?? 1) + 1)
      : add({ dish_id: dish.dish_id, quantity: 1 });
  };
  const dishes = new Map(menu.dishes.map((it) => [it.dish_id, it]));
  const found = menu.categories
    .flatMap((category) =>
      category.dish_ids.flatMap((id) => dishes.get(id) ?? []).map((dish) => ({ category, dish })),
    )
    .filter(({ dish }) => !dish.hidden && folded(inWords(dish.title)).includes(folded(typed)))
    .slice(0, SHOWN_DISHES);
  const row = (dish: Dish) => {
    const why = whyNot(menu, dish, at);
    return (
      <Row
        key={dish.dish_id}
        title={<bdi>{inWords(dish.title)}</bdi>}
        detail={why ? menuText(why) : <ContentsNote of={contentsOf(dish)} />}
        end={money(inCurrency(priceOf(dish, fulfilment, at)))}
        onPress={why ? undefined : () => choose(dish)}
      />
    );
  };
  return (
    <>
      {asked ? (
        <DishQuestions menu={menu} dish={asked} onAdd={add} onBack={() => onAsk()} />
      ) : (
        <>
          <Field
            type="search"
            icon="search"
            label={shop("find_dish")}
            value={{ value: typed }}
            onInput={(typed) => set({ typed })}
          />
          <div class="shop-dishes">
            {[...new Set(found.map((it) => it.category))].map((category) => (
              <div key={category.category_id}>
                <h3>
                  <bdi>{inWords(category.title)}</bdi>
                </h3>
                <Rows>
                  {found.filter((it) => it.category === category).map((it) => row(it.dish))}
                </Rows>
              </div>
            ))}
          </div>
        </>
      )}
      {shownLines(menu, basket, fulfilment, at).map(({ line, title, options }, place) => (
        <div key={place} class="side">
          <bdi class="grow">
            <b>{title}</b> {options}
          </bdi>
          <Stepper
            name={title}
            value={line.quantity ?? 1}
            most={99}
            onChange={(quantity) => recount(line, quantity)}
          />
        </div>
      ))}
    </>
  );
};

type DishQuestions = {
  menu: Menu;
  dish: Dish;
  onAdd: (line: BasketLine) => void;
  onBack: () => void;
};

const DishQuestions = ({ menu, dish, onAdd, onBack }: DishQuestions) => {
  const groups = groupsOf(menu, dish);
  const [{ options, isAsked }, set] = useFields({
    options: groups.flatMap((it) => defaultsOf(it)),
    isAsked: false,
  });
  const add = () => {
    if (!groups.every((it) => isAnswered(it, options))) return set({ isAsked: true });
    const empty = groups.filter(
      (it) =>
        defaultsOf(it).length > 0 &&
        !it.options.some((one) => options.some((chosen) => chosen.option_id === one.option_id)),
    );
    onAdd({
      dish_id: dish.dish_id,
      quantity: 1,
      options,
      none_of: empty.map((it) => it.option_group_id),
    });
  };
  return (
    <div class="card stack">
      <bdi class="strong">{inWords(dish.title)}</bdi>
      {groups.map((it) => (
        <Question
          key={it.option_group_id}
          group={it}
          chosen={options}
          isAsked={isAsked}
          onChange={(options) => set({ options })}
        />
      ))}
      <div class="side shop-add">
        <Button onPress={onBack}>{shared("back")}</Button>
        <Button kind="main" onPress={add}>
          {shop("add")}
        </Button>
      </div>
    </div>
  );
};
