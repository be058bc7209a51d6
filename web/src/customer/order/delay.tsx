/** Says what an order waits for, and from when cancelling it is free. */

import { day, time } from "../../core/format.ts";
import type { OrderStatus } from "../../core/schema.ts";
import { t } from "../../core/texts/availability/index.ts";
import { t as orderText } from "../../core/texts/customer-order/index.ts";
import { Button } from "../../ui/button.tsx";

/** Names a time, with its day unless that is today. */
const moment = (at: string) =>
  day(at) === day(Date.now()) ? time(at) : `${time(at)} (${day(at)})`;

export const Delay = ({ status, onCancel }: { status: OrderStatus; onCancel: () => void }) => {
  const { arrival, overdue, overdue_at: at } = status;
  const cause = t.find(`waits_for_${arrival?.waits_for}`);
  if (!(cause || overdue)) return null;
  return (
    <div class="card stack notice" role="status">
      {cause && <p class="strong">{cause}</p>}
      {overdue ? (
        <>
          <p>{orderText("cancel_late")}</p>
          <Button onPress={onCancel}>{t("cancel_free")}</Button>
        </>
      ) : (
        at && <p>{t("free_from", { time: moment(at) })}</p>
      )}
    </div>
  );
};
