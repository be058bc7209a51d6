/** Says what an order waits for, and from when cancelling it is free. */

import { day, time } from "../../core/format.ts";
import type { Order, OrderStatus } from "../../core/schema.ts";
import { t } from "../../core/texts/availability/index.ts";
import { t as orderText } from "../../core/texts/customer-order/index.ts";
import { now } from "../../core/time/clock.ts";
import { Button } from "../../ui/forms/button.tsx";

/** Names a time, with its day unless that is today. */
const moment = (at: string) =>
  day(at) === day(Date.now()) ? time(at) : `${time(at)} (${day(at)})`;

export const FreeFrom = ({ at }: { at: string }) => <p>{t("free_from", { time: moment(at) })}</p>;

/** Says that cancelling is free. An order is only called late after its promised time. */
export const freeNow = ({ promised }: Order): string =>
  orderText(now() > Date.parse(promised.to) ? "cancel_late" : "cancel_free");

type Delay = { order: Order; status: OrderStatus; onCancel: () => void };

export const Delay = ({ order, status, onCancel }: Delay) => {
  const { arrival, overdue, overdue_at: at } = status;
  const cause = t.find(`waits_for_${arrival?.waits_for}`);
  if (!(cause || overdue)) return null;
  return (
    <div class="card stack notice" role="status">
      {cause && <p class="strong">{cause}</p>}
      {overdue ? (
        <>
          <p>{freeNow(order)}</p>
          <Button onPress={onCancel}>{t("cancel_free")}</Button>
        </>
      ) : (
        at && <FreeFrom at={at} />
      )}
    </div>
  );
};
