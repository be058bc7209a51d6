/**
 * Formats amounts, times and distances in the user's language, and in the currency and time zone of
 * the city. Amounts are integers in the smallest unit of the currency.
 */

import { computed, signal } from "@preact/signals";
import { builtIn, language } from "./language.ts";
import type { CountryCustoms } from "./schema.ts";
import { now } from "./time/clock.ts";
import { ahead } from "./time/local.ts";

/** Amount in the smallest unit of its currency, for example in cents. */
export type Amount = { amount: number; currency: string };
type Instant = string | number | Date;

const zone = signal("UTC");
const region = signal("");
const currency = signal("EUR");
const decimals = signal(2);
/** Decimals of the currencies of other cities, by their codes. */
export const otherDecimals = new Map<string, number>();

/** Whether the app still waits for its city. Until then it can neither show nor read an amount. */
export const lacksRegion = signal(false);
/** Local hour at which the day of reports and earnings begins. */
export const dayBeginsHour = signal(0);

/** Units and words of the city's country. */
export const customs = signal<Partial<CountryCustoms>>({});
export const inMiles = (): boolean => /^miles/.test(customs.value.distances ?? "");

/** Sets the city's time zone, country, currency and its decimals, which all formats use. */
export const setRegion = (
  timeZone: string,
  country = "",
  money = currency.peek(),
  digits = decimals.peek(),
) => {
  zone.value = timeZone;
  region.value = country;
  currency.value = money;
  decimals.value = digits;
  lacksRegion.value = false;
};

/** Converts a number of the smallest units of the city's currency to an amount. */
export const inCurrency = (amount: number): Amount => ({ amount, currency: currency.value });

/** Time zone of the city. The opening hours of restaurants use it. */
export const timeZone = (): string => zone.value;

/** English and Portuguese without a country would mean the variants of the USA and Brazil. */
const WITHOUT_REGION: Record<string, string> = { en: "en-GB", pt: "pt-PT" };
/**
 * Main language of the city's country. It is cached, because finding it takes longer than creating
 * a format.
 */
const spokenThere = computed(
  () => region.value && new Intl.Locale(`und-${region.value}`).maximize().language,
);
const tagOf = (spoken: string): string => {
  return spokenThere.value === spoken
    ? `${spoken}-${region.value}`
    : (WITHOUT_REGION[spoken] ?? spoken);
};

/** Tag for `Intl`, with Latin digits. A language that it lacks has the formats of the built-in one. */
export const formatTag = (spoken = language.value): string => {
  let tag: string | undefined;
  try {
    [tag] = Intl.NumberFormat.supportedLocalesOf(tagOf(spoken));
  } catch {
    // The tag is malformed.
  }
  return `${new Intl.Locale(tag ?? tagOf(builtIn.value), { numberingSystem: "latn" })}`;
};

const made = new Map<string, unknown>();
/** Caches formats, because creating one is slow and using it is fast. */
export const once = <T>(make: (language: string) => T, ...names: string[]): T => {
  const key = [language.value, builtIn.value, region.value, ...names].join("|");
  let format = made.get(key) as T | undefined;
  if (format === undefined) {
    format = make(formatTag());
    made.set(key, format);
  }
  return format;
};

export const moneyFormat = (currency: string, digits: number): Intl.NumberFormat => {
  const options = {
    style: "currency",
    currency,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  } as const;
  return once((tag) => new Intl.NumberFormat(tag, options), "money", currency, `${digits}`);
};

/** Formats an amount: "€5.40". Whole amounts have no decimals where people use none: "2500 Ft" */
export const money = ({ amount, currency }: Amount): string => {
  const units = amount / 10 ** decimalsOf(currency);
  const digits =
    Number.isInteger(units) && usualDecimals(currency) === 0 ? 0 : decimalsOf(currency);
  return moneyFormat(currency, digits).format(units);
};

/** Decimals that people write. Amounts may have more: those in forints are hundredths. */
export const usualDecimals = (currency: string): number => {
  const options = { style: "currency", currency } as const;
  const find = () =>
    new Intl.NumberFormat("en", options).resolvedOptions().maximumFractionDigits ?? 2;
  return once(find, "decimals", currency);
};

/** Number of decimals of the amounts in a currency. For its own currency, the city decides. */
export const decimalsOf = (code: string): number =>
  code === currency.value ? decimals.value : (otherDecimals.get(code) ?? usualDecimals(code));

/** Formats a number: "1,240" */
export const count = (value: number, digits = 0): string =>
  once(
    (tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: digits }),
    "count",
    `${digits}`,
  ).format(value);

/** Formats a share from 0 to 1: "12 %" */
export const percent = (share: number): string =>
  once((tag) => new Intl.NumberFormat(tag, { style: "percent" }), "percent").format(share);

/** Formats a tax rate exactly: "5.5%" for 55,000 millionths. */
export const taxRate = (millionths: number): string =>
  once(
    (tag) => new Intl.NumberFormat(tag, { style: "percent", maximumFractionDigits: 4 }),
    "tax rate",
  ).format(millionths / 1_000_000);

/** Cached format for times and dates. `name` stands for its options. */
export const times = (
  name: string,
  options: Intl.DateTimeFormatOptions,
  timeZone = zone.value,
): Intl.DateTimeFormat =>
  once((tag) => new Intl.DateTimeFormat(tag, { ...options, timeZone }), name, timeZone);

/** Formats the time of day: "20:42" */
export const time = (at: Instant, timeZone?: string): string =>
  times("clock", { hour: "2-digit", minute: "2-digit" }, timeZone).format(new Date(at));

/** Formats a range of times: "20:42 – 20:48", or "20:42" if both are in the same minute */
export const span = (from: Instant, to: Instant, timeZone?: string): string =>
  [...new Set([time(from, timeZone), time(to, timeZone)])].join(" – ");

/** Formats a date: "2 March 2026" */
export const date = (at: Instant, timeZone?: string): string =>
  times("date", { dateStyle: "long" }, timeZone).format(new Date(at));

/** Formats a day: "today", "tomorrow", "Friday", or the date if it is further away */
export const day = (at: Instant): string => {
  const days = dayNumber(at) - dayNumber(now());
  if (Math.abs(days) <= 1) {
    const words = { numeric: "auto" } as const;
    return once((tag) => new Intl.RelativeTimeFormat(tag, words), "day").format(days, "day");
  }
  if (days > 1 && days < 7) return weekday(at);
  return times("short", { day: "numeric", month: "short" }).format(new Date(at));
};

/** Formats the weekday of a time: "Friday" */
export const weekday = (at: Instant): string =>
  times("weekday", { weekday: "long" }).format(new Date(at));

const dayNumber = (at: Instant): number => {
  const moment = new Date(at).getTime();
  return Math.floor((moment + ahead(moment, zone.value)) / 86_400_000);
};

const UNITS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
  ["second", 1_000],
] as const;

/** Formats a time relative to now: "3 minutes ago", "in 2 hours" */
export const ago = (at: Instant): string => {
  const ms = new Date(at).getTime() - now();
  const [unit, size] = UNITS.find(([, size]) => Math.abs(ms) >= size) ?? ["second", 1_000];
  const words = { numeric: "auto" } as const;
  const format = once((tag) => new Intl.RelativeTimeFormat(tag, words), "ago");
  return format.format(Math.round(ms / size), unit);
};

const unit = (name: string, digits: number): Intl.NumberFormat => {
  const options = { style: "unit", unit: name, maximumFractionDigits: digits } as const;
  return once((tag) => new Intl.NumberFormat(tag, options), name, `${digits}`);
};

/** Formats a duration: "25 min". The abbreviation is the same in every built-in language. */
export const minutes = (value: number): string =>
  language.value.split("-")[0] === builtIn.value
    ? `${count(Math.round(value))}\u00a0min`
    : unit("minute", 0).format(value);

type Length = [name: string, metres: number];

/** Unit of long distances, such as those in prices. */
export const longUnit = (): Length => (inMiles() ? ["mile", 1_609.344] : ["kilometer", 1_000]);

/** Unit in which people say a distance. */
export const unitFor = (metres: number): Length => {
  if (metres >= (inMiles() ? 300 : 950)) return longUnit();
  if (!inMiles()) return ["meter", 1];
  return customs.value.distances === "miles_yards" ? ["yard", 0.9144] : ["foot", 0.3048];
};

/** Formats a distance: "600 m", "2.1 km", "500 ft", "1.3 mi" */
export const distance = (metres: number): string => {
  const [name, size] = unitFor(metres);
  return unit(name, 1).format(size > 1 ? metres / size : Math.round(metres / size / 10) * 10);
};

/** Joins names to a list: "A, B and C" */
export const list = (names: string[]): string =>
  once((tag) => new Intl.ListFormat(tag), "list").format(names);

/** Formats the seconds of a countdown: "3:48". Negative values are shown as 0. */
export const countdown = (seconds: number): string => {
  const left = Math.max(0, Math.ceil(seconds));
  return `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
};
