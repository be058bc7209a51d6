/** Converts dates and times that users enter in the time zone of the city. */

import { localOf, momentOf } from "../../core/time/local.ts";
import { isDay } from "../../core/time/periods.ts";
import { city } from "../../screens/city.ts";

const DAY_MS = 86_400_000;

const zone = () => city().value?.time_zone ?? "UTC";

/** Timestamp of the end of a local date. `undefined` if there is no date. */
export const endOf = (date: string): string | undefined => {
  if (!isDay(date)) return undefined;
  const next = new Date(Date.parse(`${date}T00:00:00Z`) + DAY_MS).toISOString().slice(0, 10);
  return momentOf(next, "00:00", zone());
};

/** Timestamp of the start of a local date. */
export const beginningOf = (date: string): string | undefined =>
  isDay(date) ? momentOf(date, "00:00", zone()) : undefined;

/** Local date of a timestamp, for an input field. */
export const dayOf = (at: string | null | undefined): string => (at ? localOf(at, zone())[0] : "");

/** Last date of a period that ends at this timestamp. */
export const lastDayOf = (end: string | null | undefined): string =>
  end ? dayOf(new Date(Date.parse(end) - 1).toISOString()) : "";
