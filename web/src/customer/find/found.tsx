/** Results of a search: restaurants and dishes, with hints on how the words were understood. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { cuisineName } from "../../core/food/cuisines.ts";
import { list, money } from "../../core/format.ts";
import type { DishFound, Point, RestaurantSummary, SearchAnswer } from "../../core/schema.ts";
import { t as first } from "../../core/texts/customer-find/index.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { t as store } from "../../core/texts/storefront/index.ts";
import { allergenWords } from "../../screens/dishes/allergens.ts";
import { avoid, avoided } from "../../screens/dishes/avoid.ts";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { DishPicture } from "../menu/dish-picture.tsx";
import { lacksCourier } from "../order/arrival.ts";
import { pages } from "../pages.ts";
import { ListShortage } from "../shortage.tsx";
import { wish, wishFor } from "../wish.ts";
import { countChosen, isFiltered, queryAt } from "./chosen.ts";
import { NoMatch } from "./no-match.tsx";
import { Facts, RestaurantList } from "./restaurant-row.tsx";
import { blocksSamples } from "./sample.ts";
import "./found.css";

const LIMIT = 20;
const MOST_ELSEWHERE = 3;

export const Found = ({ words, point }: { words: string; point: Point }) => {
  const query = { q: words, ...queryAt(point), limit: LIMIT };
  const name = `search/${JSON.stringify(query)}`;
  const next = (cursor: string) => call("GET /v1/search", { query: { ...query, cursor } });
  const read = () => answer("GET /v1/search", { query });
  return (
    <Shown<SearchAnswer> key={name} name={name} read={read}>
      {(found) => {
        const all = [...found.restaurants, ...found.dishes.map((dish) => dish.restaurant)];
        return (
          <>
            <ListShortage of={all} name={name} read={read} />
            <Results
              key={`${all.some(lacksCourier)}`}
              words={words}
              point={point}
              found={found}
              next={next}
            />
          </>
        );
      }}
    </Shown>
  );
};

type Samples = { words: string; point: Point; otherwise: ComponentChildren };

/** Matching restaurants that take no orders yet. Their dishes are invented, and so left out. */
const Samples = ({ words, point, otherwise }: Samples) => {
  const query = { q: words, ...queryAt(point), sample: true, limit: LIMIT };
  const read = () => answer("GET /v1/search", { query });
  const found = useContent<SearchAnswer>(`search/${JSON.stringify(query)}`, read).value;
  if (!found?.restaurants.length) return <>{otherwise}</>;
  return <RestaurantList title={first("no_orders_yet")} of={found.restaurants} />;
};

/** Adds the allergens of the search text to the chosen ones, so that menus warn of them too. */
const keepAllergens = ({ without = [] }: SearchAnswer) => {
  const { allergens } = avoided();
  const added = without.filter((one) => !allergens.includes(one));
  if (added.length === 0) return;
  avoid({ allergens: [...allergens, ...added] });
  toast({ text: store("allergens_kept", { allergens: list(allergenWords(added)) }) });
};

type Results = {
  point: Point;
  words: string;
  found: SearchAnswer;
  next: (cursor: string) => Promise<SearchAnswer>;
};

const Results = ({ words, point, found, next }: Results) => {
  const more = useSignal<SearchAnswer[]>([]);
  const all = [found, ...more.value];
  const restaurants = all.flatMap((page) => page.restaurants);
  const dishes = all.flatMap((page) => page.dishes);
  const cursor = all.at(-1)?.next_cursor;
  // With filters in the words, these restaurants may only match the filters.
  const elsewhere = found.understood ? [] : (found.elsewhere ?? []).slice(0, MOST_ELSEWHERE);
  const nothing = restaurants.length + dishes.length === 0 && (
    <Nothing
      words={words}
      point={point}
      elsewhere={elsewhere}
      hasWishes={Boolean(found.understood)}
    />
  );
  const onOpen = () => keepAllergens(found);
  const load = async (from: string) => {
    more.value = [...more.value, await next(from)];
  };
  return (
    <>
      <Hints found={found} />
      <div class={dishes.length > 0 ? "in-a-row" : undefined} hidden={restaurants.length === 0}>
        <RestaurantList title={t("restaurants")} of={restaurants} onOpen={onOpen} />
      </div>
      <Dishes title={t("dishes")} of={dishes} onOpen={onOpen} />
      <Dishes
        title={t("similar_dishes")}
        of={all.flatMap((page) => page.similar_dishes ?? [])}
        onOpen={onOpen}
      />
      {cursor && <Button onPress={() => load(cursor)}>{t("more_results")}</Button>}
      {blocksSamples() ? <Samples words={words} point={point} otherwise={nothing} /> : nothing}
    </>
  );
};

const Hints = ({ found }: { found: SearchAnswer }) => {
  const { did_you_mean: other, understood, cuisine, left_out: left } = found;
  return (
    <>
      {other && (
        <p>
          {t.parts("did_you_mean", {
            words: (
              <a href={pages.to("find", {}, { q: other })}>
                <bdi>{other}</bdi>
              </a>
            ),
          })}
        </p>
      )}
      {understood && <p class="soft">{t("understood", { words: understood })}</p>}
      {cuisine && <p class="soft">{t("only_cuisine", { cuisine: cuisineName(cuisine) })}</p>}
      {!cuisine && left.length > 0 && (
        <p class="soft">{t("left_out", { words: left.join(" ") })}</p>
      )}
    </>
  );
};

type Nothing = {
  point: Point;
  words: string;
  elsewhere: RestaurantSummary[];
  /** Whether the words contain filters, such as "without nuts". */
  hasWishes: boolean;
};

/** Shown without results. Suggests fewer filters, pickup, or other words. */
/** Blames the filters only if the search finds something without them. */
const Nothing = (props: Nothing) => {
  if (!isFiltered() && countChosen() === 0) return <Unsold {...props} />;
  const { fulfilment, at, sample } = queryAt(props.point);
  const query = { q: props.words, ...props.point, fulfilment, at, sample, limit: 1 };
  return (
    <Shown<SearchAnswer>
      name={`search/${JSON.stringify(query)}`}
      read={() => answer("GET /v1/search", { query })}
    >
      {({ restaurants, dishes }) =>
        restaurants.length + dishes.length > 0 ? <NoMatch /> : <Unsold {...props} />
      }
    </Shown>
  );
};

const Unsold = ({ words, elsewhere, hasWishes }: Nothing) => {
  if (elsewhere.length > 0 && wish().fulfilment === "delivery") {
    const pickUp = () => wishFor({ fulfilment: "pickup" });
    const action = <Button onPress={pickUp}>{first("pick_up")}</Button>;
    return (
      <Empty icon="map" title={t("nothing_found", { words })} action={action}>
        {t("elsewhere", { names: list(elsewhere.map(({ name }) => name)) })}
      </Empty>
    );
  }
  const action = <Button onPress={() => pages.go(pages.to("find"))}>{t("show_all")}</Button>;
  return (
    <Empty icon="search" title={t("nothing_found", { words })} action={action}>
      {t("nothing_found_hint")} {hasWishes && first("only_stated")}
    </Empty>
  );
};

type Dishes = { title: string; of: DishFound[]; onOpen: () => void };

const Dishes = ({ title: heading, of, onOpen }: Dishes) =>
  of.length === 0 ? null : (
    <section class="stack">
      <h2>{heading}</h2>
      <ul class="restaurants found">
        {of.map(({ dish_id: dish, title, price, picture, restaurant, more }) => (
          <li key={dish}>
            <a
              class={restaurant.open ? "restaurant" : "restaurant shut"}
              href={pages.to("menu", { id: restaurant.restaurant_id }, { dish })}
              onClick={onOpen}
              onAuxClick={onOpen}
            >
              <span class="grow">
                <bdi class="title">{title}</bdi>
                <b class="number">{money(price)}</b>{" "}
                {more > 0 && <span class="soft small">{t("more_dishes", { count: more })}</span>}
                <bdi class="said soft">{restaurant.name}</bdi>
                <Facts of={restaurant} />
              </span>
              <DishPicture photo={picture} title={title} size="large" />
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
