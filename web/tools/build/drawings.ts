/** Finds the drawings of dishes. Their folders group the sources, and are not in their addresses. */

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

const FOLDER = fileURLToPath(new URL("../../src/ui/pictures/drawings", import.meta.url));

/** Path of each drawing, by its name in `dist/assets`, such as `drawn-pizza.svg`. */
export const DRAWINGS: ReadonlyMap<string, string> = new Map(
  readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".svg"))
    .map((file) => [`drawn-${basename(file)}`, join(FOLDER, file)]),
);
