/** History of an order with the newest entry last, followed by the next deadlines. */

import { money, time } from "../../core/format.ts";
import type { Order, TimelineStep } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as own } from "../../core/texts/desk-order/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { pageOf } from "../pages.ts";

/** Text for an event such as `order.accepted`, `delivery.picked_up` or `substitution.proposed`. */
const textOf = (what: string) => {
  const [kind = "", word = ""] = what.split(".");
  return say(kind, word);
};

const LATE_MS = 60_000;
/** Whether a step was reported long after it happened, as by a phone without a network. */
const isLate = (at: string, occurred?: string | null) =>
  Date.parse(at) - Date.parse(occurred ?? at) >= LATE_MS;

type Detail = Omit<TimelineStep, "at" | "what"> & { isVoucher: boolean };

/** Says what a change was, and who has made it. */
const Detail = ({ by, by_account_id: id, parts = [], amount, isVoucher }: Detail) => {
  if (!by) return null;
  const sum = amount && (isVoucher ? money(amount) : own("new_total", { total: money(amount) }));
  const what = [...parts.map((part) => own.find(`part_${part}`) ?? part), sum].filter(Boolean);
  const who = own.find(`by_${by}`) ?? by;
  return (
    <>
      {what.length > 0 && `: ${what.join(", ")}`}
      <small class="soft"> {id && by !== "customer" ? <a href={pageOf(id)}>{who}</a> : who}</small>
    </>
  );
};

export const Timeline = ({ order }: { order: Order }) => {
  const { timeline, reject_reason, cancel_reason, fault } = order;
  const why = reject_reason ?? cancel_reason;
  return (
    <section class="card stack">
      <h2>{t("happened")}</h2>
      <ol class="timeline">
        {timeline.map(({ at, occurred_at: occurred, what, ...detail }, place) => (
          <li key={`${place}${what}`}>
            <time class="number soft" dateTime={at}>
              {time(occurred ?? at)}
            </time>
            <span>
              {textOf(what)}
              <Detail {...detail} isVoucher={what === "order.voucher_given"} />
              {isLate(at, occurred) && (
                <small class="soft"> {t("told_at", { time: time(at) })}</small>
              )}
            </span>
          </li>
        ))}
      </ol>
      {why && (
        <p>
          <span class="soft">{t("reason")}:</span> {say("reason", why)}
          {fault && `, ${t("borne_by", { who: say("fault", fault) })}`}
        </p>
      )}
    </section>
  );
};
