import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { en } from "../core/texts/desk-actions/en.ts";

const DOMAIN = new URL("../../../domain/src/", import.meta.url);

/** Names in the rows of the tables of commands. */
const commands = (): string[] =>
  readdirSync(DOMAIN, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".rs"))
    .map((file) => /^commands! \{$.*?^\}$/ms.exec(readFileSync(new URL(file, DOMAIN), "utf8")))
    .flatMap((table) => [...(table?.[0] ?? "").matchAll(/= "(\w+)"/g)])
    .map(([, name = ""]) => name);

test("each command of the audit log has a name in core/texts/desk-actions", () => {
  assert.deepEqual(new Set(Object.keys(en)), new Set(commands()));
});
