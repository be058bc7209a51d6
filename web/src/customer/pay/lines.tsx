/**
 * Basket on the payment page. Lines can be changed here, and lines with a problem can be corrected.
 */

import { useSignal } from "@preact/signals";
import type { Contents } from "../../core/food/contents.ts";
import { inCurrency, list, money } from "../../core/format.ts";
import type { Menu, Money, Quote, ReceiptLine } from "../../core/schema.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t as menuText } from "../../core/texts/customer-menu/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { allergenWords } from "../../screens/dishes/allergens.ts";
import { ContentsNote, isRisky } from "../../screens/dishes/contents-note.tsx";
import { type ShownLine, shownLines, whyNot } from "../../screens/dishes/menus.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { Icon } from "../../ui/icon.tsx";
import { linesOf, MOST_OF_ONE, putLines, setQuantity } from "../basket-changes.ts";
import { DishSheet } from "../menu/dish-sheet.tsx";
import { OfferNotes } from "../menu/offers.tsx";
import { menuOf } from "../menu/read.ts";
import { changesAt } from "../order/ordering.ts";
import { pages } from "../pages.ts";
import { restaurantOf } from "../restaurant.ts";
import { wantedAt, wish } from "../wish.ts";
import { allergiesOf } from "./allergies.tsx";
import type { Answer, LineTrouble } from "./answers.ts";
import { Part } from "./part.tsx";

type Lines = {
  id: string;
  answer: Answer | undefined;
  problem: string | undefined;
  /** `undefined` until the server has priced this basket. */
  quote: Quote | undefined;
  /** Lines with the prices of the server. */
  priced: ReceiptLine[] | undefined;
  /** Allergens and age of each line. */
  contents: Contents[];
};

/** Lines of a long basket that are shown at first, so that the fees stay near. */
const FIRST_LINES = 2;

/** Explains why a line cannot be ordered. */
const troubleOf = (menu: Menu, { line }: ShownLine, trouble: LineTrouble): string => {
  if (trouble !== "wrong") return t(trouble);
  const dish = menu.dishes.find(({ dish_id }) => dish_id === line.dish_id);
  if (!dish) return t("line_gone");
  return whyNot(menu, dish, wantedAt()) === "not_then" ? t("line_not_then") : t("line_options");
};

export const Lines = ({ id, answer, problem, quote, priced, contents }: Lines) => {
  const open = useSignal<number | undefined>();
  const isWhole = useSignal(false);
  const menu = menuOf(id).value;
  const name = restaurantOf(id).value?.name ?? "";
  if (!menu) return null;
  const lines = linesOf(id);
  const shown = shownLines(menu, lines, wish().fulfilment, wantedAt());
  const troubles = answer?.about === "lines" ? answer.lines : {};
  const isOurs = answer?.about === "lines" || answer?.about === "minimum";
  const keepOthers = () =>
    putLines(
      id,
      name,
      lines.filter((_, place) => !troubles[place]),
    );
  const more = (
    <ButtonLink kind="quiet" icon="add" href={pages.to("menu", { id })}>
      {t("add_more")}
    </ButtonLink>
  );
  const hasTroubles = Object.keys(troubles).length > 0;
  const isShort = !(isWhole.value || isOurs || contents.some((it) => isRisky(it, allergiesOf(id))));
  const hidden = isShort && shown.length > FIRST_LINES + 1 ? shown.length - FIRST_LINES : 0;
  const line = open.value === undefined ? undefined : lines[open.value];
  const dish = menu.dishes.find(({ dish_id }) => dish_id === line?.dish_id);
  return (
    <Part
      title={t("basket")}
      tools={more}
      problem={isOurs ? problem : undefined}
      answers={hasTroubles && <Button onPress={keepOthers}>{t("without_these")}</Button>}
    >
      <Changes id={id} />
      <ul class="lines">
        {shown.slice(0, shown.length - hidden).map((one, place) => {
          const trouble = troubles[place];
          return (
            <Line
              key={`${one.line.dish_id}${place}`}
              shown={one}
              contents={contents[place]}
              trouble={trouble && troubleOf(menu, one, trouble)}
              total={priced?.[place]?.total ?? inCurrency(one.total ?? 0)}
              onQuantity={(quantity) => setQuantity(id, place, quantity)}
              onOpen={() => {
                open.value = place;
              }}
            />
          );
        })}
      </ul>
      {hidden > 0 && (
        <Button
          kind="quiet"
          icon="down"
          onPress={() => {
            isWhole.value = true;
          }}
        >
          {checkoutText("all_lines", { count: hidden })}
        </Button>
      )}
      <OfferNotes id={id} quote={quote} />
      {line && dish && (
        <DishSheet
          menu={menu}
          dish={dish}
          name={name}
          line={line}
          place={open.value}
          onClose={() => {
            open.value = undefined;
          }}
        />
      )}
    </Part>
  );
};

type Line = {
  shown: ShownLine;
  contents: Contents | undefined;
  trouble: string | undefined;
  total: Money;
  onQuantity: (quantity: number) => void;
  onOpen: () => void;
};

const Line = ({ shown, contents, trouble, total, onQuantity, onOpen }: Line) => {
  const { line, title, options } = shown;
  return (
    <li class={trouble ? "line asks" : "line"}>
      <button type="button" class="open" onClick={onOpen}>
        <bdi class="strong">{title || t("line_gone")}</bdi>
        {options && <bdi class="soft small detail">{options}</bdi>}
        {contents && <ContentsNote of={contents} />}
        {line.note && (
          <span class="small detail">
            <Icon name="note" /> <bdi>{line.note}</bdi>
          </span>
        )}
        <span class="number small">{money(total)}</span>
      </button>
      <Stepper name={title} value={line.quantity ?? 1} most={MOST_OF_ONE} onChange={onQuantity} />
      {trouble && <p class="problem">{trouble}</p>}
    </li>
  );
};

/** Lists the changes since the earlier order, if the customer repeats one. */
const Changes = ({ id }: { id: string }) => {
  const { changes, allergen_warnings: warnings = [] } = changesAt(id);
  if (changes.length + warnings.length === 0) return null;
  return (
    <ul class="changes small" role="status">
      {warnings.map(({ title: dish, new_allergens: added, allergens_stated: isStated }, place) => (
        <li key={place} class="strong">
          <Icon name="alert" />{" "}
          {added.length > 0 &&
            menuText("new_since", { dish, allergens: list(allergenWords(added)) })}{" "}
          {!isStated && menuText("not_stated_now", { dish })}
        </li>
      ))}
      {changes.map(({ dish_id, title, what, was, now }) => (
        <li key={dish_id}>
          {what === "price" && now
            ? t("price_was", { dish: title, was: money(was), now: money(now) })
            : t("left_out_dish", { dish: title })}
        </li>
      ))}
    </ul>
  );
};
