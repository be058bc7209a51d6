/** The form that calls a courier for goods sold elsewhere, or changes such a delivery. */

import { useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { inCurrency, minutes, money, span, time, timeZone } from "../../core/format.ts";
import type {
  CourierShortage,
  DeliveryQuote,
  NewDelivery,
  RequestedDelivery,
} from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { now } from "../../core/time/clock.ts";
import { localOf, momentOf } from "../../core/time/local.ts";
import { plusDays } from "../../core/time/periods.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { NumberField } from "../number-field.tsx";
import type { CallerDraft } from "./caller.tsx";
import { CallerFields, draftAddress, isNamed, useCaller } from "./caller.tsx";
import { RefusalNote, useAnswer, useFields, useSending } from "./parts.tsx";

const MINUTE_MS = 60_000;

export type Goods = Pick<NewDelivery, "reference" | "tip" | "size" | "proof" | "min_age">;
type RequestDraft = CallerDraft &
  Goods & {
    cash_to_collect?: number | null;
    /** Minutes from now, `later` for the day and time, or `between` for a window from then on. */
    ready: string;
    on: string;
    at: string;
    until: string;
    isChecked?: boolean;
  };
type Editing = { of: RequestDraft; set: (change: Partial<RequestDraft>) => void };

const firstDraft = (old?: RequestedDelivery): RequestDraft => {
  const { from, to } = old?.arrive_between ?? {};
  const start = from ?? old?.ready_at ?? new Date(now() + 60 * MINUTE_MS).toISOString();
  const [on, at] = localOf(start, timeZone());
  const end = to ?? new Date(Date.parse(start) + 60 * MINUTE_MS).toISOString();
  return {
    ...old?.address,
    phone: old?.phone ?? "",
    recipient: old?.recipient ?? "",
    cash_to_collect: old?.cash_to_collect.amount || undefined,
    ready: from ? "between" : old ? "later" : "10",
    until: localOf(end, timeZone())[1],
    on,
    at,
  };
};

/** Returns the times of a request. A window that ends before its start runs past midnight. */
const timesOf = ({ ready, on, at, until }: RequestDraft) => {
  const moment = (day: string, clock: string) => momentOf(day, clock, timeZone());
  if (ready === "later") return { ready_at: moment(on, at) };
  if (ready !== "between")
    return { ready_at: new Date(now() + Number(ready) * MINUTE_MS).toISOString() };
  const to = moment(plusDays(on, until < at ? 1 : 0), until);
  return { arrive_between: { from: moment(on, at), to } };
};

const isPast = (of: RequestDraft) => {
  if (of.ready !== "later" && of.ready !== "between") return false;
  if (!(of.on && of.at && of.until)) return true;
  const { ready_at, arrive_between } = timesOf(of);
  return Date.parse(ready_at ?? arrive_between.to) <= now() - (ready_at ? 60 * MINUTE_MS : 0);
};

export const shortageText = ({ why }: CourierShortage) =>
  shop(why === "nobody" ? "no_shift" : "few_couriers");

export const QuoteTimes = ({ of }: { of: DeliveryQuote }) => (
  <p role="status">
    {shop("times", { pickup: time(of.pickup_at), arrival: span(of.arrival.from, of.arrival.to) })}{" "}
    {of.courier_shortage && <b>{shortageText(of.courier_shortage)}</b>}
  </p>
);

type RequestSheet = { id: string; name?: string; old?: RequestedDelivery; onClose: () => void };

export const RequestSheet = ({ id, old, name, onClose }: RequestSheet) => {
  const first = useRef(firstDraft(old)).current;
  const [of, set] = useFields(first);
  const { problem, send } = useSending();
  const { point, phone, recipient, size, tip, proof, min_age, reference } = of;
  const known = useCaller(id, of);
  const timing = (it: RequestDraft) => [it.ready, it.on, it.at, it.until].join();
  const quote = useAnswer(
    point && !old && !isPast(of) ? { point, size, timing: timing(of) } : undefined,
    (it) =>
      call("POST /v1/restaurant/{id}/delivery-quotes", {
        path: { id },
        body: { address: { point: it.point, lines: "-" }, size, ...timesOf(of) },
      }),
  );
  const submit = async (key: string) => {
    const address = draftAddress(of);
    set({ isChecked: true });
    if (!(address && isNamed(of)) || isPast(of)) return;
    const given = { address, phone, recipient, cash_to_collect: of.cash_to_collect ?? 0 };
    if (old) {
      const body = { ...given, ...(timing(of) !== timing(first) && timesOf(of)) };
      await call("PATCH /v1/restaurant/{id}/deliveries/{order_id}", {
        path: { id, order_id: old.order_id },
        body,
      });
      return onClose();
    }
    if (!quote.value) return quote.again();
    const body = { ...given, quote_id: quote.value.quote_id, tip, proof, min_age, reference };
    const { number } = await call("POST /v1/restaurant/{id}/deliveries", {
      path: { id },
      body,
      key,
    }).finally(quote.again);
    toast({ text: shop("called", { number }), kind: "good" });
    onClose();
  };
  const act = quote.value
    ? shop("call_for", { fee: money(quote.value.fee) })
    : shop(old ? "save" : "call_courier");
  const foot = (
    <div class="stack grow">
      <RefusalNote text={quote.problem ?? problem} />
      {quote.value && <QuoteTimes of={quote.value} />}
      <p class="strong">
        {of.cash_to_collect
          ? `${shop("cash")}: ${money(inCurrency(of.cash_to_collect))}`
          : shop("no_cash")}
      </p>
      {old && point !== first.point && <p>{shop("fee_may_change")}</p>}
      <Button kind="main" wide onPress={() => send(submit)}>
        {act}
      </Button>
    </div>
  );
  return (
    <Sheet
      title={old ? `${shop("delivery")} ${old.number}` : shop("call_courier")}
      onClose={onClose}
      foot={foot}
      changed={of !== first}
      wide
    >
      <div class="stack">
        {name && <bdi class="strong">{name}</bdi>}
        <CallerFields
          of={of}
          known={known}
          hasDoor
          isChecked={of.isChecked ?? false}
          onChange={set}
        />
      </div>
      <div class="stack">
        <NumberField
          label={shop("cash")}
          unit="money"
          value={of.cash_to_collect}
          empty={shop("none")}
          onChange={(cash_to_collect) => set({ cash_to_collect })}
        />
        <ReadyFields of={of} set={set} keepsWindow={first.ready === "between"} />
        {!old && <MoreFields of={of} set={set} />}
      </div>
    </Sheet>
  );
};

const ReadyFields = ({ of, set, keepsWindow }: Editing & { keepsWindow: boolean }) => (
  <>
    {!keepsWindow && (
      <OneOf
        chips
        label={shop("ready")}
        value={of.ready}
        options={[
          { value: "0", text: shop("now") },
          ...[10, 20, 30].map((it) => ({ value: String(it), text: minutes(it) })),
          { value: "later", text: shop("later") },
          { value: "between", text: `${shop("between")}…` },
        ]}
        onChange={(ready) => set({ ready })}
      />
    )}
    {(of.ready === "later" || of.ready === "between") && (
      <div class="side wrap">
        <Field
          type="date"
          label={shop("day")}
          value={{ value: of.on }}
          onInput={(on) => set({ on })}
        />
        <Field
          type="time"
          label={shop(of.ready === "later" ? "time" : "window_from")}
          value={{ value: of.at }}
          problem={isPast(of) ? shop("time_past") : undefined}
          onInput={(at) => set({ at })}
        />
        {of.ready === "between" && (
          <Field
            type="time"
            label={shop("window_to")}
            value={{ value: of.until }}
            onInput={(until) => set({ until })}
          />
        )}
      </div>
    )}
  </>
);

export const MoreFields = ({ of, set }: { of: Goods; set: (change: Goods) => void }) => (
  <>
    <Field
      optional
      label={shop("reference")}
      maxLength={200}
      value={{ value: of.reference ?? "" }}
      onInput={(text) => set({ reference: text || undefined })}
    />
    <Fold title={shop("more")}>
      <NumberField
        label={shop("size")}
        unit="count"
        least={1}
        value={of.size ?? 1}
        onChange={(size) => set({ size })}
      />
      <NumberField
        label={shop("tip")}
        unit="money"
        empty={shop("none")}
        value={of.tip}
        onChange={(tip) => set({ tip })}
      />
      <OneOf
        chips
        label={shop("proof")}
        value={of.proof ?? "none"}
        options={(["none", "pin", "photo", "signature"] as const).map((value) => ({
          value,
          text: shop(value),
        }))}
        onChange={(it) => set({ proof: it === "none" ? undefined : it })}
      />
      <NumberField
        label={shop("min_age")}
        unit="count"
        most={99}
        empty={shop("none")}
        value={of.min_age}
        onChange={(min_age) => set({ min_age })}
      />
    </Fold>
  </>
);
