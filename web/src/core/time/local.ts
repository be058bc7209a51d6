/** Converts between timestamps and the dates and times of a time zone. */

/** Formats by time zone. Creating one is slow. */
const clocks = new Map<string, Intl.DateTimeFormat>();
const FIELDS = ["year", "month", "day", "hour", "minute", "second"];

/**
 * Difference between the local time of a zone and UTC at this moment, in milliseconds. It reads
 * single fields, because their order and the signs between them differ from browser to browser.
 */
export const ahead = (at: number, timeZone: string): number => {
  const numeric = Object.fromEntries(FIELDS.map((field) => [field, "numeric"]));
  const clock =
    clocks.get(timeZone) ??
    new Intl.DateTimeFormat("en", { ...numeric, timeZone, hourCycle: "h23" });
  clocks.set(timeZone, clock);
  const parts = clock.formatToParts(at);
  const [year = 0, month = 1, ...rest] = FIELDS.map((field) =>
    Number(parts.find(({ type }) => type === field)?.value),
  );
  return Date.UTC(year, month - 1, ...rest) - Math.floor(at / 1_000) * 1_000;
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
