import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const SOURCES = new URL("../../src/", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, SOURCES), "utf8");
const operationsIn = (source: string) =>
  source.match(/(?<=")(POST|PUT|PATCH|DELETE) \/[^"]+/g) ?? [];

const listed = read("../../docs/reference/screens.md")
  .split("\n")
  .flatMap((line) => {
    const [, apps = "", , operations = ""] = line.split("|");
    return [...operations.matchAll(/`(\S+) (\S+)`/g)].flatMap(([, methods = "", path]) =>
      methods
        .split("/")
        .map((method) => ({ operation: `${method} ${path}`, apps: apps.trim().split(", ") })),
    );
  });

/** Collects the operations in all files that an app imports, directly or not. */
const calledBy = (app: string): string[] => {
  const files = new Set([new URL(`${app}/main.tsx`, SOURCES).href]);
  for (const file of files) {
    for (const path of read(file).match(/(?<=")\.[^"\s]+\.tsx?(?=")/g) ?? []) {
      if (!path.endsWith("/schema.ts")) files.add(new URL(path, file).href);
    }
  }
  return [...files].flatMap((file) => operationsIn(read(file)));
};

test("docs/reference/screens.md lists each operation that changes something, once", () => {
  const inOrder = (names: string[]) => names.toSorted((a, b) => a.localeCompare(b));
  assert.deepEqual(
    inOrder(listed.map(({ operation }) => operation)),
    inOrder(operationsIn(read("core/schema.ts"))),
  );
});

test("apps call the operations that docs/reference/screens.md says", () => {
  const called = new Map(
    ["customer", "kitchen", "courier", "desk"].map((app) => [app, calledBy(app)]),
  );
  const isRight = (app: string, operation: string) =>
    app === "none"
      ? ![...called.values()].flat().includes(operation)
      : called.get(app)?.includes(operation);
  assert.deepEqual(
    listed.filter(({ apps, operation }) => !apps.every((app) => isRight(app, operation))),
    [],
  );
});
