/**
 * Runs the stories of a folder: `run.ts stories`, or only some files: `run.ts stories desk login`.
 *
 * They share one process and one browser. `node --test` would start both for each file, which takes
 * as long as a story. Each story still has its own fake server and browser profile.
 */

import { readdirSync } from "node:fs";

const ENDING = ".story.ts";

const [name = "stories", ...wanted] = process.argv.slice(2);
const folder = new URL(`${name}/`, import.meta.url);
const files =
  wanted.length > 0
    ? wanted.map((file) => file + ENDING)
    : readdirSync(folder, { recursive: true, encoding: "utf8" })
        .filter((file) => file.endsWith(ENDING))
        .sort((a, b) => a.localeCompare(b));
if (files.length === 0) throw new Error(`tests/${name} has no stories`);
for (const file of files) await import(new URL(file, folder).href);
