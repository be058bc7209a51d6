/** Page of a restaurant or courier: state, quality and orders. */

import { answer } from "../../core/api/nodes.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import type { Courier, Quality, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { useCompanies } from "../money/accounts.ts";
import { PayeeMoney } from "../money/cards.tsx";
import { couriers, readCouriers } from "../now/overview.ts";
import { OrdersOf } from "../order/orders.tsx";
import { Facts } from "../parts/facts.tsx";
import { Later } from "../parts/later.tsx";
import { useTold } from "../parts/live.ts";
import { courierName } from "../plans/courier-name.ts";
import { DecisionsAbout, EndQuarantine } from "../queues/decisions.tsx";
import { mayJudge } from "../rights.ts";
import { Decide, PersonContact, readApplications } from "./application.tsx";
import { BanState } from "./ban.tsx";
import { ChecksCard } from "./checks.tsx";
import { EmploymentCard } from "./employment.tsx";
import { QualityCard } from "./quality.tsx";

export const Work = ({ id }: { id: string }) =>
  id.startsWith("cou_") ? <CourierPage id={id} /> : <RestaurantPage id={id} />;

const Marks = ({ id }: { id: string }) => {
  const name = `quality/${id}`;
  const read = () => answer("GET /v1/admin/quality/{id}", { path: { id } });
  const again = () => contentOf<Quality>(name).refresh(read);
  useTold({ id }, again);
  return (
    <Shown<Quality> name={name} read={read}>
      {(quality) => <QualityCard of={quality} onDone={again} />}
    </Shown>
  );
};

const Application = ({ place, onDone }: { place: Restaurant; onDone: () => unknown }) => {
  const id = place.restaurant_id;
  const all = useContent("applications/all", readApplications);
  const again = () => all.refresh(readApplications);
  useTold({ types: ["restaurant."], id }, again);
  const { rejection } = all.value?.data.find(({ restaurant_id }) => restaurant_id === id) ?? {};
  return (
    <Decide
      id={id}
      name={place.name}
      rejection={rejection}
      onDone={() => Promise.all([onDone(), again()])}
    />
  );
};

const RestaurantPage = (asked: { id: string }) => {
  // Payouts link here with the id of the company that has bought a restaurant.
  const id = useCompanies(asked.id)[0]?.restaurant_id ?? asked.id;
  const name = `restaurant/${id}`;
  const read = () => answer("GET /v1/restaurants/{id}", { path: { id } });
  const again = () => contentOf<Restaurant>(name).refresh(read);
  useTold({ types: ["restaurant."], id }, again);
  return (
    <Shown<Restaurant> name={name} read={read}>
      {(place) => (
        <div class="stack apart">
          <header class="side wrap ends">
            {place.approved && place.delivery.reason !== "not_approved" && (
              <Badge kind={place.open ? "good" : "plain"}>
                {t(place.open ? "is_open" : "is_closed")}
              </Badge>
            )}
            {!place.approved && <Application place={place} onDone={again} />}
            <BanState subject={id} />
          </header>
          <Later page="RestaurantCards" place={place} onChange={again} />
          {place.approved && <PayeeMoney id={id} />}
          {place.approved && <Marks id={id} />}
          <DecisionsAbout subject={id} />
          <h2>{t("orders")}</h2>
          <OrdersOf restaurant_id={id} />
        </div>
      )}
    </Shown>
  );
};

const CourierPage = ({ id }: { id: string }) => {
  const again = () => couriers().refresh(readCouriers);
  useTold({ types: ["courier.", "delivery."], id }, again);
  return (
    <Shown<{ data: Courier[] }> name="couriers" read={readCouriers}>
      {({ data }) => {
        const courier = data.find(({ courier_id }) => courier_id === id);
        if (!courier) return <p>{t("courier_gone")}</p>;
        const { online, position, vehicle, carrying } = courier;
        return (
          <div class="stack apart">
            <header class="side wrap ends">
              {courier.quarantined && mayJudge("operator", courier) && (
                <EndQuarantine id={id} onDone={again} />
              )}
              {(courier.awaits_approval || courier.rejection != null) && (
                <Decide
                  id={id}
                  name={courierName(id)}
                  rejection={courier.rejection}
                  onDone={again}
                />
              )}
              <BanState subject={id} />
            </header>
            <div class="columns">
              <section class="card stack">
                <PersonContact of={courier} />
                {position && (
                  <MapView
                    still
                    label={t("courier")}
                    pins={[{ name: id, at: position, label: t("courier"), icon: "bike" }]}
                  />
                )}
                <Facts
                  of={[
                    [
                      t("state"),
                      courier.quarantined ? (
                        <Badge key="state" kind="bad">
                          {t("quarantined")}
                        </Badge>
                      ) : (
                        t(online ? "on_shift" : "off_shift")
                      ),
                    ],
                    [t("vehicle"), say("vehicle", vehicle)],
                    [t("carries_now"), carrying.length],
                    [t("id"), <code key="id">{id}</code>],
                  ]}
                />
                {courier.approved && <Later page="ShiftLines" of={courier} onSaved={again} />}
              </section>
              <Marks id={id} />
            </div>
            <div class="columns">
              {courier.approved && <EmploymentCard of={courier} onDone={again} />}
              <ChecksCard id={id} />
            </div>
            <PayeeMoney id={id} />
            <DecisionsAbout subject={id} />
          </div>
        );
      }}
    </Shown>
  );
};
