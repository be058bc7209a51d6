/** Converts between timestamps and the dates and times of a time zone. */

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
