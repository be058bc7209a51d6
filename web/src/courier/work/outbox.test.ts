import "fake-indexeddb/auto";
import assert from "node:assert/strict";
import { beforeEach, type TestContext, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { type Act, giveStorage, json, madeUpNode, refusal } from "../../../tests/made-up-node.ts";
import type { Assigned, BatchEvent } from "../../core/schema.ts";

giveStorage();
const { knowNodes } = await import("../../core/api/nodes.ts");
const { outbox, momentOfStep } = await import("./outbox.ts");
const { assignments, refresh } = await import("./assignments.ts");
const { memoryOf } = await import("./memory.ts");

type Status = BatchEvent["status"];
const about = { order_id: "ord_1", fence: 1, number: "K7P2" };
const step = (status: Status, occurred_at = momentOfStep()) =>
  outbox.add("acc_1", { ...about, kind: "step", status, occurred_at });
const results = (...problems: (object | undefined)[]) =>
  json(207, { results: problems.map((problem) => ({ event_id: "e", status: 200, problem })) });
const none = { courier_id: "cou_1", online: true, offers: [], deliveries: [] };

/** Creates a node that gives these answers one after the other, and repeats the last one. */
const cityOf = async (t: TestContext, ...answers: Act[]) => {
  const said: { url: string; body: string }[] = [];
  const node = await madeUpNode(t, (answer, asked) => {
    if (asked.method === "GET") return json(200, none)?.(answer, asked);
    const act = answers[Math.min(said.length, answers.length - 1)];
    said.push(asked);
    return act?.(answer, asked);
  });
  knowNodes([node.url]);
  return said;
};

/** Sends entries until none is waiting. */
const sendAll = async () => {
  const stop = new AbortController();
  const end = outbox.waiting.subscribe((waiting) => {
    if (waiting.length === 0) stop.abort();
  });
  await outbox.run("acc_1", stop.signal);
  end();
};
const said = (asked: { url: string; body: string }[]) =>
  asked.map(({ url, body }) =>
    url.endsWith("/batch")
      ? JSON.parse(body).events.map(({ status }: BatchEvent) => status)
      : url.split("/").at(-1)?.split("?")[0],
  );

beforeEach(async () => {
  for (const { key } of outbox.refused.value) await outbox.dismiss(key);
});

test("steps, photos and attempts arrive in the order in which they were made", async (t) => {
  const done = json(200, {});
  const asked = await cityOf(t, results(undefined, undefined), done, done, results(undefined));
  await step("picked_up");
  await step("at_door");
  await outbox.add("acc_1", { ...about, kind: "attempt" });
  const image = new Blob(["picture"], { type: "image/jpeg" });
  await outbox.add("acc_1", { ...about, kind: "picture", shows: "photo", image });
  await step("delivered");
  await sendAll();
  assert.deepEqual(said(asked), [["picked_up", "at_door"], "contact", "proof", ["delivered"]]);
});

test("slow photo delays only the later steps of its own order", { timeout: 20_000 }, async (t) => {
  const arrived: string[] = [];
  let finishPhoto = () => {};
  const answer: Act = (response, asked) => {
    const [event] = asked.url.endsWith("/batch") ? JSON.parse(asked.body).events : [];
    if (event) results(undefined)?.(response, asked);
    else finishPhoto = () => json(200, arrived.push(asked.body))?.(response, asked);
    if (event) arrived.push(event.status);
  };
  const asked = await cityOf(t, answer);
  const image = { type: "image/jpeg", bytes: await new Blob(["photo"]).arrayBuffer() };
  await outbox.add("acc_1", { ...about, kind: "picture", shows: "photo", image });
  await step("delivered");
  const other = { ...about, order_id: "ord_2", occurred_at: momentOfStep() };
  await outbox.add("acc_1", { ...other, kind: "step", status: "at_door" });
  const sending = sendAll();
  while (asked.length < 2) await pause(10, undefined, { signal: t.signal });
  finishPhoto();
  await sending;
  assert.deepEqual(arrived, ["at_door", "photo", "delivered"]);
});

test("accepted steps are shown before new assignments are loaded", async (t) => {
  const delivery: Assigned = {
    ...about,
    delivery_id: "dlv_1",
    state: "assigned",
    ready_at: "",
    stops: [],
    distance_m: 900,
    proof: [],
  };
  await cityOf(t);
  await refresh();
  assignments().set({ ...none, deliveries: [delivery] });
  const node = await madeUpNode(t, (answer, asked) => {
    if (asked.method === "POST") results(undefined)?.(answer, asked);
  });
  knowNodes([node.url]);
  await step("at_store");
  await sendAll();
  assert.equal(assignments().value?.deliveries[0]?.state, "at_store");
  node.close();
});

test("whole batch is sent again while one of its steps has no answer", async (t) => {
  const unsure = { code: "verdict_unknown", retryable: true };
  const asked = await cityOf(t, results(undefined, unsure), results(undefined, undefined));
  await step("picked_up");
  await step("at_door");
  await sendAll();
  assert.equal(asked.length, 2);
  assert.equal(asked[0]?.body, asked[1]?.body);
  assert.equal(outbox.refused.value.length, 0);
});

test("rejected step has a reason, and the proof that the next attempt needs", async (t) => {
  const missing = { code: "proof_missing", retryable: false, needed: ["photo"] };
  await cityOf(t, results(missing));
  await step("delivered");
  await sendAll();
  assert.equal(outbox.refused.value[0]?.refused?.code, "proof_missing");
  assert.deepEqual(memoryOf("ord_1").needed, ["photo"]);
});

test("steps with times in the future are sent again with the server time", async (t) => {
  const ahead = { code: "field_invalid", errors: [{ pointer: "/events/0/occurred_at" }] };
  const asked = await cityOf(t, results(ahead), results(undefined));
  const tomorrow = Date.now() + 86_400_000;
  await step("delivered", new Date(tomorrow).toISOString());
  await sendAll();
  const [again] = JSON.parse(asked[1]?.body ?? "").events;
  assert.ok(Date.parse(again.occurred_at) < tomorrow);
  assert.equal(outbox.refused.value.length, 0);
});

test("steps are not rejected because the login has expired", async (t) => {
  const asked = await cityOf(t, refusal(401, "token_missing"), results(undefined));
  await step("delivered");
  await sendAll();
  assert.equal(outbox.refused.value.length, 0);
  assert.deepEqual(said(asked), [["delivered"], ["delivered"]]);
});

test("time of a step is never before that of the previous step", () => {
  const times = [momentOfStep(), momentOfStep(), momentOfStep()].map(Date.parse);
  assert.deepEqual(
    times,
    [...new Set(times)].sort((a, b) => a - b),
  );
});
