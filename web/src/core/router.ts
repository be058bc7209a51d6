/**
 * Pages and their addresses: links that can be shared, a back button that works, a title for each.
 *
 *     export const pages = router("/app/", { find: "", menu: "r/:id", order: "order/:id" });
 *     <a href={pages.to("menu", { id })}>        pages.now.value.name === "menu"
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { inCity, leavesCity } from "./cities.ts";
import { cameFrom, followHistory, goBack, mayLeave, visit } from "./history.ts";

type ParametersOf<Path extends string> = Path extends `${string}:${infer Name}/${infer Rest}`
  ? Name | ParametersOf<Rest>
  : Path extends `${string}:${infer Name}`
    ? Name
    : never;
type Values<Path extends string> = { [Name in ParametersOf<Path>]: string };
type Filled<Path extends string> = [ParametersOf<Path>] extends [never]
  ? [values?: Record<string, never>, query?: Record<string, string>]
  : [values: Values<Path>, query?: Record<string, string>];

/** The open page with its parameters. `lost` stands for an address that the app does not know. */
export type Place<Pages> =
  | {
      [Name in keyof Pages]: {
        name: Name;
        values: Pages[Name] extends string ? Values<Pages[Name]> : never;
        query: URLSearchParams;
      };
    }[keyof Pages]
  | { name: "lost"; values: Record<string, never>; query: URLSearchParams };

export type Router<Pages> = {
  now: ReadonlySignal<Place<Pages>>;
  /** Returns the address of a page. */
  to: <Name extends keyof Pages>(
    name: Name,
    ...filled: Pages[Name] extends string ? Filled<Pages[Name]> : never
  ) => string;
  /**
   * Opens an address of the app. With `replace`, the back button does not return to the current
   * page.
   */
  go: (address: string, how?: "replace") => void;
  /**
   * Returns to the previous page of the app, or opens this address if the user came from elsewhere.
   */
  back: (otherwise: string) => void;
};

/** Counts the changes of the page, for code that does not know the pages of the app. */
export const pageChanges = signal(0);

/**
 * Creates a router for the pages of an app below its path. Links between them do not load the app
 * again.
 */
export const router = <const Pages extends Record<string, string>>(
  base: string,
  pages: Pages,
): Router<Pages> => {
  const now = signal(placeAt(base, pages, location.href));
  const look = () => {
    now.value = placeAt(base, pages, location.href);
    pageChanges.value++;
  };
  const go = (address: string, how?: "replace") => {
    if (leavesCity(address)) return location[how ?? "assign"](address);
    visit(inCity(address), how);
    look();
    if (!how) scrollTo(0, 0);
  };
  followHistory(look);
  document.addEventListener("click", (event) => {
    const address = linkOf(event, base);
    if (address === undefined) return;
    event.preventDefault();
    // The arrow in the head returns to the search and the place in the list, as Back does.
    const isArrow = event.target instanceof Element && event.target.closest("a.back");
    if (isArrow && cameFrom(address)) goBack();
    else if (address !== location.href && mayLeave()) go(address);
  });
  return {
    now,
    go,
    to: (name, ...[values, query]) => inCity(addressOf(base, pages[name] ?? "", values, query)),
    back: (otherwise) => {
      if (!goBack()) go(otherwise, "replace");
    },
  };
};

/** Finds the page of an address. */
export const placeAt = <Pages extends Record<string, string>>(
  base: string,
  pages: Pages,
  address: string,
): Place<Pages> => {
  const { pathname, searchParams: query } = new URL(address);
  const parts = pathname.slice(base.length).replace(/\/$/, "").split("/");
  for (const [name, path] of Object.entries(pages)) {
    const values = valuesOf(path.split("/"), parts);
    if (values) return { name, values, query } as unknown as Place<Pages>;
  }
  return { name: "lost", values: {}, query };
};

const valuesOf = (path: string[], parts: string[]): Record<string, string> | undefined => {
  if (path.length !== parts.length) return undefined;
  const values: Record<string, string> = {};
  for (const [at, wanted] of path.entries()) {
    const part = parts[at] ?? "";
    if (!wanted.startsWith(":")) {
      if (wanted !== part) return undefined;
    } else {
      if (part === "") return undefined;
      try {
        values[wanted.slice(1)] = decodeURIComponent(part);
      } catch {
        return undefined;
      }
    }
  }
  return values;
};

/** Creates the address of a page with these parameters. */
export const addressOf = (
  base: string,
  path: string,
  values: Record<string, string> = {},
  query: Record<string, string> = {},
): string => {
  const filled = path.replace(/:(\w+)/g, (_, name: string) =>
    encodeURIComponent(values[name] ?? ""),
  );
  const search = new URLSearchParams(query).toString();
  return base + filled + (search && `?${search}`);
};

/**
 * Returns the address inside the app that a click opens. `undefined` if the browser must handle the
 * link itself.
 */
const linkOf = (event: MouseEvent, base: string): string | undefined => {
  const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey);
  if (event.defaultPrevented || !isPlain || !(event.target instanceof Element)) return undefined;
  const link = event.target.closest("a");
  if (!link?.href || link.target || link.hasAttribute("download")) return undefined;
  const { origin, pathname, hash } = new URL(link.href);
  const isHere = origin === location.origin && `${pathname}/`.startsWith(base) && hash === "";
  return isHere ? link.href : undefined;
};
