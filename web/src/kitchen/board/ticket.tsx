/** Card of an order with number, time, dishes and notes. It can be read from two metres away. */

import { useComputed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { isRemade } from "../../core/food/rescued.ts";
import { list, minutes, time } from "../../core/format.ts";
import type { Order, ReceiptLine } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { rescued } from "../../core/texts/rescued/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { second } from "../shift/clock.ts";
import { CourierNote } from "./courier-note.tsx";
import { answerAddition, pending, told } from "./orders.ts";
import { doorText } from "./own-delivery.tsx";
import {
  ageToCheck,
  hasUnseenChange,
  isAllergy,
  isOwnDelivery,
  isRequest,
  minutesTo,
  numberOf,
} from "./view.ts";
import "./ticket.css";

type Ticket = {
  order: Order;
  /** Way in which the food leaves the restaurant, such as "The courier is here". */
  way: ComponentChildren;
  /** Deadline of the order. */
  end: ComponentChildren;
  /**
   * State that determines the colours: `new` rings, `late` is after its deadline, `calm` needs no
   * action by the restaurant.
   */
  look?: "new" | "late" | "calm";
  /** Position in the column. After the card has moved, it ignores taps for a moment. */
  place: number;
  /** Called when somebody touches any part of the card. */
  onTouch?: () => void;
  onOpen?: () => void;
  /** Buttons for the next steps. */
  children?: ComponentChildren;
};

export const Ticket = ({ order, way, end, look, place, onTouch, onOpen, children }: Ticket) => {
  const number = numberOf(order);
  const note = order.note ?? "";
  const isUrgent = isAllergy(note);
  const age = ageToCheck(order);
  return (
    <article
      class={`ticket ${look ?? ""}`}
      aria-label={t("order", { number })}
      data-moved={place % 4}
      onPointerDown={onTouch}
    >
      <div class="inside">
        <header>
          <h3>
            {onOpen ? (
              <button type="button" class="open" onClick={onOpen}>
                <span class="number">{number}</span>
                <span class="heard">{t("details")}</span>
                <Icon name="next" />
              </button>
            ) : (
              <span class="number">{number}</span>
            )}
          </h3>
          <p class="way">{way}</p>
          <div class="end">{end}</div>
        </header>
        <div class="what">
          {isRemade(order) && <Note urgent={false} text={rescued("cook_again")} />}
          {hasUnseenChange(order) && !order.addition && (
            <Note urgent={false} text={fix("ticket_changed")} />
          )}
          <Allergies order={order} />
          {isUrgent && <Note text={note} />}
          <Dishes lines={order.receipt.lines} allergies={order.allergies} />
          {note && !isUrgent && <Note text={note} />}
          {age > 0 && <Note urgent={false} text={t("check_age", { age })} />}
          {(isOwnDelivery(order) || isRequest(order)) && <bdi>{doorText(order)}</bdi>}
          {order.kind?.overdue && <Note urgent={false} text={shop("overdue")} />}
          <AskedDishes order={order} />
          <CourierNote order={order} />
        </div>
        {children && (
          <footer>
            {pending.value.includes(order.order_id) ? (
              <p class="asked">{shared("sending")}</p>
            ) : (
              children
            )}
          </footer>
        )}
      </div>
    </article>
  );
};

/** Dishes that the customer wants to add. */
const AskedDishes = ({ order }: { order: Order }) => {
  if (order.addition?.state !== "asked") return null;
  const { lines, revision } = order.addition;
  const reply = (accept: boolean) => () => told(answerAddition(order, { accept, revision }));
  return (
    <div class="stack addition">
      <Note urgent={false} text={fix("wants_more")} />
      <Dishes lines={lines} allergies={order.allergies} />
      <div class="side wrap">
        <Button large icon="add" onPress={reply(true)}>
          {fix("add_them")}
        </Button>
        <Button large onPress={reply(false)}>
          {fix("refuse_them")}
        </Button>
      </div>
    </div>
  );
};

/** Names the allergies of an order. Empty if it has none. */
export const allergyWords = ({ allergies = [] }: Pick<Order, "allergies">): string =>
  list(allergies.map((name) => t.find(`allergen_${name}`) ?? name));

export const Allergies = ({ order }: { order: Order }) =>
  order.allergies?.length ? <Note urgent text={allergyWords(order)} /> : null;

const Conflict = ({ line, avoided = [] }: { line: ReceiptLine; avoided: Order["allergies"] }) => {
  const allergens = allergyWords({
    allergies: avoided.filter((it) => line.allergens?.includes(it)),
  });
  return allergens ? <Note urgent text={t("line_contains", { allergens })} /> : null;
};

/** Dishes of an order, each with its own note. */
export const Dishes = ({
  lines,
  allergies,
}: { lines: ReceiptLine[] } & Pick<Order, "allergies">) => (
  <ul class="dishes">
    {lines.map((line, place) => (
      <li key={place}>
        <b class={line.quantity > 1 ? "times many" : "times"}>{line.quantity}×</b>
        <div class="grow">
          <bdi class="dish">{line.title}</bdi>
          {line.options.length > 0 && (
            <p class="options-chosen">
              {line.options.map(({ option_id: id, title, quantity }) => (
                <span key={id}>
                  <bdi>{quantity > 1 ? `${quantity}× ${title}` : title}</bdi>
                </span>
              ))}
            </p>
          )}
          <Conflict line={line} avoided={allergies} />
          {line.note && <Note text={line.note} />}
        </div>
      </li>
    ))}
  </ul>
);

/** Note of the customer. A note about allergies is red and has its own icon and text. */
export const Note = ({ text, urgent }: { text: string; urgent?: boolean }) => {
  const isUrgent = urgent ?? isAllergy(text);
  return (
    <p class={isUrgent ? "said allergy" : "said"}>
      <Icon name={isUrgent ? "alert" : "note"} />
      <span>
        {isUrgent && <b>{t("allergy")} </b>}
        <bdi>{text}</bdi>
      </span>
    </p>
  );
};

/** Remaining time and deadline: "7 min" and "20:31". For a late order the delay is shown in red. */
export const Due = ({ at }: { at: string }) => {
  const left = useComputed(() => minutesTo(at, second.value));
  const isLate = left.value < 0;
  return (
    <div class={isLate ? "due late" : "due"}>
      <bdi class="left number">
        {left.value === 0 ? t("now") : isLate ? `+${minutes(-left.value)}` : minutes(left.value)}
      </bdi>
      <time class="number" dateTime={at}>
        {time(at)}
      </time>
    </div>
  );
};
