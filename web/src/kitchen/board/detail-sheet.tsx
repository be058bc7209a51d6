/** Dialog with all details of an order and with actions that are rarely needed. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { day, minutes, money, span, time } from "../../core/format.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { printTicket } from "../print/print.tsx";
import { delay } from "./orders.ts";
import { OwnDetails } from "./own-delivery.tsx";
import { Problem } from "./problem.tsx";
import { Allergies, Dishes, Note } from "./ticket.tsx";
import { isOwnDelivery, numberOf } from "./view.ts";
import "./detail-sheet.css";

const LONGER = [5, 10, 15, 20] as const;

type Details = {
  order: Order;
  onReject: () => void;
  onReplace: () => void;
  onEdit?: () => void;
  onClose: () => void;
};

export const DetailSheet = ({ order, onReject, onEdit, onReplace, onClose }: Details) => {
  const isCooking = order.state === "accepted" || order.state === "preparing";
  const { note, promised, substitution, handover_code: code } = order;
  return (
    <Sheet aside title={t("order", { number: numberOf(order) })} onClose={onClose}>
      <dl class="facts">
        <Fact name={t("promised")}>
          {order.when === "asap" ? "" : `${day(promised.from)}, `}
          {span(promised.from, promised.to)}
        </Fact>
        {order.ready_at && <Fact name={t("ready_at")}>{time(order.ready_at)}</Fact>}
        <Fact name={t("total")}>{money(order.receipt.total)}</Fact>
        {code && order.fulfilment === "delivery" && !isOwnDelivery(order) && (
          <Fact name={t("courier_code")}>{code}</Fact>
        )}
      </dl>
      {order.recipient && (
        <p class="side wrap strong">
          <bdi>{order.recipient}</bdi>
          {order.phone && (
            <a class="button plain" href={`tel:${order.phone}`} dir="ltr">
              {spacedPhone(order.phone)}
            </a>
          )}
        </p>
      )}
      <Allergies order={order} />
      {note && <Note text={note} />}
      <Dishes lines={order.receipt.lines} allergies={order.allergies} />
      <OwnDetails order={order} />
      {onEdit && order.kind?.tracking_url && (
        <Button large wide icon="edit" onPress={onEdit}>
          {fix("change_order")}
        </Button>
      )}
      {substitution && <p class="asked">{t("asked")}</p>}
      {isCooking && !substitution && (
        <>
          <Delay order={order} />
          <Button large wide icon="turn" onPress={onReplace}>
            {t("something_missing")}
          </Button>
        </>
      )}
      <Button large wide icon="print" onPress={() => printTicket(order)}>
        {t("print")}
      </Button>
      {order.state !== "handed_off" && (
        <Button kind="bad" large wide onPress={onReject}>
          {t(order.state === "placed" ? "cannot" : "cancel_this")}
        </Button>
      )}
    </Sheet>
  );
};

export const Fact = ({ name, children }: { name: string; children: ComponentChildren }) => (
  <div>
    <dt class="soft">{name}</dt>
    <dd class="number strong">{children}</dd>
  </div>
);

/**
 * Buttons for a delay, which is possible three times. The customer and the courier are informed.
 */
const Delay = ({ order }: { order: Order }) => {
  const problem = useSignal<string | undefined>();
  const needLonger = async (more: number) => {
    problem.value = await delay(order, more);
  };
  return (
    <fieldset class="longer">
      <legend>{t("needs_longer")}</legend>
      {LONGER.map((more) => (
        <Button key={more} large onPress={() => needLonger(more)}>
          <span class="number">+{minutes(more)}</span>
        </Button>
      ))}
      <Problem text={problem.value} />
    </fieldset>
  );
};
