/** Dialog for a missing dish. The restaurant proposes a replacement, and the customer answers. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { contentsOf, foundIn } from "../../core/food/contents.ts";
import { partsOf, withRefusals } from "../../core/food/options.ts";
import { list, money } from "../../core/format.ts";
import type { Dish, Instead, Menu, Order, ReceiptLine } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { into } from "../into.ts";
import { allergen, contentsWords } from "../menu/allergens.ts";
import { firstAnswers, newAllergens, questions, sold, substitutes } from "../menu/sold.ts";
import { named } from "../words.ts";
import { propose } from "./orders.ts";
import { Problem } from "./problem.tsx";
import { Allergies, Note } from "./ticket.tsx";

/**
 * Number of dishes up to which no search field is shown. It would open the tablet's keyboard above
 * the list.
 */
const FEW = 15;

type Replace = { order: Order; onClose: () => void };

export const ReplaceSheet = ({ order, onClose }: Replace) => {
  const { lines } = order.receipt;
  const place = useSignal(lines.length === 1 ? 0 : undefined);
  const problem = useSignal<string | undefined>();
  const line = place.value === undefined ? undefined : lines[place.value];
  const offer = async (instead: Instead) => {
    problem.value = await propose(order, place.value ?? 0, instead);
    if (!problem.value) onClose();
  };
  useEffect(() => void sold.refresh(), []);
  return (
    <Sheet
      title={line ? t("instead_of", { dish: line.title }) : t("what_is_missing")}
      onClose={onClose}
    >
      <Problem text={problem.value} />
      <Allergies order={order} />
      {line ? (
        <Proposals
          line={line}
          allergies={order.allergies ?? []}
          isOnly={lines.length === 1}
          onOffer={offer}
        />
      ) : (
        <Rows>
          {lines.map((one, at) => (
            <Row
              key={at}
              title={<bdi>{`${one.quantity}× ${one.title}`}</bdi>}
              onPress={() => {
                place.value = at;
              }}
            />
          ))}
        </Rows>
      )}
    </Sheet>
  );
};

type Offering = {
  line: ReceiptLine;
  allergies: string[];
  /** Whether it is the only line. Without it the order is cancelled. */
  isOnly: boolean;
  onOffer: (instead: Instead) => Promise<void>;
};

const Proposals = ({ line, allergies, isOnly, onOffer }: Offering) => {
  const menu = sold.content();
  const chosen = useSignal<Dish | undefined>();
  if (chosen.value && menu.value) {
    return (
      <Chosen
        menu={menu.value}
        allergies={allergies}
        line={line}
        dish={chosen.value}
        onOffer={onOffer}
      />
    );
  }
  const isAllowed = (dish: Dish) => foundIn(contentsOf(dish), allergies).length === 0;
  const fewer = Array.from({ length: line.quantity - 1 }, (_, at) => line.quantity - 1 - at);
  return (
    <>
      <p class="soft">{t("propose_hint")}</p>
      {fewer.map((quantity) => (
        <Button key={quantity} large wide onPress={() => onOffer({ fewer: { quantity } })}>
          {t("only_so_many", { count: quantity })}
        </Button>
      ))}
      {!isOnly && (
        <Button large wide onPress={() => onOffer("remove")}>
          {t("leave_out")}
        </Button>
      )}
      <Loaded
        value={menu.value}
        at={menu.at}
        problem={menu.error === undefined ? undefined : explain(menu.error).text}
        onRetry={sold.refresh}
      >
        {(known) => (
          <Substitutes
            dishes={substitutes(known, line).filter(isAllowed)}
            onChoose={into(chosen)}
          />
        )}
      </Loaded>
    </>
  );
};

const Substitutes = (props: { dishes: Dish[]; onChoose: (dish: Dish) => void }) => {
  const wanted = useText();
  const word = wanted.value.trim().toLowerCase();
  const found = props.dishes
    .filter(({ title }) => named(title).toLowerCase().includes(word))
    // The most expensive ones come first, because they are closest to what was ordered.
    .sort((one, other) => other.price.amount - one.price.amount);
  return (
    <section class="stack">
      <h3>{t("another_dish")}</h3>
      {props.dishes.length > FEW && (
        <Field
          bare
          type="search"
          icon="search"
          label={t("find_dish")}
          placeholder={t("find_dish")}
          value={wanted}
        />
      )}
      {found.length === 0 && <p class="soft">{t("no_substitute")}</p>}
      <Rows>
        {found.map((dish) => (
          <Row
            key={dish.dish_id}
            title={<bdi>{named(dish.title)}</bdi>}
            detail={contentsWords(contentsOf(dish))}
            end={<span class="number">{money(dish.price)}</span>}
            onPress={() => props.onChoose(dish)}
          />
        ))}
      </Rows>
    </section>
  );
};

type Choice = Omit<Offering, "isOnly"> & { menu: Menu; dish: Dish };

/** Dish that was chosen as a replacement, with its differences such as new allergens. */
const Chosen = ({ menu, line, allergies, dish, onOffer }: Choice) => {
  const asked = questions(menu, dish);
  const answers = useSignal(firstAnswers(asked));
  const replace = withRefusals(menu, {
    dish_id: dish.dish_id,
    quantity: line.quantity,
    options: answers.value.map((option_id) => ({ option_id })),
  });
  const contents = contentsOf(...partsOf(menu, replace));
  const barred = list(foundIn(contents, allergies).map(allergen));
  const added = newAllergens(line, contents);
  return (
    <>
      <p class="strong">
        <bdi>{`${line.quantity}× ${named(dish.title)}`}</bdi>
      </p>
      <p role="status">{contentsWords(contents)}</p>
      {barred && <Note urgent text={t("contains_allergy", { allergens: barred })} />}
      {!barred && added.length > 0 && (
        <Note urgent text={t("contains_new", { allergens: list(added.map(allergen)) })} />
      )}
      {asked.map(({ option_group_id: id, title, max, options }) => (
        <AnyOf
          key={id}
          label={named(title)}
          most={max}
          values={answers.value.filter((one) => options.some((option) => option.option_id === one))}
          options={options.map((option) => ({
            value: option.option_id,
            text: <bdi>{named(option.title)}</bdi>,
            detail: contentsWords(contentsOf(option)),
            disabled: option.stock?.state === "out_of_stock",
          }))}
          onChange={(values) => {
            const others = answers.value.filter(
              (one) => !options.some((option) => option.option_id === one),
            );
            answers.value = [...others, ...values];
          }}
        />
      ))}
      <Button kind="main" large wide disabled={barred !== ""} onPress={() => onOffer({ replace })}>
        {t("propose")}
      </Button>
      <p class="soft small">{t("propose_hint")}</p>
    </>
  );
};
