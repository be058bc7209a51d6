/** Page with the current orders of the restaurant, and the dialogs that open above it. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { usePolling } from "../../core/api/polling.ts";
import { explain } from "../../core/api/problems.ts";
import type { Order } from "../../core/schema.ts";
import { ChangeSheet } from "../../screens/orders/change.tsx";
import { RequestDetails } from "../../screens/shops/requests.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { minuteNow } from "../shift/clock.ts";
import { Columns, type Opening } from "./columns.tsx";
import { orders } from "./current.ts";
import { DetailSheet } from "./detail-sheet.tsx";
import { HandOverSheet } from "./hand-over-sheet.tsx";
import { RejectSheet } from "./reject-sheet.tsx";
import { ReplaceSheet } from "./replace-sheet.tsx";
import { isRequest, placesOf } from "./view.ts";

export const Board = () => {
  const { value, at, error } = orders.content();
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={orders.refresh}
    >
      {(known) => <Open orders={known} />}
    </Loaded>
  );
};

const Open = ({ orders: known }: { orders: Order[] }) => {
  const opened = useSignal<{ what: Opening | "replace" | "change"; id: string } | undefined>();
  // Kitchens get no events about shifts, or about the other work of couriers.
  usePolling(
    known.some((one) => one.fulfilment === "delivery" && one.state !== "handed_off"),
    () => orders.content().isStreamed || orders.refresh(),
  );
  const minute = minuteNow();
  const places = useMemo(() => placesOf(known, minute), [known, minute]);
  const open = (what: Opening | "replace" | "change", order: Order) => {
    opened.value = { what, id: order.order_id };
  };
  const close = () => {
    opened.value = undefined;
  };
  // Another tablet may have completed the order meanwhile, so the dialog is closed.
  const order = known.find(({ order_id: id }) => id === opened.value?.id);
  const sheet = { order: order as Order, onClose: close };
  const what = order && opened.value?.what;
  return (
    <>
      <Columns places={places} onOpen={open} />
      {what === "change" && <ChangeSheet {...sheet} byKitchen onChange={orders.refresh} />}
      {what === "details" && isRequest(sheet.order) && (
        <RequestDetails
          id={sheet.order.restaurant_id}
          orderId={sheet.order.order_id}
          onClose={close}
        />
      )}
      {what === "details" && !isRequest(sheet.order) && (
        <DetailSheet
          {...sheet}
          onReject={() => open("reject", sheet.order)}
          onEdit={() => open("change", sheet.order)}
          onReplace={() => open("replace", sheet.order)}
        />
      )}
      {what === "reject" && <RejectSheet {...sheet} />}
      {what === "hand_over" && <HandOverSheet {...sheet} />}
      {what === "replace" && <ReplaceSheet {...sheet} />}
    </>
  );
};
