import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { large } from "../device/device.ts";
import { CallError, type Refusal } from "./call-error.ts";
import { missed, reached } from "./connection.ts";
import { type Entry, Queue, type Results } from "./queue.ts";

type Step = { status: string };
type Send = (entries: Entry<Step>[]) => Promise<Results>;
const stepsOf = (name: string, send: Send) => new Queue<Step>({ name, most: 2, send });
const refused = (code: string) => ({ code, title: code, status: 409 }) as Refusal;

/** Runs the queue until `until` returns true. */
const sentBy = async (queue: Queue<Step>, owner: string, until: () => boolean) => {
  const stop = new AbortController();
  const end = queue.waiting.subscribe(() => until() && stop.abort());
  await queue.run(owner, stop.signal);
  end();
};

test("entries are sent once and in order, even after the page was reloaded", async () => {
  const before = stepsOf("order", () => Promise.reject(new Error("the page was closed")));
  for (const status of ["picked_up", "at_door", "delivered"]) await before.add("acc_1", { status });

  const sent: string[][] = [];
  const after = stepsOf("order", async (entries) => {
    sent.push(entries.map(({ work }) => work.status));
    return [];
  });
  await sentBy(after, "acc_1", () => sent.length === 2);
  assert.deepEqual(sent, [["picked_up", "at_door"], ["delivered"]]);
  await sentBy(
    stepsOf("order", async () => assert.fail("it was sent")),
    "acc_1",
    () => true,
  );
});

test("entries without an answer are sent again with the same keys", async () => {
  const keys: string[] = [];
  const queue = stepsOf("again", async ([entry]) => {
    keys.push(entry?.key ?? "");
    if (keys.length === 1) throw new CallError({ kind: "unknown", last: "lost" });
    return [];
  });
  await queue.add("acc_1", { status: "at_door" });
  await sentBy(queue, "acc_1", () => keys.length === 2);
  assert.equal(keys[0], keys[1]);
});

test("rejected entry is kept with its reason until the user dismisses it", async () => {
  let isSent = false;
  const queue = stepsOf("refused", async () => {
    isSent = true;
    return [refused("not_yours"), undefined];
  });
  await queue.add("acc_1", { status: "picked_up" });
  await queue.add("acc_1", { status: "at_door" });
  await sentBy(queue, "acc_1", () => isSent && queue.waiting.value.length === 0);
  const [entry] = queue.refused.value;
  assert.equal(entry?.refused?.code, "not_yours");
  assert.equal(entry?.work.status, "picked_up");
  await queue.dismiss(entry?.key ?? "");
  assert.deepEqual(queue.refused.value, []);
});

test("entries of one account are not sent by another account", async () => {
  const sent: string[] = [];
  const queue = stepsOf("owner", async (entries) => {
    sent.push(...entries.map(({ owner }) => owner));
    return [];
  });
  await queue.add("acc_1", { status: "at_door" });
  await queue.add("acc_2", { status: "at_door" });
  await sentBy(queue, "acc_2", () => sent.length > 0);
  assert.deepEqual(sent, ["acc_2"]);
  assert.equal(queue.waiting.value[0]?.owner, "acc_1");
});

test("entries that fit into one request are sent together", async () => {
  const sent: string[][] = [];
  const queue = new Queue<Step>({
    name: "kinds",
    most: (waiting) => {
      const other = waiting.findIndex(({ work }) => work.status === "photo");
      return other < 0 ? waiting.length : other;
    },
    send: async (entries) => {
      sent.push(entries.map(({ work }) => work.status));
      return [];
    },
  });
  for (const status of ["picked_up", "at_door", "photo", "delivered"]) {
    await queue.add("acc_1", { status });
  }
  await sentBy(queue, "acc_1", () => sent.length === 3);
  assert.deepEqual(sent, [["picked_up", "at_door"], ["photo"], ["delivered"]]);
});

test("waiting entries can be read before the queue is started", async () => {
  const send = () => Promise.reject(new Error("nothing is sent"));
  await stepsOf("seen", send).add("acc_1", { status: "at_door" });
  const reopened = stepsOf("seen", send);
  await reopened.open();
  assert.equal(reopened.waiting.value[0]?.work.status, "at_door");
});

const lost = () => {
  throw new DOMException("Connection to Indexed Database server lost", "UnknownError");
};
const hangs = () => ({ objectStore: () => new Proxy({}, { get: () => () => ({}) }) });
const breakStorage = (t: TestContext, how: () => unknown, times?: number) =>
  t.mock.method(IDBDatabase.prototype, "transaction", how as never, { times }).mock;
const kept = async (name: string) => {
  const reopened = stepsOf(name, async () => []);
  await reopened.open();
  return reopened.waiting.value.map(({ work }) => work.status);
};

for (const how of [lost, hangs]) {
  test(`entry is sent and known as unstored if the storage fails: ${how.name}`, async (t) => {
    breakStorage(t, how);
    let sent = 0;
    const queue = stepsOf(how.name, async () => [void sent++]);
    await queue.add("acc_1", { status: "at_door" });
    assert.equal(queue.unstored.value.length, 1);
    await sentBy(queue, "acc_1", () => queue.waiting.value.length === 0);
    assert.deepEqual([sent, queue.unstored.value], [1, []]);
  });
}

test("lost connection to the storage is opened again", async (t) => {
  const queue = stepsOf("reopened", async () => []);
  await queue.open();
  const opening = t.mock.method(indexedDB, "open").mock;
  breakStorage(t, lost, 1);
  await queue.add("acc_1", { status: "at_door" });
  assert.deepEqual([opening.callCount(), await kept("reopened")], [1, ["at_door"]]);
});

test("full storage gives up content for work", async (t) => {
  const queue = stepsOf("full", async () => []);
  await Promise.all([queue.open(), large.write("content", "menu", "ramen")]);
  const full = () => assert.fail(new DOMException("", "QuotaExceededError"));
  breakStorage(t, full, 1);
  await queue.add("acc_1", { status: "at_door" });
  assert.deepEqual([await large.read("content", "menu"), queue.unstored.value], [undefined, []]);
});

test("storage that returns gets the waiting entries, and not the removed ones", async (t) => {
  const queue = stepsOf("back", () => Promise.reject(new Error("no network")));
  const { key } = await queue.add("acc_1", { status: "delivered" });
  const broken = breakStorage(t, lost);
  await queue.dismiss(key);
  await queue.add("acc_1", { status: "failed" });
  broken.restore();
  const stop = new AbortController();
  t.after(queue.unstored.subscribe((left) => void (left.length === 0 && stop.abort())));
  await queue.run("acc_1", stop.signal);
  assert.deepEqual(await kept("back"), ["failed"]);
});

test("pause ends when a node answers again", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  missed();
  t.mock.timers.tick(3_000);
  let attempts = 0;
  const queue = stepsOf("cellar", async () => {
    if (attempts++ > 0) return [];
    setImmediate(reached);
    throw new Error("no network");
  });
  await queue.add("acc_1", { status: "at_door" });
  await sentBy(queue, "acc_1", () => queue.waiting.value.length === 0);
  assert.equal(attempts, 2);
});
