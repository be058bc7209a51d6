/** Map with all couriers on shift and the places of current problems. */

import { useRef } from "preact/hooks";
import { useContent } from "../../core/api/store.ts";
import type { Courier, Need, Point } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { city } from "../../screens/city.ts";
import type { IconName } from "../../ui/icon.tsx";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import { pageOf, pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { restaurant, useRestaurants } from "../people/restaurants.ts";
import { placeOf } from "./needs.tsx";
import { isUrgent, readWorking, SILENT_MS } from "./overview.ts";

const SIGNS: Record<string, IconName> = {
  courier_missing: "bike",
  kitchen_silent: "pot",
  order_late: "clock",
  pin_locked: "lock",
};
const POSITIONS_MS = 8_000;

const courierPin = (courier: Courier): Pin[] => {
  const { courier_id: id, position, online, carrying, offered, vehicle, age_ms: age } = courier;
  if (!(online && position)) return [];
  const isSilent = (age ?? 0) >= SILENT_MS;
  const isFree = carrying.length === 0 && !offered;
  const load = isFree ? t("free") : t("carries", { count: carrying.length });
  return [
    {
      name: id,
      at: position,
      label: `${courier.name ?? t("courier")}, ${say("vehicle", vehicle)}, ${isSilent ? t("unreachable") : load}`,
      kind: isSilent ? "dot silent" : isFree ? "dot free" : "dot",
      inList: true,
      onPress: () => pages.go(pageOf(id) ?? ""),
    },
  ];
};

/** Position of a problem: that of the courier who has the order, or else that of the restaurant. */
const placeIn = (need: Need, couriers: Courier[]): Point | undefined =>
  couriers.find(({ courier_id: id }) => id === need.courier_id)?.position ??
  restaurant(need.restaurant_id)?.position;

export const CityView = ({ needs }: { needs: Need[] }) => {
  const riders = useContent("working-couriers", readWorking);
  const couriers = riders.value?.data ?? [];
  useRestaurants();
  // Positions cause no events, so they are loaded regularly.
  useNow(POSITIONS_MS, () => riders.load(readWorking));
  const first = useRef<Point[]>([]);
  const late = needs.flatMap((need): Pin[] => {
    const at = need.order_id ? placeIn(need, couriers) : undefined;
    if (!(at && isUrgent(need))) return [];
    const what = say.find("need", need.kind) ?? need.title;
    return [
      {
        name: need.order_id ?? "",
        at,
        label: `${need.number}: ${what}`,
        icon: SIGNS[need.kind] ?? "alert",
        kind: "bad",
        inList: true,
        onPress: () => pages.go(placeOf(need)),
      },
    ];
  });
  const pins = [...couriers.flatMap(courierPin), ...late];
  // The map section does not change if a courier leaves it.
  if (first.current.length < 2) first.current = pins.map(({ at }) => at);
  const centre = city().value?.centre;
  const fit = first.current.length > 0 ? first.current : centre ? [centre] : [];
  return (
    <MapView label={t("map_of_city")} pins={pins} fit={fit}>
      <p class="legend">
        <span class="free">{t("free")}</span>
        <span>{t("carrying")}</span>
        <span class="silent">{t("unreachable")}</span>
      </p>
    </MapView>
  );
};
