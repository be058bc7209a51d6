/** Tells the kitchen when a courier will fetch an order, or that none can. */

import { time } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen-courier/index.ts";
import { Icon } from "../../ui/icon.tsx";

export const CourierNote = ({ order }: { order: Order }) => {
  const { lacks_courier, courier_expected_at: at } = order;
  if (at) return <p class="soft">{t("expected", { time: time(at) })}</p>;
  if (!lacks_courier) return null;
  return (
    <p class="said">
      <Icon name="bike" />
      {t("nobody")}
    </p>
  );
};
