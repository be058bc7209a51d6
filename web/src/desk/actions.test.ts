import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { en } from "../core/texts/desk-actions/en.ts";

test("each command of the audit log has a name in core/texts/desk-actions", () => {
  const source = readFileSync(new URL("../../../api/src/admin/commands.rs", import.meta.url), "utf8");
  const commands = [...source.matchAll(/^ {4}"(\w+)",$/gm)].map(([, name]) => name);
  assert.deepEqual(new Set(Object.keys(en)), new Set(commands));
});
