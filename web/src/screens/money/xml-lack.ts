/** Reads why the node has refused an XML file that its recipient would not accept. */

import { isRefused, type Refusal } from "../../core/api/call-error.ts";
import { t } from "../../core/texts/xml-files/index.ts";

export const lackOf = (error: unknown): Refusal | undefined =>
  isRefused(error, "details_missing") && error.failure.kind === "refused"
    ? error.failure.problem
    : undefined;

/** Says what to enter, and where. `undefined` for other errors. */
export const explainLack = (error: unknown) => t.find(String(lackOf(error)?.why));
