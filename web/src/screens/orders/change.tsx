/** Dialog that changes the address, phone number, note or time of a running order. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { day, time } from "../../core/format.ts";
import type { Address, Order, OrderPatch, PlaceFound, When } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { Field } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { chooseByKeys } from "../../ui/forms/suggestions.ts";
import { Switch } from "../../ui/forms/switch.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { PlaceRows, usePlaces } from "../places/places.tsx";
import { typedRest } from "../places/typed-rest.ts";
import { type Correcting, CorrectionSheet } from "./correction.tsx";
import "./orders.css";

const BEFORE_COOKING = ["pending", "placed", "accepted"];

export const ChangeSheet = (props: Correcting & { byKitchen?: boolean }) => {
  const { order, card } = props;
  const patch = useSignal<OrderPatch>({});
  const set = (more: OrderPatch) => {
    patch.value = { ...patch.value, ...more };
  };
  const { address, phone, note, when, keep_price } = { ...order, ...patch.value };
  const path = { order_id: order.order_id };
  const isEarly = BEFORE_COOKING.includes(order.state);
  return (
    <CorrectionSheet
      {...props}
      title={fix("change_order")}
      act={fix("save")}
      asks={!(card || order.kind?.entered_by)}
      body={Object.keys(patch.value).length > 0 ? patch.value : undefined}
      send={(body, key) => call("PATCH /v1/order/{order_id}", { path, body, key })}
    >
      {address && <DoorFields address={address} onChange={(address) => set({ address })} />}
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

const DoorFields = ({
  address,
  onChange,
}: {
  address: Address;
  onChange: (to: Address) => void;
}) => {
  const { found, search } = usePlaces();
  const take = (place: PlaceFound) => {
    const lines = [place.label, typedRest(address.lines, place)].filter(Boolean).join(", ");
    onChange({ ...address, lines, point: place.position });
    found.value = undefined;
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the field and buttons
    <div class="stack new-door" onKeyDown={chooseByKeys}>
      <Field
        type="search"
        autocomplete="off"
        label={fix("address")}
        value={{ value: address.lines }}
        onInput={(lines) => {
          onChange({ ...address, lines });
          search(lines);
        }}
      />
      <PlaceRows places={found.value?.slice(0, 3)} onChoose={take} />
      <MapView
        label={fix("door")}
        pins={[{ name: "door", at: address.point, label: fix("door"), icon: "home", kind: "good" }]}
        onPlace={(point) => onChange({ ...address, point })}
      />
      <p class="soft small">{fix("door_hint")}</p>
      <Field
        label={fix("door_note")}
        maxLength={300}
        value={{ value: address.door_note ?? "" }}
        onInput={(note) => onChange({ ...address, door_note: note || undefined })}
      />
    </div>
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
