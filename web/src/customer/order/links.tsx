/** Pages behind the secret links of an order: for its guest, and for the restaurant's courier. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { wayTo } from "../../core/device/way-to.ts";
import { day, money, span, time } from "../../core/format.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { GuestOrder } from "../../core/schema.ts";
import { t as orderText } from "../../core/texts/customer-order/index.ts";
import { t as paperText } from "../../core/texts/papers/index.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { LegalLinks } from "../../screens/legal.tsx";
import { Download } from "../../screens/money/download.tsx";
import { OwnSteps } from "../../screens/shops/own-steps.tsx";
import { RefusalNote, stateText, useSending } from "../../screens/shops/parts.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { Receipt } from "../../ui/money.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { paymentOf } from "../pay/cards.ts";
import { DeviceWallets } from "../pay/device-wallets.tsx";
import { useWallet, Ways } from "../pay/means.tsx";
import { isOver } from "./order-state.ts";
import { declineOf, Unpaid } from "./pay-again.tsx";
import { belowDishes } from "./receipt.ts";

const POLL_MS = 5_000;

type LinkPath = { order_id: string; secret: string };

/** Follows a link until it ends. The device keeps nothing of it. */
export const useLink = <T,>(read: () => Promise<T>) => {
  const seen = useSignal<{
    value?: T;
    end?: { title: string; text?: string };
    hasReceipt?: boolean;
  }>({});
  const reload = async () => {
    try {
      seen.value = { value: await read() };
    } catch (error) {
      const refusal =
        isRefused(error) && error.failure.kind === "refused" ? error.failure.problem : undefined;
      const state = refusal?.state as GuestOrder["state"];
      const isLost = ["rejected", "expired", "cancelled"].includes(state);
      const text = shop("link_ended") + (isLost ? ` ${paying("comes_back")}` : "");
      if (refusal?.code.endsWith("_unknown")) seen.value = { end: { title: shop("link_wrong") } };
      if (refusal?.code === "link_ended")
        seen.value = {
          hasReceipt: refusal.has_receipt === true,
          end: isOver({ state }) ? { title: stateText({ state }), text } : { title: text },
        };
    }
  };
  useEffect(() => {
    void reload();
    const timer = setInterval(() => document.hidden || seen.peek().end || reload(), POLL_MS);
    return () => clearInterval(timer);
  }, []);
  const { value, end } = seen.value;
  return {
    value,
    reload,
    hasReceipt: seen.value.hasReceipt,
    instead: end ? (
      <Empty icon="bag" title={end.title}>
        {end.text}
      </Empty>
    ) : (
      <Skeleton />
    ),
  };
};

const CallLink = ({ phone }: { phone?: string | null }) =>
  phone ? (
    <a class="button plain" href={`tel:${phone}`} dir="ltr">
      <Icon name="phone" />
      {spacedPhone(phone)}
    </a>
  ) : null;

export const TrackingPage = (path: LinkPath) => {
  const {
    value: of,
    reload,
    instead,
    hasReceipt,
  } = useLink(() => call("GET /v1/tracking/{order_id}/{secret}", { path, anonymous: true }));
  const read = () =>
    call("GET /v1/tracking/{order_id}/{secret}/receipt.pdf", { path, anonymous: true, slow: true });
  if (!of)
    return (
      <div class="stack">
        {instead}
        {hasReceipt && (
          <Download kind="main" name="receipt.pdf" read={read}>
            {paperText("get_receipt")}
          </Download>
        )}
      </div>
    );
  const { arrival, courier_position: at, receipt } = of;
  return (
    <div class="stack">
      <section class="card stack">
        <bdi class="soft">
          {of.restaurant_name} · {of.number}
        </bdi>
        <h2 aria-live="polite">{stateText(of)}</h2>
        {arrival && (
          <p>
            {shop("expected", { time: `${day(arrival.from)}, ${span(arrival.from, arrival.to)}` })}
          </p>
        )}
        {of.cash && <p class="strong">{shop("have_cash", { amount: money(of.cash) })}</p>}
        {of.pin && (
          <p>
            {orderText("say_at_door")}: <b class="number">{of.pin}</b>
          </p>
        )}
        {of.delivered_by === "restaurant" && <p class="soft">{shop("delivers_itself")}</p>}
      </section>
      {at && (
        <MapView
          label={orderText("courier")}
          fit={[at]}
          pins={[{ name: "courier", at, label: orderText("courier"), icon: "bike" }]}
        />
      )}
      {receipt && (
        <section class="card">
          <Receipt
            lines={[
              ...receipt.lines.map((it) => ({
                text: `${it.quantity} × ${it.title}`,
                amount: it.total,
              })),
              ...belowDishes(receipt),
            ]}
          />
        </section>
      )}
      {of.pay_by && (
        <Unpaid key={of.payment?.payment_id} payment={of.payment ?? undefined} onChange={reload}>
          <PayByLink path={path} of={of} onChange={reload} />
        </Unpaid>
      )}
      <CallLink phone={of.restaurant_phone} />
      <p class="soft small">{shop("guest_data")}</p>
      <LegalLinks />
    </div>
  );
};

const PayByLink = ({
  path,
  of: { payment, receipt, pay_by },
  onChange,
}: {
  path: LinkPath;
  of: GuestOrder;
  onChange: () => Promise<void>;
}) => {
  const wallet = useWallet({ named: true });
  const { problem, send } = useSending();
  if (!(receipt && pay_by)) return null;
  const pay = async (key: string) => {
    const means = await wallet.ready();
    const card = means && paymentOf(means);
    if (card)
      await call("POST /v1/tracking/{order_id}/{secret}/payment", {
        path,
        body: { payment: card },
        key,
        anonymous: true,
      }).finally(onChange);
  };
  return (
    <section class="card stack">
      <p>{shop("pay_by", { time: time(pay_by) })}</p>
      {payment?.state === "captured" && <p role="status">{paying("result_returned")}</p>}
      <DeviceWallets wallet={wallet} amount={receipt.total} onPay={() => send(pay)} />
      <Ways wallet={wallet} once />
      <RefusalNote
        text={problem ?? (payment?.state === "failed" ? declineOf(payment) : undefined)}
      />
      <Button kind="main" large wide onPress={() => send(pay)}>
        {orderText("pay_amount", { amount: money(receipt.total) })}
      </Button>
    </section>
  );
};

export const CarryingPage = (path: LinkPath) => {
  const {
    value: of,
    reload,
    instead,
  } = useLink(() => call("GET /v1/carrying/{order_id}/{secret}", { path, anonymous: true }));
  const pin = useText();
  if (!of) return instead;
  const { address, cash, min_age: age } = of;
  const isOut = of.state === "handed_off";
  return (
    <div class="stack">
      <section class="card stack">
        <bdi class="soft">
          {of.restaurant_name} · {of.number}
        </bdi>
        <h2>
          <bdi>{address?.lines}</bdi>
        </h2>
        <bdi>
          {[of.recipient, address?.door_note, of.contactless && shop("leave_at_door")]
            .filter(Boolean)
            .join(" · ")}
        </bdi>
        <p class="strong">{cash ? shop("collect", { amount: money(cash) }) : shop("paid")}</p>
        {age > 0 && <p class="strong">{shop("check_age", { age })}</p>}
        {address && (
          <a
            class="button plain"
            target="_blank"
            rel="noreferrer"
            href={wayTo({ point: address.point, label: address.lines }, navigator.userAgent)}
          >
            <Icon name="way" />
            {shop("navigate")}
          </a>
        )}
        <CallLink phone={of.phone} />
      </section>
      {isOut && of.needs_pin && (
        <Field
          label={shop("pin")}
          inputMode="numeric"
          autocomplete="off"
          maxLength={4}
          value={pin}
        />
      )}
      <OwnSteps
        number={of.number}
        isOut={isOut}
        report={(step) =>
          call("POST /v1/carrying/{order_id}/{secret}", {
            path,
            body: { ...step, pin: pin.value || undefined },
            anonymous: true,
            keepalive: true,
          }).finally(reload)
        }
      />
    </div>
  );
};
