/** Printed ticket for the kitchen and the bag, on paper that is 72 mm wide. */

import { isRemade } from "../../core/food/rescued.ts";
import { day, money, time } from "../../core/format.ts";
import type { Order, ReceiptLine } from "../../core/schema.ts";
import { t as checkText } from "../../core/texts/device-check/index.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { rescued } from "../../core/texts/rescued/index.ts";
import { doorText } from "../board/own-delivery.tsx";
import { allergyWords } from "../board/ticket.tsx";
import { ageToCheck, isAllergy, isOwnDelivery, isRequest, numberOf } from "../board/view.ts";
import type { TicketChange } from "./changes.ts";
import "./paper.css";

/** With `change`, the paper has only what differs from the last one. */
type Paper = { order: Order; change?: TicketChange; mark?: "copy" | "replacement" };

export const Paper = ({ order, change, mark }: Paper) => {
  const { receipt, note, ready_at: ready, when } = order;
  const age = ageToCheck(order);
  const allergies = allergyWords(order);
  const isCash = order.payment_state === "cash_due" && order.fulfilment === "pickup";
  return (
    <div class="paper">
      {(change || mark) && <p class="framed mark">{t(`paper_${mark ?? "change"}`)}</p>}
      <header>
        <b class="name">{numberOf(order)}</b>
        {ready && (
          <p class="end">
            {when !== "asap" && <small>{day(ready)}</small>}
            {time(ready)}
          </p>
        )}
      </header>
      <p>
        {t(order.fulfilment === "pickup" ? "pickup" : "delivery")} · {t("placed_at")}{" "}
        {time(order.placed_at)}
      </p>
      {change?.parts.map((part) => (
        <p key={part} class="strong">
          {t(`changed_${part}`)}
        </p>
      ))}
      {isRemade(order) && !change && <Said text={rescued("cook_again")} />}
      {allergies && <Said urgent text={allergies} />}
      {note && <Said text={note} />}
      <ul>
        {(change?.added ?? receipt.lines).map((line, at) => (
          <Line key={at} line={line} sign={change && "+"} />
        ))}
        {change?.removed.map(({ title, quantity }, at) => (
          <li key={`removed${at}`}>
            <b>−{quantity}×</b>
            <div>
              <s class="strong">{title}</s> {t("paper_removed")}
            </div>
          </li>
        ))}
      </ul>
      {age > 0 && <p class="framed">{t("check_age", { age })}</p>}
      {isCash && (
        <p class="cash">
          {t("to_pay")} <b>{money(receipt.total)}</b>
        </p>
      )}
      {(isOwnDelivery(order) || isRequest(order)) && (
        <p class="framed">
          {doorText(order)} {order.phone}
        </p>
      )}
      <footer>{order.restaurant_name}</footer>
    </div>
  );
};

/** Its frame shows whether the printer cuts off an edge. */
export const TestPaper = () => (
  <div class="paper">
    <p class="framed">{checkText("test_ticket")}</p>
  </div>
);

const Line = ({ line, sign }: { line: ReceiptLine; sign?: string }) => (
  <li>
    <b>
      {sign}
      {line.quantity}×
    </b>
    <div>
      <bdi class="strong">{line.title}</bdi>
      {line.options.map(({ option_id: id, title, quantity }) => (
        <p key={id}>+ {quantity > 1 ? `${quantity}× ${title}` : title}</p>
      ))}
      {line.note && <Said text={line.note} />}
    </div>
  </li>
);

/**
 * Note with a frame. Allergies are white on a red so dark that printers without colours show it.
 */
const Said = ({ text, urgent = isAllergy(text) }: { text: string; urgent?: boolean }) => (
  <p class={urgent ? "framed warning" : "framed"}>
    {urgent && <b>{t("allergy")} </b>}
    {text}
  </p>
);
