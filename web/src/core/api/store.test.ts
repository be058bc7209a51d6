import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { test } from "node:test";
import { now } from "../time/clock.ts";
import { CallError, type Failure, type Refusal } from "./call-error.ts";
import { Content, contentOf, forgetContent, forgetOldContent } from "./store.ts";

const answered = <T>(value: T, more: object = {}) =>
  Promise.resolve({ value, status: 200, replayed: false, ...more });
const lost = () => Promise.reject(new Error("no node answers"));

test("stored content is shown with its age if there is no network", async () => {
  await new Content<string>("menu/1").load(() => answered("ramen", { age_ms: 5_000 }));
  const later = new Content<string>("menu/1");
  await later.load(lost);
  assert.equal(later.value, "ramen");
  assert.ok(now() - (later.at ?? 0) >= 5_000);
  assert.match(String(later.error), /no node answers/);
  await later.load(() => answered("pizza"));
  assert.deepEqual([later.value, later.error], ["pizza", undefined]);
});

test("unchanged content is not transferred again", async () => {
  await new Content<string>("menu/2").load(() => answered("ramen", { etag: '"7"' }));
  const later = new Content<string | undefined>("menu/2");
  const seen: unknown[] = [];
  await later.load((known) => {
    seen.push(known);
    return answered(undefined, { status: 304 });
  });
  assert.deepEqual(seen, [{ "If-None-Match": '"7"' }]);
  assert.equal(later.value, "ramen");
});

test("content on the device can be shown without a request", async () => {
  contentOf<string>("work").set("one delivery");
  const reopened = new Content<string>("work");
  await reopened.recall();
  assert.equal(reopened.value, "one delivery");
  assert.equal(reopened.error, undefined);
});

test("simultaneous reads share one request", async () => {
  let count = 0;
  const content = contentOf<number>("count");
  const read = () => answered(++count);
  await Promise.all([content.load(read), content.load(read)]);
  assert.equal(contentOf<number>("count").value, 1);
});

test("refresh after an event does not use an answer that was already on its way", async () => {
  let state = "cooking";
  let count = 0;
  const content = contentOf<string>("order");
  const read = async () => {
    count++;
    const seen = state;
    await new Promise((resolve) => setTimeout(resolve));
    return answered(seen);
  };
  const first = content.load(read);
  await new Promise((resolve) => setImmediate(resolve));
  state = "delivered";
  await Promise.all([content.refresh(read), content.refresh(read), first]);
  assert.deepEqual([content.value, count], ["delivered", 2]);
});

test("read without an answer is repeated, and a rejected one is not", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const content = new Content<string>("late");
  const failures: (Failure | undefined)[] = [{ kind: "not_done", last: "no node answers" }];
  let asked = 0;
  const read = () => {
    const failure = failures[asked++];
    return failure ? Promise.reject(new CallError(failure)) : answered("ramen");
  };
  const loading = content.loadUntilAnswered(read, new AbortController().signal);
  while (content.error === undefined) await new Promise((resolve) => setImmediate(resolve));
  await new Promise((resolve) => setImmediate(resolve));
  t.mock.timers.tick(2_000);
  await loading;
  assert.deepEqual([content.value, asked], ["ramen", 2]);
  failures[2] = { kind: "refused", problem: { code: "order_unknown" } as Refusal };
  await content.loadUntilAnswered(read, new AbortController().signal);
  assert.equal(asked, 3);
});

test("content is deleted when the account changes or when it is too old", async () => {
  contentOf<string>("orders").set("mine");
  await forgetContent();
  const next = contentOf<string>("orders");
  await next.load(lost);
  assert.equal(next.value, undefined);

  contentOf<string>("old").set("menu", now() - 15 * 24 * 3_600_000);
  contentOf<string>("new").set("menu");
  await forgetOldContent();
  const [old, fresh] = [new Content("old"), new Content("new")];
  await Promise.all([old.load(lost), fresh.load(lost)]);
  assert.deepEqual([old.value, fresh.value], [undefined, "menu"]);
});

test("of a stream's state and an answer, the one with the later log index is shown", async () => {
  const content = new Content<string>("order/1");
  const loading = content.load(() => answered("placed", { index: 5 }));
  content.take("accepted", 7);
  await loading;
  assert.deepEqual([content.value, content.isStreamed], ["accepted", true]);
  await content.load(() => answered("ready", { index: 9 }));
  content.take("preparing", 8);
  assert.equal(content.value, "ready");
  content.take("handed_off", 9);
  assert.equal(content.value, "handed_off");
});

test("content follows a restored city whose log indexes are lower", async (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const content = new Content<string>("orders/1");
  content.take("before", 10_000);
  await content.load(() => answered("asked before", { index: 10_001 }));
  t.mock.timers.tick(6_000);
  content.take("restored", 9_000);
  assert.equal(content.value, "restored");
  await content.load(() => answered("asked again", { index: 8_999 }));
  assert.equal(content.value, "asked again");
});
