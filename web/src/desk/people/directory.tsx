/** List of all restaurants and couriers, with a search field. */

import { useContent } from "../../core/api/store.ts";
import { count } from "../../core/format.ts";
import type { Courier, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { j } from "../../core/texts/desk-join/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { readCouriers, SILENT_MS } from "../now/overview.ts";
import { pageOf } from "../pages.ts";
import { Later } from "../parts/later.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { courierName } from "../plans/courier-name.ts";
import { may } from "../rights.ts";
import { readApplications } from "./application.tsx";
import { like, restaurants } from "./restaurants.ts";

export const Restaurants = () => {
  const words = useText();
  const rows = useRows<RestaurantSummary>("all", async () => ({
    data: await restaurants("fresh"),
  }));
  const applications = useContent("applications/all", readApplications).value?.data;
  const state = ({ restaurant_id: id, open, sample }: RestaurantSummary) => {
    const applied = applications?.find(({ restaurant_id }) => restaurant_id === id);
    if (applied) return <Unapproved rejection={applied.rejection} />;
    if (sample) return <Badge>{j("invented")}</Badge>;
    return <Badge kind={open ? "good" : "plain"}>{t(open ? "is_open" : "is_closed")}</Badge>;
  };
  return (
    <div class="stack">
      {may("operator") && (
        <div class="side">
          <Button icon="add" onPress={() => openOver(<Later page="NewRestaurantSheet" />)}>
            {j("new_restaurant")}
          </Button>
        </div>
      )}
      <Field bare icon="search" label={t("narrow")} placeholder={t("narrow")} value={words} />
      <Tabled
        label={t("restaurants")}
        of={rows}
        where={({ name, address }) => like(`${name} ${address}`, words.value)}
        empty={{ icon: "pot", title: t("no_restaurants") }}
        keyOf={({ restaurant_id }) => restaurant_id}
        href={({ restaurant_id: id }) => pageOf(id)}
        columns={[
          { text: t("name"), width: 2, show: ({ name }) => <bdi>{name}</bdi> },
          { text: t("address"), width: 2, show: ({ address }) => <bdi>{address}</bdi> },
          { text: t("state"), width: 1.5, show: state },
          {
            text: t("stars"),
            width: "7rem",
            number: true,
            show: ({ rating, rating_count: of }) =>
              rating ? `${count(rating, 1)} (${count(of)})` : "–",
          },
        ]}
      />
    </div>
  );
};

const Unapproved = ({ rejection }: Pick<Courier, "rejection">) =>
  rejection == null ? (
    <Badge kind="warm">{t("is_new")}</Badge>
  ) : (
    <Badge kind="bad">{j("rejected")}</Badge>
  );

const stateOf = (of: Courier) => {
  const { approved, awaits_approval, rejection, online, carrying, offered } = of;
  if (awaits_approval || rejection != null) return <Unapproved rejection={rejection} />;
  if (!approved) return <Badge>{j("erased")}</Badge>;
  if (of.quarantined) return <Badge kind="bad">{t("quarantined")}</Badge>;
  if (!online) return <Badge>{t("off_shift")}</Badge>;
  if ((of.age_ms ?? SILENT_MS) >= SILENT_MS) return <Badge kind="bad">{t("unreachable")}</Badge>;
  if (carrying.length > 0)
    return <Badge kind="warm">{t("carries", { count: carrying.length })}</Badge>;
  return <Badge kind="good">{t(offered ? "is_asked" : "free")}</Badge>;
};

/** Loads all couriers. Those on shift come first. */
const read = async () => {
  const { data } = (await readCouriers()).value;
  return { data: data.toSorted((a, b) => Number(b.online) - Number(a.online)) };
};

export const Couriers = () => {
  const words = useText();
  const rows = useRows<Courier>("all", read);
  useTold({ types: ["courier.", "delivery."] }, () => rows.again());
  return (
    <div class="stack">
      <Field bare icon="search" label={t("narrow")} placeholder={t("narrow")} value={words} />
      <Tabled
        label={t("couriers")}
        of={rows}
        where={({ courier_id: id, name, vehicle }) =>
          like(`${name ?? ""} ${id} ${say("vehicle", vehicle)}`, words.value)
        }
        empty={{ icon: "bike", title: t("no_couriers") }}
        keyOf={({ courier_id }) => courier_id}
        href={({ courier_id: id }) => pageOf(id)}
        columns={[
          {
            text: t("courier"),
            width: 2,
            show: ({ courier_id: id, name }) => <bdi>{name ?? courierName(id)}</bdi>,
          },
          { text: t("vehicle"), show: ({ vehicle }) => say("vehicle", vehicle) },
          { text: t("state"), width: 1.5, show: stateOf },
        ]}
      />
    </div>
  );
};
