/** Notes errors whose text sends people to support, so that the page can show its links. */

import { signal } from "@preact/signals";
import type { Refusal } from "./call-error.ts";

const CODES = ["banned", "order_declined", "internal"];
const noted = new WeakSet<Refusal>();

/** True from such an error until the user closes the links or leaves the page. */
export const needsSupport = signal(false);

/** Notes an error that is being shown. Pages explain the same one again each time they render. */
export const noteForSupport = (problem: Refusal) => {
  if (!CODES.includes(problem.code) || noted.has(problem)) return;
  noted.add(problem);
  needsSupport.value = true;
};
