import assert from "node:assert/strict";
import { test } from "node:test";
import type { Order } from "../../core/schema.ts";
import { changeOf, nextPaper, printedOf } from "./changes.ts";

const line = (title: string, quantity: number, note?: string) => ({
  dish_id: title,
  title,
  quantity,
  note,
  options: [],
});
const order = (lines: object[], more = {}) =>
  ({
    receipt: { lines, total: { amount: lines.length } },
    timeline: [],
    when: "asap",
    ...more,
  }) as unknown as Order;
const counts = (lines: { title: string; quantity: number }[] = []) =>
  lines.map((it) => `${it.quantity} ${it.title}`);

test("change of a ticket has only the dishes that differ", () => {
  const before = printedOf(
    order([line("soup", 3), line("tea", 2, "no sugar")], { note: "Ring twice" }),
  );
  const change = changeOf(
    before,
    order([line("soup", 3), line("tea", 1, "no sugar"), line("bread", 1), line("soup", 1)], {
      note: "Ring twice",
    }),
  );
  assert.deepEqual(
    [counts(change?.added), counts(change?.removed), change?.parts],
    [["1 soup", "1 bread"], ["1 tea"], []],
  );
  assert.doesNotMatch(JSON.stringify(before), /sugar|Ring/);
});

test("request that is not accepted yet prints nothing, and a new note does", () => {
  const before = printedOf(order([line("soup", 3)]));
  assert.equal(changeOf(before, order([line("soup", 3)], { ticket_id: "next" })), undefined);
  assert.deepEqual(changeOf(before, order([line("soup", 3)], { note: "No nuts" }))?.parts, [
    "note",
  ]);
});

test("ticket that staff print again is a copy only if nothing has changed", () => {
  const first = order([line("soup", 3)], { state: "accepted" });
  const asked = { isAsked: true, before: printedOf(first), ids: ["a"] };
  assert.deepEqual(nextPaper(first, { isAsked: true, ids: [] }), {});
  assert.deepEqual(nextPaper(first, asked), { mark: "copy" });
  assert.deepEqual(nextPaper({ ...first, note: "Nut allergy" }, asked), { mark: "replacement" });
  assert.deepEqual(nextPaper(first, { isAsked: false, ids: ["a"] }), { mark: "replacement" });
});
