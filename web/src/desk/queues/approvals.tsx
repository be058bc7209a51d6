/** New restaurants and couriers that wait for approval by an operator. */

import { t } from "../../core/texts/desk/index.ts";
import { j } from "../../core/texts/desk-join/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { readCouriers } from "../now/overview.ts";
import { pageOf } from "../pages.ts";
import { Listed } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { useRows } from "../parts/rows.ts";
import { Decide, type Person, PersonContact, readApplications } from "../people/application.tsx";
import { courierName } from "../plans/courier-name.ts";

type Newcomer = { id: string; name: string; detail: string; people: Person[] };

const read = async (): Promise<{ data: Newcomer[] }> => {
  const [couriers, restaurants] = await Promise.all([readCouriers(), readApplications()]);
  const people = couriers.value.data
    .filter(({ awaits_approval }) => awaits_approval)
    .map((courier) => ({
      id: courier.courier_id,
      name: courier.name ?? courierName(courier.courier_id),
      detail: `${t("courier")} · ${say("vehicle", courier.vehicle)}`,
      people: [courier],
    }));
  const places = restaurants.value.data
    .filter(({ rejection }) => rejection == null)
    .map(({ restaurant_id: id, name, address, dish_count: count, owners }) => ({
      id,
      name,
      detail: `${address} · ${t("dishes", { count })}`,
      people: owners,
    }));
  return { data: [...people, ...places] };
};

const EVENTS = ["restaurant.", "courier.signed_up", "courier.approved", "courier.rejected"];

export const Approvals = () => {
  const rows = useRows<Newcomer>("new", read);
  const again = () => rows.again();
  useTold({ types: EVENTS }, again);
  return (
    <Listed of={rows} empty={{ icon: "check", title: t("nobody_new") }}>
      {(all) => (
        <div class="cards">
          {all.map(({ id, name, detail, people }) => (
            <article key={id} class="card stack" aria-label={name}>
              <h2>
                <bdi>{name}</bdi>
              </h2>
              <p class="soft">
                <bdi>{detail}</bdi>
              </p>
              {id.startsWith("res_") && <a href={pageOf(id)}>{j("review")}</a>}
              {people.map((person) => (
                <PersonContact key={person.account_id} of={person} />
              ))}
              <Decide id={id} name={name} onDone={again} />
            </article>
          ))}
        </div>
      )}
    </Listed>
  );
};
