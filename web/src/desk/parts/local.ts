/** Converts dates and times that users enter in the time zone of the city. */

import { city } from "../../start/city.ts";

const DAY_MS = 86_400_000;

/** Difference between the local time of the city and UTC at this moment, in milliseconds. */
const ahead = (at: number, timeZone: string): number => {
  const clock = new Intl.DateTimeFormat("en-CA", {
    timeZone,
    hourCycle: "h23",
    dateStyle: "short",
    timeStyle: "medium",
  });
  const shown = clock.format(at).replace(", ", "T");
  return Date.parse(`${shown}Z`) - Math.floor(at / 1_000) * 1_000;
};

/** Converts a local date and time, such as `2026-03-01` and `18:30`, to a timestamp. */
export const momentOf = (date: string, time: string, timeZone: string): string => {
  const wanted = Date.parse(`${date}T${time}:00Z`);
  const near = wanted - ahead(wanted, timeZone);
  // The clocks may have changed between both moments.
  return new Date(wanted - ahead(near, timeZone)).toISOString();
};

/** Converts a timestamp to the local date and time, in the format of input fields. */
export const localOf = (at: string, timeZone: string): [date: string, time: string] => {
  const moment = Date.parse(at);
  const shown = new Date(moment + ahead(moment, timeZone)).toISOString();
  return [shown.slice(0, 10), shown.slice(11, 16)];
};

const zone = () => city().value?.time_zone ?? "UTC";

/** True if a date field has a usable date. While its year is typed, it has dates such as 0020. */
export const isDay = (date: string): boolean => /^2\d{3}-\d\d-\d\d$/.test(date);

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
