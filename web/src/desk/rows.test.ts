import assert from "node:assert/strict";
import { test } from "node:test";
import { type Answered, Rows } from "./parts/rows.ts";

const paged = (pages: number[][]) => {
  const asked: (string | undefined)[] = [];
  const ask = async (cursor: string | undefined): Promise<Answered<number>> => {
    asked.push(cursor);
    const at = Number(cursor ?? 0);
    const hasMore = at + 1 < pages.length;
    return { data: pages[at] ?? [], has_more: hasMore, next_cursor: hasMore ? `${at + 1}` : null };
  };
  return { ask, asked };
};

test("pages are loaded one after the other, and empty ones are skipped", async () => {
  const { ask, asked } = paged([[1, 2], [], [], [3], [4]]);
  const rows = new Rows(ask);
  assert.equal(rows.all, undefined);
  await rows.again();
  assert.deepEqual(rows.all, [1, 2]);
  await rows.more();
  assert.deepEqual([rows.all, rows.hasMore], [[1, 2, 3], true]);
  await rows.more();
  assert.deepEqual([rows.all, rows.hasMore], [[1, 2, 3, 4], false]);
  assert.deepEqual(asked, [undefined, "1", "2", "3", "4"]);
});

test("list that is loaded again shows as many rows as before", async () => {
  const pages = [[1], [2], [3]];
  const { ask } = paged(pages);
  const rows = new Rows(ask);
  await rows.again();
  await rows.more();
  pages[0] = [0, 1];
  await rows.again();
  assert.deepEqual([rows.all, rows.hasMore], [[0, 1], true]);
});

test("loaded rows stay visible if there is no answer", async () => {
  let isLost = false;
  const rows = new Rows(async () => {
    if (isLost) throw new Error("lost");
    return { data: [7], has_more: false };
  });
  await rows.again();
  isLost = true;
  await rows.again();
  assert.deepEqual(rows.all, [7]);
  assert.notEqual(rows.problem, undefined);
  assert.equal(rows.isLoading.value, false);
});

test("list is not empty while pages are left, and goes on after an error", async () => {
  const { ask } = paged([...Array.from({ length: 30 }, () => []), [9]]);
  let isLost = false;
  const rows = new Rows((cursor) => (isLost ? Promise.reject(new Error("lost")) : ask(cursor)));
  await rows.again();
  assert.deepEqual([rows.all, rows.isEmpty], [[], false]);
  isLost = true;
  await rows.again();
  isLost = false;
  await rows.more();
  assert.deepEqual([rows.all, rows.hasMore], [[9], false]);
});
