/** Results of a search: restaurants and dishes, with hints on how the words were understood. */

import { useSignal } from "@preact/signals";
import { list, money } from "../../core/format.ts";
import { answer, call } from "../../core/nodes.ts";
import type { DishFound, Point, RestaurantSummary, SearchAnswer } from "../../core/schema.ts";
import { t as first } from "../../core/texts/customer/index.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { Shown } from "../../start/shown.tsx";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { pages } from "../pages.ts";
import { wish, wishFor } from "../wish.ts";
import { countChosen, isFiltered, queryAt } from "./chosen.ts";
import { NoMatch } from "./no-match.tsx";
import { cuisineName, RestaurantRow } from "./restaurant-row.tsx";

const LIMIT = 20;
const MOST_ELSEWHERE = 3;

export const Found = ({ words, point }: { words: string; point: Point }) => {
  const query = { q: words, ...queryAt(point), limit: LIMIT };
  const name = `search/${JSON.stringify(query)}`;
  const next = (cursor: string) => call("GET /v1/search", { query: { ...query, cursor } });
  return (
    <Shown<SearchAnswer> key={name} name={name} read={() => answer("GET /v1/search", { query })}>
      {(found) => <Results words={words} found={found} next={next} />}
    </Shown>
  );
};

type Results = {
  words: string;
  found: SearchAnswer;
  next: (cursor: string) => Promise<SearchAnswer>;
};

const Results = ({ words, found, next }: Results) => {
  const more = useSignal<SearchAnswer[]>([]);
  const all = [found, ...more.value];
  const restaurants = all.flatMap((page) => page.restaurants);
  const dishes = all.flatMap((page) => page.dishes);
  const cursor = all.at(-1)?.next_cursor;
  // With filters in the words, these restaurants may only match the filters.
  const elsewhere = found.understood ? [] : (found.elsewhere ?? []).slice(0, MOST_ELSEWHERE);
  const load = async (from: string) => {
    more.value = [...more.value, await next(from)];
  };
  return (
    <>
      <Hints found={found} />
      {restaurants.length + dishes.length === 0 && (
        <Nothing words={words} elsewhere={elsewhere} hasWishes={Boolean(found.understood)} />
      )}
      {restaurants.length > 0 && <Restaurants title={t("restaurants")} of={restaurants} />}
      <Dishes title={t("dishes")} of={dishes} />
      <Dishes title={t("similar_dishes")} of={all.flatMap((page) => page.similar_dishes ?? [])} />
      {cursor && <Button onPress={() => load(cursor)}>{t("more_results")}</Button>}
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
  words: string;
  elsewhere: RestaurantSummary[];
  /** Whether the words contain filters, such as "without nuts". */
  hasWishes: boolean;
};

/** Shown without results. Suggests fewer filters, pickup, or other words. */
const Nothing = ({ words, elsewhere, hasWishes }: Nothing) => {
  if (isFiltered() || countChosen() > 0) return <NoMatch />;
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

const Restaurants = ({ title, of }: { title: string; of: RestaurantSummary[] }) => (
  <section class="stack">
    <h2>{title}</h2>
    <ul class="restaurants">
      {of.map((one) => (
        <RestaurantRow key={one.restaurant_id} restaurant={one} />
      ))}
    </ul>
  </section>
);

const Dishes = ({ title: heading, of }: { title: string; of: DishFound[] }) =>
  of.length === 0 ? null : (
    <section class="stack">
      <h2>{heading}</h2>
      <ul class="restaurants">
        {of.map(({ dish_id, title, price, restaurant, more }) => (
          <RestaurantRow key={dish_id} restaurant={restaurant} dish={dish_id}>
            <b class="found">
              <bdi>{title}</bdi> · <span class="number">{money(price)}</span>
            </b>
            {more > 0 && ` ${t("more_dishes", { count: more })}`}
          </RestaurantRow>
        ))}
      </ul>
    </section>
  );
