/** Steers the city from the overview: pauses, extra minutes, and a line for customers. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { day, minutes, span, timeZone } from "../../core/format.ts";
import type { Disruption, Order } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t as steer } from "../../core/texts/desk-steer/index.ts";
import { now } from "../../core/time/clock.ts";
import { localOf, momentOf } from "../../core/time/local.ts";
import { isDay } from "../../core/time/periods.ts";
import { HOUR_MS, iso } from "../../core/time/shifts.ts";
import { DisruptionWords } from "../../screens/orders/disruption.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pageOf } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { Listed } from "../parts/listed.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { said } from "../parts/said.ts";
import { knownRestaurants, useRestaurants } from "../people/restaurants.ts";
import { may } from "../rights.ts";
import { loadDisruptions } from "./disruptions.tsx";

export const DisruptionCard = ({ of }: { of: Disruption }) => {
  const end = () =>
    call("DELETE /v1/admin/disruptions/{id}", { path: { id: of.disruption_id } }).then(
      loadDisruptions,
      (error) => toast({ text: said(error), kind: "bad" }),
    );
  return (
    <article class="card stack">
      <DisruptionWords of={of} />
      <div class="side wrap">
        <Button onPress={() => openOver(<Taken of={of} />)}>{steer("taken")}</Button>
        {may("support") && <Button onPress={end}>{steer("end_now")}</Button>}
      </div>
    </article>
  );
};

/** Orders that fall into a disruption. They stay until somebody moves or cancels them. */
const Taken = ({ of }: { of: Disruption }) => {
  const path = { id: of.disruption_id };
  const rows = useRows<Order>(path.id, () =>
    call("GET /v1/admin/disruptions/{id}/orders", { path }),
  );
  return (
    <Sheet title={steer("taken")} onClose={closeOver}>
      <DisruptionWords of={of} />
      <Listed of={rows} empty={{ icon: "check", title: deskText("no_orders") }}>
        {(orders) => (
          <>
            <p>{steer("taken_what")}</p>
            <Rows>
              {orders.map(({ order_id: id, number, restaurant_name: name, promised }) => (
                <Row
                  key={id}
                  href={pageOf(id)}
                  title={
                    <>
                      {number} · <bdi>{name}</bdi>
                    </>
                  }
                  detail={`${day(promised.from)}, ${span(promised.from, promised.to)}`}
                />
              ))}
            </Rows>
          </>
        )}
      </Listed>
    </Sheet>
  );
};

const EXTRA_MINUTES = [10, 20, 30, 45, 60];

/** Fields for a local date and time. `moment` is `undefined` while one is empty. */
const useMoment = (name: "from" | "until", first: number) => {
  const [firstDay, firstTime] = localOf(iso(first), timeZone());
  const [dayText, timeText] = [useText(firstDay), useText(firstTime)];
  const fields = (
    <div class="side">
      <Field type="date" label={steer(`${name}_day`)} value={dayText} />
      <Field type="time" label={steer(`${name}_time`)} value={timeText} />
    </div>
  );
  return {
    fields,
    moment:
      isDay(dayText.value) && timeText.value
        ? momentOf(dayText.value, timeText.value, timeZone())
        : undefined,
  };
};

export const SteerDeed = () => {
  const effect = useSignal("20");
  const place = useSignal("");
  const notice = useText();
  const [from, until] = [useMoment("from", now()), useMoment("until", now() + 2 * HOUR_MS)];
  const zones =
    useContent("steered-zones", () => answer("GET /v1/admin/zones")).value?.now.zones ?? [];
  useRestaurants();
  const isTimed = Date.parse(until.moment ?? "") > Math.max(now(), Date.parse(from.moment ?? ""));
  const start = async (key: string) => {
    const body = {
      from: from.moment,
      until: until.moment ?? "",
      [place.value.startsWith("res_") ? "restaurant_id" : "zone_id"]: place.value || undefined,
      pauses: effect.value === "pause",
      extra_minutes: Number(effect.value) || 0,
      notice: notice.value,
    };
    const made = await call("POST /v1/admin/disruptions", { body, key });
    await loadDisruptions();
    return <Taken of={made} />;
  };
  return (
    <Deed
      title={deskText("steer")}
      act={steer("announce")}
      waits={!isTimed || (effect.value === "0" && !notice.value.trim())}
      onDo={start}
    >
      <OneOf
        chips
        label={steer("effect")}
        value={effect.value}
        onChange={(value) => {
          effect.value = value;
        }}
        options={[
          ...EXTRA_MINUTES.map((it) => ({ value: `${it}`, text: `+${minutes(it)}` })),
          { value: "pause", text: steer("pause") },
          { value: "0", text: steer("only_line") },
        ]}
      />
      <Select
        label={steer("where")}
        value={place.value}
        onChange={(value) => {
          place.value = value;
        }}
        options={[
          { value: "", text: steer("whole_city") },
          ...zones.map((it) => ({
            value: it.zone_id ?? "",
            text: steer("zone", { name: it.name }),
          })),
          ...knownRestaurants().map((it) => ({ value: it.restaurant_id, text: it.name })),
        ]}
      />
      <Field label={steer("line")} optional={effect.value !== "0"} value={notice} maxLength={200} />
      {from.fields}
      {until.fields}
      <p class={isTimed ? "soft small" : "problem"}>{steer(isTimed ? "ends_itself" : "bad_end")}</p>
    </Deed>
  );
};
