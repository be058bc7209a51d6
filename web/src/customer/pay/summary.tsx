/** Fees, total price, and the button for ordering. They are always visible. */

import type { ComponentChildren } from "preact";
import type { Contents } from "../../core/food/contents.ts";
import { inCurrency, money, span } from "../../core/format.ts";
import { account } from "../../core/login/session.ts";
import type { CourierShortage, Quote } from "../../core/schema.ts";
import { t as courierText } from "../../core/texts/availability/index.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { RiskWarning } from "../../screens/dishes/contents-note.tsx";
import { shownLines, sumOf } from "../../screens/dishes/menus.ts";
import { LegalConsent } from "../../screens/login/consent.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Receipt } from "../../ui/money.tsx";
import { linesOf } from "../basket-changes.ts";
import { menuOf } from "../menu/read.ts";
import { feesOf } from "../order/receipt.ts";
import { restaurantOf } from "../restaurant.ts";
import { shortageWords } from "../shortage.tsx";
import { wantedAt, wish } from "../wish.ts";
import { allergiesOf } from "./allergies.tsx";
import type { Pricing } from "./pricing.ts";

type Summary = {
  id: string;
  pricing: Pricing;
  /** Allergens and age of each line. */
  contents: Contents[];
  tip: number;
  /** Error that is about no other section of the page. */
  problem: string | undefined;
  lost: string | undefined;
  isMissingDoor: boolean;
  /** True while a section of the page asks for another choice. */
  hasConflict?: boolean;
  shortage?: CourierShortage;
  /** Name of the chosen way to pay. */
  means?: ComponentChildren;
  onOrder: () => Promise<unknown>;
  /** Content below the fees. */
  children?: ComponentChildren;
};

/** Price of all dishes in the basket, by the menu. */
export const dishesSum = (id: string): number => {
  const menu = menuOf(id).value;
  return menu ? sumOf(shownLines(menu, linesOf(id), wish().fulfilment, wantedAt())) : 0;
};

/** Prices from the menu and the restaurant, until the server has calculated the exact ones. */
const firstLines = (id: string) => {
  const { fulfilment } = wish();
  const fee = fulfilment === "delivery" ? (restaurantOf(id).value?.delivery_fee.amount ?? 0) : 0;
  const lines = [{ text: t("dishes"), amount: inCurrency(dishesSum(id)) }];
  if (fee > 0) lines.push({ text: t("delivery"), amount: inCurrency(fee) });
  return lines;
};

/** Scrolls to the section with the error, which has buttons to correct it. */
const showWhy = () => {
  const part = document.querySelector(".part.asks") ?? document.querySelector(".shortage");
  part?.querySelector("details")?.setAttribute("open", "");
  part?.scrollIntoView({ block: "center", behavior: "smooth" });
  part
    ?.querySelector<HTMLElement>(".answer button, .answer a, .shortage button")
    ?.focus({ preventScroll: true });
};

type State = { isMissingDoor: boolean; isRefused: boolean; isLost: boolean; hasTotal: boolean };

/** Selects the text and the action of the button. */
const nextOf = ({ isMissingDoor, isRefused, isLost, hasTotal }: State) => {
  if (isMissingDoor) return "choose_address";
  if (!account.value) return "go_on";
  if (isRefused) return "look_above";
  if (hasTotal) return "order_for";
  return isLost ? "price_again" : "pricing";
};

const labelOf = (next: ReturnType<typeof nextOf>, total = "", shortage?: CourierShortage) => {
  if (next === "order_for") return checkoutText(next, { total });
  return next === "look_above" && shortage?.refused ? courierText("other_ways") : t(next);
};

/** Repeats a shortage beside the button, where nobody can miss it. */
const Wait = ({ shortage, quote }: { shortage: CourierShortage; quote?: Quote }) => {
  const promised = shortage.why === "busy" && quote?.promised;
  return (
    <p class="changed strong small">
      {promised
        ? courierText("arrives", { window: span(promised.from, promised.to) })
        : shortageWords(shortage)}
    </p>
  );
};

const allFees = (of: Quote["receipt"]) =>
  inCurrency(
    of.delivery_fee.amount -
      of.delivery_discount.amount +
      of.service_fee.amount +
      of.small_order_fee.amount +
      of.bag_fee.amount,
  );

export const Summary = (props: Summary) => {
  const { id, pricing, tip, problem, lost, isMissingDoor, onOrder } = props;
  const quote = pricing.quote.value;
  const total = quote && money(inCurrency(quote.receipt.total.amount + tip));
  const was = pricing.was.value;
  const isRefused = (pricing.refused.value !== undefined && !quote) || props.hasConflict === true;
  // A quote for earlier data can arrive before the request for the next one is sent.
  const isWaiting = !pricing.isCurrent && (pricing.isAsking.value || quote !== undefined);
  const next = nextOf({
    isMissingDoor,
    isRefused,
    isLost: lost !== undefined,
    hasTotal: total !== undefined,
  });
  return (
    <aside class="summary" aria-label={t("total")}>
      <div class="fees card">
        <Receipt lines={quote ? feesOf(quote.receipt, tip) : firstLines(id)} />
        {!account.value && <p class="soft small">{t("total_later")}</p>}
      </div>
      <LegalConsent />
      <div class="below stack">{props.children}</div>
      <div class="act stack">
        <RiskWarning of={props.contents} allergies={allergiesOf(id)} />
        {props.shortage && <Wait shortage={props.shortage} quote={quote} />}
        {was && quote && (
          <p class="changed strong" role="status">
            <Icon name="alert" />
            {t("price_changed", { was: money(was), now: money(quote.receipt.total) })}
          </p>
        )}
        {(problem ?? lost) && (
          <p class="problem" role="alert">
            <Icon name="alert" />
            {problem ?? lost}
          </p>
        )}
        {next === "order_for" && quote && (
          <p class="small">
            {props.means && <b>{props.means} · </b>}
            {checkoutText("with_fees", { amount: money(allFees(quote.receipt)) })}
          </p>
        )}
        <Button
          kind="main"
          large
          wide
          disabled={isWaiting}
          onPress={next === "look_above" ? showWhy : onOrder}
        >
          {labelOf(next, total, props.shortage)}
        </Button>
      </div>
    </aside>
  );
};
