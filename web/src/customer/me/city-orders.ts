/** Orders of the customer in all their cities, as one list. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { cityOfId, otherCity } from "../../core/cities.ts";
import { otherDecimals } from "../../core/format.ts";
import { callIn, isLoginRefused, knownCities, learnHome } from "../../core/login/visits.ts";
import type { Page_Order } from "../../core/schema.ts";
import { isOver } from "../order/order-state.ts";
import { ownOrders } from "../order/orders.ts";
import { joinPages } from "./join-pages.ts";

const LIMIT = 20;

type CityOrders = Page_Order & { time_zone: string; currency: string; decimals: number };

const ordersIn = (city: number) => contentOf<CityOrders>(`orders-in/${city}`);

export const loadOrdersIn = (city: number) =>
  ordersIn(city).load(async () => {
    const page = await callIn(city, "GET /v1/orders", { query: { limit: LIMIT } });
    const { time_zone, currency, decimals } = await callIn(city, "GET /v1/city");
    return { value: { ...page, time_zone, currency, decimals }, status: 200, replayed: false };
  });

/** Time zone of an order in another city. `undefined` in the city of the page. */
export const zoneOf = (order_id: string): string | undefined => {
  const city = otherCity(cityOfId(order_id));
  return city ? ordersIn(city).value?.time_zone : undefined;
};

/** Whether an order is open in one of the customer's other cities that answer. */
export const hasOpenOrderElsewhere = async (): Promise<boolean> => {
  const others = knownCities().filter((city) => otherCity(city));
  await Promise.all(others.map(loadOrdersIn));
  return others.map(ordersIn).some(({ value, error }) => !error && !value?.data.every(isOver));
};

/** Loads the other cities' orders. Each appears when it answers, so none waits for another. */
export const useAllOrders = () => {
  const others = knownCities().filter((city) => otherCity(city));
  useEffect(() => void learnHome(), []);
  useEffect(() => void others.map(loadOrdersIn), [others.join()]);
  /** Further pages by city. 0 stands for the city of the page. */
  const older = useSignal<Record<number, Page_Order[]>>({});
  for (const { value } of others.map(ordersIn)) {
    if (value) otherDecimals.set(value.currency, value.decimals);
  }
  const lists = [0, ...others].map((city) => {
    const { value, error } = city ? ordersIn(city) : ownOrders();
    const pages = value ? [value, ...(older.value[city] ?? [])] : [];
    // A silent city must not hold back the older orders of the others.
    const next = error ? undefined : (pages.at(-1)?.next_cursor ?? undefined);
    return { city, orders: pages.flatMap(({ data }) => data), next };
  });
  const { orders, shortest } = joinPages(lists);
  const loadOlder = async ({ city, next: cursor }: (typeof lists)[number]) => {
    const asked = { query: { limit: LIMIT, cursor } };
    const page = await (city
      ? callIn(city, "GET /v1/orders", asked).catch(() => loadOrdersIn(city))
      : call("GET /v1/orders", asked));
    if (page) older.value = { ...older.value, [city]: [...(older.value[city] ?? []), page] };
  };
  const failed = others.flatMap((city) => {
    const { error } = ordersIn(city);
    const needsLogin = isRefused(error, "link_needed") || isLoginRefused(error);
    return error ? [{ city, error, needsLogin }] : [];
  });
  const isLoading = others.map(ordersIn).some(({ value, error }) => !(value || error));
  return { orders, failed, isLoading, loadOlder: shortest && (() => loadOlder(shortest)) };
};
