/** Dialog for a dish, with its description, options, and a note for the restaurant. */

import { type Signal, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Contents } from "../../core/food/contents.ts";
import { groupsOf } from "../../core/food/options.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { BasketLine, Dish, IfUnavailable, Menu, OptionGroup } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { t as store } from "../../core/texts/storefront/index.ts";
import { ContentsNote, isRisky, RiskWarning } from "../../screens/dishes/contents-note.tsx";
import { inWords, whyNot } from "../../screens/dishes/menus.ts";
import { type Chosen, unitOf } from "../../screens/dishes/prices.ts";
import { defaultsOf, isAnswered, Question } from "../../screens/dishes/question.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Picture } from "../../ui/pictures/picture.tsx";
import { MOST_OF_ONE, putLine } from "../basket-changes.ts";
import { isOrderable } from "../find/sample.ts";
import { LikeDish } from "../me/liked-dishes.tsx";
import { photoOf } from "../pictures.ts";
import { restaurantOf } from "../restaurant.ts";
import { wantedAt, wish } from "../wish.ts";
import { contentsOfLine, dietsOf } from "./fit.ts";
import { ReportButton } from "./report.tsx";

const NOTE_LETTERS = 200;

type Shown = {
  menu: Menu;
  dish: Dish;
  /** Name of the restaurant. */
  name: string;
  onClose: () => void;
  /** Line of the basket that is being changed, and its position. */
  line?: BasketLine;
  place?: number;
  /** Takes the line in place of the basket. */
  onAdd?: (line: BasketLine) => void;
};

/** Description, calories and diets of a dish. `contents` include the chosen options. */
const Facts = ({ dish, contents }: { dish: Dish; contents: Contents }) => (
  <>
    {inWords(dish.description) && (
      <p class="soft">
        <bdi>{inWords(dish.description)}</bdi>
      </p>
    )}
    <p class="small">
      <ContentsNote of={contents} />
      {dish.calories ? t("calories", { count: dish.calories }) : null}
    </p>
    <p class="side wrap badges">
      {dietsOf(dish, contents).map((name) => (
        <Badge key={name} kind="good">
          {t.find(name) ?? name}
        </Badge>
      ))}
    </p>
  </>
);

/** Fields for a note to the restaurant, and for what it should do if the dish is sold out. */
const Wishes = ({ note, instead }: { note: Signal<string>; instead: Signal<IfUnavailable> }) => (
  <>
    <Field
      label={t("note")}
      optional
      lines={2}
      value={note}
      maxLength={NOTE_LETTERS}
      placeholder={t("note_example")}
    />
    <OneOf
      label={t("if_unavailable")}
      value={instead.value}
      options={[
        { value: "remove", text: t("if_remove") },
        { value: "substitute", text: t("if_substitute") },
        { value: "cancel_order", text: t("if_cancel") },
      ]}
      onChange={(value) => {
        instead.value = value;
      }}
    />
  </>
);

/** Scrolls to the first required option that was not chosen, and sets the focus there. */
const goTo = (body: HTMLElement | null, { option_group_id: id }: OptionGroup) => {
  const question = body?.querySelector(`[data-group="${id}"]`);
  question?.scrollIntoView({ block: "center", behavior: "smooth" });
  question?.querySelector<HTMLElement>("input:enabled, button:enabled")?.focus();
};

export const DishSheet = ({ menu, dish, name, onClose, line, place, onAdd }: Shown) => {
  const groups = groupsOf(menu, dish);
  // Required options come first.
  const questions = [...groups].sort((a, b) => Number(b.min > 0) - Number(a.min > 0));
  const chosen = useSignal<Chosen[]>(line?.options ?? groups.flatMap(defaultsOf));
  const quantity = useSignal(line?.quantity ?? 1);
  const note = useText(line?.note ?? "");
  const instead = useSignal<IfUnavailable>(line?.if_unavailable ?? "remove");
  const isAsked = useSignal(false);
  const body = useRef<HTMLDivElement>(null);
  const why = whyNot(menu, dish, wantedAt());
  const unit = unitOf(menu, dish, chosen.value, wish().fulfilment, wantedAt());
  const price = money(inCurrency(unit * quantity.value));
  const contents = contentsOfLine(menu, { dish_id: dish.dish_id, options: chosen.value });
  const adding = isRisky(contents) ? "add_anyway" : "add_for";

  const add = () => {
    const open = questions.find((group) => !isAnswered(group, chosen.value));
    isAsked.value = open !== undefined;
    if (open) return goTo(body.current, open);
    const wanted: BasketLine = {
      dish_id: dish.dish_id,
      quantity: quantity.value,
      options: chosen.value,
      note: note.value.trim() || undefined,
      if_unavailable: instead.value === "remove" ? undefined : instead.value,
    };
    if (onAdd) onAdd(wanted);
    else putLine(menu.restaurant_id, name, wanted, place);
    onClose();
  };
  const restaurant = restaurantOf(menu.restaurant_id).value;
  const refusal = isOrderable(restaurant) ? why && t(why) : store("sample_blocked");
  const foot = refusal ? (
    <p class="strong grow">{refusal}</p>
  ) : (
    <div class="stack grow">
      <RiskWarning of={[contents]} />
      <div class="side">
        <Stepper
          name={inWords(dish.title)}
          value={quantity.value}
          least={1}
          most={MOST_OF_ONE}
          onChange={(value) => {
            quantity.value = value;
          }}
        />
        <Button kind="main" wide large onPress={add}>
          {t(line ? "change_for" : adding, { price })}
        </Button>
      </div>
    </div>
  );
  return (
    <Sheet
      title={inWords(dish.title)}
      onClose={onClose}
      foot={foot}
      head={dish.image && <Picture {...photoOf(dish.image)} size="wide" />}
    >
      <div ref={body} class="stack dish-sheet">
        {restaurant?.sample && <p class="card notice small">{store("sample_hint")}</p>}
        <Facts dish={dish} contents={contents} />
        {isOrderable(restaurant) &&
          questions.map((group) => (
            <Question
              key={group.option_group_id}
              group={group}
              chosen={chosen.value}
              isAsked={isAsked.value}
              onChange={(next) => {
                chosen.value = next;
              }}
            />
          ))}
        {!refusal && <Wishes note={note} instead={instead} />}
        <LikeDish restaurant_id={menu.restaurant_id} dish_id={dish.dish_id} />
        <ReportButton
          restaurant_id={menu.restaurant_id}
          id={dish.dish_id}
          kinds={dish.image ? ["dish", "picture"] : ["dish"]}
        />
      </div>
    </Sheet>
  );
};
