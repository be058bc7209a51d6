/** One row for each city of the directory, with its figures or the reason why they are missing. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { cities, type ListedCity, otherCity } from "../../core/cities.ts";
import { count } from "../../core/format.ts";
import { callIn, isHomeSilent, isLoginRefused } from "../../core/login/visits.ts";
import type { Overview } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-cities/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { useNow } from "../parts/clock.ts";
import { said } from "../parts/said.ts";

const LOOK_MS = 15_000;

type CityState = { overview?: Overview; error?: unknown };

export const CitiesPage = () => (
  <Rows>
    {cities.value.map((city) => (
      <AskedCity key={city.number} city={city} />
    ))}
  </Rows>
);

const AskedCity = ({ city }: { city: ListedCity }) => {
  const state = useSignal<CityState>({});
  const isAsking = useRef(false);
  const look = async () => {
    // A refusal lasts until somebody acts.
    if (isAsking.current || isRefused(state.value.error)) return;
    isAsking.current = true;
    state.value = await callIn(city.number, "GET /v1/admin/overview").then(
      (overview) => ({ overview }),
      (error) => ({ error }),
    );
    isAsking.current = false;
  };
  useEffect(() => void look(), []);
  useNow(LOOK_MS, look);
  return <CityRow city={city} {...state.value} />;
};

const reasonOf = (error: unknown): string => {
  if (isRefused(error, "forbidden")) return t("no_role");
  if (isHomeSilent(error)) return t("home_silent");
  if (isRefused(error, "link_needed") || isLoginRefused(error)) return t("log_in_there");
  return isRefused(error) ? said(error) : t("silent");
};

const figuresOf = ({ counts: of }: Overview): string => {
  const free = of.couriers_free - (of.couriers_free_unreachable ?? 0);
  return [
    `${count(of.open_orders)} ${deskText("under_way", { count: of.open_orders })}`,
    `${count(of.late_orders)} ${deskText("late")}`,
    `${count(of.couriers_online)} ${deskText("couriers_free", { count: of.couriers_online, free })}`,
    `${count(of.restaurants_open)} ${deskText("kitchens_open", { count: of.restaurants_open })}`,
  ].join(" · ");
};

export const CityRow = ({ city, overview, error }: CityState & { city: ListedCity }) => (
  <Row
    href={pages.to("now", {}, { city: city.slug })}
    picture={<Icon name={error ? (isRefused(error) ? "lock" : "wifi_off") : "city"} />}
    title={
      <span class="side wrap">
        <bdi>{city.name}</bdi>
        {!otherCity(city.number) && <Badge>{t("this_city")}</Badge>}
        {overview?.needs[0] && (
          <Badge kind="warm">{t("needs", { count: overview.needs.length })}</Badge>
        )}
      </span>
    }
    detail={
      overview ? (
        figuresOf(overview)
      ) : error ? (
        <span class="problem">{reasonOf(error)}</span>
      ) : (
        t("asking")
      )
    }
  />
);
