/** Dialog that changes the address, phone number, note or time of a running order. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { day, time } from "../../core/format.ts";
import type { Address, Order, OrderPatch, When } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { Field } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { AddressField } from "../places/address-field.tsx";
import { type Correcting, CorrectionSheet } from "./correction.tsx";
import "./orders.css";

const BEFORE_COOKING = ["pending", "placed", "accepted"];

type ChangeSheet = Correcting & {
  byKitchen?: boolean;
  /** Keeps a corrected address for the next order. `isUsual` says whether that starts switched on. */
  memory?: { isUsual: (to: Address) => boolean; keep: (to: Address) => Promise<unknown> };
};

export const ChangeSheet = (props: ChangeSheet) => {
  const { order, card, memory } = props;
  const remembers = useSignal<boolean | undefined>();
  const patch = useSignal<OrderPatch>({});
  const set = (more: OrderPatch) => {
    patch.value = { ...patch.value, ...more };
  };
  const { address, phone, note, when, keep_price } = { ...order, ...patch.value };
  const path = { order_id: order.order_id };
  const moved = patch.value.address;
  const isKept = Boolean(moved && (remembers.value ?? memory?.isUsual(moved)));
  const isEarly = BEFORE_COOKING.includes(order.state);
  return (
    <CorrectionSheet
      {...props}
      title={fix("change_order")}
      act={fix("save")}
      asks={!(card || order.kind?.entered_by)}
      body={Object.keys(patch.value).length > 0 ? patch.value : undefined}
      send={async (body, key) => {
        await call("PATCH /v1/order/{order_id}", { path, body, key });
        if (moved && isKept) await memory?.keep(moved);
      }}
    >
      {address && <DoorFields address={address} onChange={(address) => set({ address })} />}
      {moved && memory && (
        <Switch
          label={fix("remember_address")}
          on={isKept}
          onChange={(on) => {
            remembers.value = on;
          }}
        />
      )}
      <Field
        type="tel"
        label={fix("phone")}
        hint={card ? undefined : fix("phone_hint")}
        value={{ value: phone ?? "" }}
        onInput={(typed) => set({ phone: card ? typed : typed || undefined })}
      />
      {(isEarly || order.state === "preparing") && (
        <Field
          label={fix("kitchen_note")}
          lines={2}
          value={{ value: note ?? "" }}
          onInput={(note) => set({ note })}
        />
      )}
      {isEarly && !(card && order.state === "accepted" && order.when === "asap") && (
        <TimeChoice order={order} when={when ?? "asap"} onChange={(when) => set({ when })} />
      )}
      {!(card || props.byKitchen) && (
        <Switch
          label={fix("keep_price")}
          on={keep_price ?? false}
          onChange={(keep_price) => set({ keep_price })}
        />
      )}
    </CorrectionSheet>
  );
};

/** Address, pin and note for the courier. A removed pin leaves the address incomplete. */
const DoorFields = ({
  address,
  onChange,
}: {
  address: Address;
  onChange: (to: Address) => void;
}) => {
  const lacksPin = useSignal(false);
  return (
    <>
      <AddressField
        isChecked
        lines={address.lines}
        point={lacksPin.value ? undefined : address.point}
        onChange={({ lines = "", point }) => {
          lacksPin.value = !point;
          onChange({ ...address, lines, point: point ?? address.point });
        }}
      />
      <Field
        label={fix("door_note")}
        maxLength={300}
        value={{ value: address.door_note ?? "" }}
        onInput={(note) => onChange({ ...address, door_note: note || undefined })}
      />
    </>
  );
};

export const TimeChoice = ({
  order,
  when,
  onChange,
}: {
  order: Pick<Order, "order_id" | "restaurant_id" | "fulfilment" | "address" | "when">;
  when: When;
  onChange: (to: When) => void;
}) => {
  const asked = {
    path: { id: order.restaurant_id },
    query: { fulfilment: order.fulfilment, ...order.address?.point },
  };
  const slots = useContent(`slots/${order.order_id}`, () =>
    answer("GET /v1/restaurants/{id}/slots", asked),
  ).value;
  const free = slots?.days.flatMap((one) => one.slots.map(({ from }) => from)) ?? [];
  const starts = [...new Set([...(order.when === "asap" ? [] : [order.when.slot]), ...free])].sort(
    (a, b) => a.localeCompare(b),
  );
  const chosen = when === "asap" ? when : day(when.slot);
  const on = (name: string) => starts.filter((it) => day(it) === name);
  const days = [...new Set(starts.map((it) => day(it)))];
  const take = (slot?: string) => onChange(slot ? { slot } : "asap");
  return (
    <div class="side wrap">
      <Select
        label={fix(when === "asap" ? "when" : "day")}
        value={chosen}
        options={[
          { value: "asap", text: fix("asap") },
          ...days.map((value) => ({ value, text: value })),
        ]}
        onChange={(name) => take(on(name)[0])}
      />
      {when !== "asap" && (
        <Select
          label={fix("when")}
          value={when.slot}
          options={on(chosen).map((value) => ({ value, text: time(value) }))}
          onChange={take}
        />
      )}
    </div>
  );
};
