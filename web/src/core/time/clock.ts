/**
 * Server time on this device. Countdowns use it, because the clocks of cheap tablets can be minutes
 * off.
 *
 * Each answer contains the server time in whole seconds. From it follows a range for the difference
 * to the device's clock. The range becomes narrower with each answer.
 */

let difference = 0;
let range = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/** Current server time in milliseconds. */
export const now = (): number => Date.now() + difference;

/**
 * Improves the estimate of the server time from the `Date` header of an answer. `asked` and `came`
 * are the times of request and answer by the device's clock.
 */
export const learnTime = (date: string | null, asked: number, came: number) => {
  const said = date ? Date.parse(date) : Number.NaN;
  if (Number.isNaN(said)) return;
  const told = { from: said - came, to: said + 1_000 - asked };
  const both = { from: Math.max(range.from, told.from), to: Math.min(range.to, told.to) };
  // The ranges do not overlap, so the device's clock was changed in the meantime.
  range = both.from <= both.to ? both : told;
  if (difference < range.from || difference > range.to) difference = (range.from + range.to) / 2;
};
