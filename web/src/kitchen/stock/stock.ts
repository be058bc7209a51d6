/** Availability of all dishes and options, and functions to change it. */

import { answer, call } from "../../core/api/nodes.ts";
import { explain, explainProblem } from "../../core/api/problems.ts";
import type { ErrorCode, StockChange, StockLine } from "../../core/schema.ts";
import { followed } from "../shift/followed.ts";
import { here } from "../shift/tablet.ts";
import { named } from "../words.ts";

/** Availability of all dishes, followed by all options. */
export const stock = followed<StockLine[]>(
  () => `stock/${here().id}`,
  async () => {
    const done = await answer("GET /v1/restaurant/{id}/stock", { path: here() });
    return { ...done, value: done.value.lines };
  },
);

/**
 * Value for "until the next 05:00 in the time zone of the city", when sold-out dishes become
 * available again.
 */
export const UNTIL_MORNING = "next_reset";

/** Changes the availability of dishes and options. Returns the first error message. */
export const changeStock = async (lines: StockChange[]): Promise<string | undefined> => {
  try {
    const { results } = await call("PATCH /v1/restaurant/{id}/stock", {
      path: here(),
      body: { lines },
    });
    await stock.refresh();
    const bad = results.find(({ status }) => status >= 400);
    if (!bad) return undefined;
    const { status, detail } = bad;
    const code = (bad.code ?? "field_invalid") as ErrorCode;
    return explainProblem({ type: "", title: detail ?? "", status, code, retryable: false }).text;
  } catch (error) {
    return explain(error).text;
  }
};

/** Marks dishes as sold out until the next morning. */
export const takeOff = async (dishes: string[]): Promise<string | undefined> => {
  const off = { state: "out_of_stock", until: UNTIL_MORNING } as const;
  return dishes.length > 0 ? changeStock(dishes.map((id) => ({ dish_id: id, ...off }))) : undefined;
};

/** Whether a dish or option cannot be ordered now. */
export const isOut = ({ state, left }: StockLine): boolean =>
  state === "out_of_stock" || (state === "quantity" && left === 0);

export const idOf = ({ dish_id: dish, option_id: option }: StockLine): string =>
  dish ?? option ?? "";

/** Change that makes a dish or option available without a limit. */
export const bringBack = ({ dish_id, option_id }: StockLine): StockChange => ({
  dish_id: dish_id ?? undefined,
  option_id: option_id ?? undefined,
  state: "in_stock",
});

const rank = (line: StockLine): number => (isOut(line) ? 0 : line.state === "quantity" ? 1 : 2);

/** Sorts the list: sold-out and limited entries first, and by name. */
export const sorted = (lines: StockLine[]): StockLine[] =>
  [...lines].sort(
    (one, other) => rank(one) - rank(other) || named(one.title).localeCompare(named(other.title)),
  );
