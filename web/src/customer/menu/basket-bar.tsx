/**
 * Basket on the page of a menu: a bar on a phone, and the full basket beside the menu on a wide
 * screen.
 */

import { inCurrency, money } from "../../core/format.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { ContentsNote } from "../../screens/dishes/contents-note.tsx";
import { shownLines, sumOf } from "../../screens/dishes/menus.ts";
import { Count } from "../../ui/badge.tsx";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { linesOf, MOST_OF_ONE, setQuantity } from "../basket-changes.ts";
import { countOf } from "../baskets.ts";
import { isOrderable } from "../find/sample.ts";
import { pages } from "../pages.ts";
import { restaurantOf } from "../restaurant.ts";
import { wantedAt, wish } from "../wish.ts";
import { contentsOfLine } from "./fit.ts";
import { OfferNotes, offerNotes, useOffers } from "./offers.tsx";
import { menuOf } from "./read.ts";

export const BasketBar = ({ id }: { id: string }) => {
  useOffers(id);
  const menu = menuOf(id).value;
  const lines = linesOf(id);
  if (!menu || !isOrderable(restaurantOf(id).value)) return null;
  const { fulfilment } = wish();
  const shown = shownLines(menu, lines, fulfilment, wantedAt());
  const sum = sumOf(shown);
  const least = restaurantOf(id).value?.minimum.amount ?? 0;
  const lacking = fulfilment === "delivery" && sum < least ? least - sum : 0;
  const count = countOf(lines);
  const href = pages.to("pay", { id });
  const lack = lacking > 0 && t("lacking", { amount: money(inCurrency(lacking)) });
  const note = lack || offerNotes(id)[0];
  return (
    <aside class={count > 0 ? "basket" : "basket bare"} aria-label={t("basket")}>
      <div class="whole card stack">
        <h2>{t("basket")}</h2>
        {count === 0 && <p class="soft">{t("basket_empty")}</p>}
        <ul class="stack">
          {shown.map(({ line, title, options, total }, place) => (
            <li key={`${line.dish_id}${place}`} class="side">
              <span class="grow">
                <bdi>{title || t("gone")}</bdi>
                {options && <bdi class="soft small detail">{options}</bdi>}
                <ContentsNote of={contentsOfLine(menu, line)} />
                <span class="number small detail">{money(inCurrency(total ?? 0))}</span>
              </span>
              <Stepper
                name={title}
                value={line.quantity ?? 1}
                most={MOST_OF_ONE}
                onChange={(quantity) => setQuantity(id, place, quantity)}
              />
            </li>
          ))}
        </ul>
        {lack && <p class="small soft">{lack}</p>}
        <OfferNotes id={id} />
        {count > 0 && (
          <ButtonLink kind="main" large wide href={href}>
            {t("to_pay", { amount: money(inCurrency(sum)) })}
          </ButtonLink>
        )}
      </div>
      {count > 0 && (
        <a class="bar" href={href}>
          <Count value={count} />
          <span class="grow">
            {t("view_basket")}
            {note && <span class="small detail">{note}</span>}
          </span>
          <span class="number">{money(inCurrency(sum))}</span>
        </a>
      )}
    </aside>
  );
};
