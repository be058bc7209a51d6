/** Suggested tips. They are round amounts, for example in steps of half a euro or of fifty yen. */

/** Step for a price of up to four digits in the smallest unit. It grows with each further digit. */
const STEP = 50;
const SHARES = [0.05, 0.1, 0.15];

/** Returns about 5, 10 and 15 % of the price of the dishes. All suggestions are different. */
export const tipsFor = (dishes: number): number[] => {
  const step = STEP * 10 ** Math.max(0, String(dishes).length - 4);
  const amounts: number[] = [];
  for (const share of SHARES) {
    const round = Math.round((dishes * share) / step) * step;
    amounts.push(Math.max(round, (amounts.at(-1) ?? 0) + step));
  }
  return amounts;
};
