/** Table of the dishes in the preview of a menu file. */

import { money } from "../../core/format.ts";
import type { FileDish, FileSize } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { allergen, diet } from "./allergens.ts";

const BADGES = { added: "good", changed: "warm", unchanged: "plain" } as const;
/** Number of dishes in the preview that are shown at first. */
const SHOWN = 200;

const allergensOf = ({ allergens, no_allergens: isNone }: FileDish | FileSize): string =>
  allergens?.map(allergen).join(", ") || (isNone ? m("file_none") : m("file_not_stated"));

/** Allergens of a dish, and of each size that has others. */
const Allergens = ({ dish }: { dish: FileDish }) => (
  <>
    {allergensOf(dish)}
    {dish.sizes
      ?.filter((size) => allergensOf(size) !== allergensOf(dish))
      .map((size) => (
        <p key={size.name}>
          <bdi>{size.name}</bdi>: {allergensOf(size)}
        </p>
      ))}
  </>
);

/** Diets, minimum age and tax class of a dish, and whether it is hidden. */
const Labels = ({ dish }: { dish: FileDish }) => (
  <p class="side wrap">
    {dish.hidden && <Badge kind="warm">{m("file_is_hidden")}</Badge>}
    {dish.diet?.map((name) => (
      <Badge key={name}>{diet(name)}</Badge>
    ))}
    {dish.min_age && <Badge>{m("file_age", { age: dish.min_age })}</Badge>}
    {dish.tax_class && <Badge>{m("file_tax", { name: dish.tax_class })}</Badge>}
  </p>
);

export const Dishes = ({ all }: { all: FileDish[] }) => (
  <div class="scrolls">
    <table>
      <thead>
        <tr>
          <th scope="col">{m("cell")}</th>
          <th scope="col">{m("name")}</th>
          <th scope="col">{m("category")}</th>
          <th scope="col">{m("price")}</th>
          <th scope="col">{m("allergens")}</th>
          <th scope="col">{m("what_happens")}</th>
        </tr>
      </thead>
      <tbody>
        {all.slice(0, SHOWN).map((dish) => (
          <tr key={dish.cell}>
            <td class="soft number">{dish.cell}</td>
            <td>
              <bdi class="strong">{dish.name}</bdi>
              {dish.sizes?.map(({ name, price }) => (
                <p key={name} class="soft">
                  <bdi>{name}</bdi> {money(price)}
                </p>
              ))}
              <Labels dish={dish} />
            </td>
            <td>
              <bdi>{dish.category}</bdi>
            </td>
            <td class="number">{dish.price ? money(dish.price) : m("no_price")}</td>
            <td>
              <Allergens dish={dish} />
            </td>
            <td>
              <Badge kind={BADGES[dish.change]}>{m(`file_is_${dish.change}`)}</Badge>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
    {all.length > SHOWN && <p class="soft">{m("and_more", { count: all.length - SHOWN })}</p>}
  </div>
);
