import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { askInTurn } from "./ask-in-turn.ts";

const SILENT_MS = 4_000;

/** Creates three fake nodes that answer when the test lets them. */
const asking = (t: TestContext) => {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const asked: string[] = [];
  const answers = new Map<string, (answer: string) => void>();
  const ended = new Set<string>();
  const ask = (node: string, signal: AbortSignal) => {
    asked.push(node);
    signal.addEventListener("abort", () => ended.add(node));
    return new Promise<string>((resolve) => answers.set(node, resolve));
  };
  const isWanted = (answer: string) => answer.startsWith("yes");
  const how = { ask, isWanted, silent_ms: SILENT_MS, onSilent: () => {}, until: 20_000 };
  /** Lets a node answer, and waits until the answer was processed. */
  const say = async (node: string, answer: string) => {
    answers.get(node)?.(answer);
    for (let step = 0; step < 5; step++) await Promise.resolve();
  };
  return { asked, ended, say, result: askInTurn(["a", "b", "c"], how) };
};

test("after a timeout the next node is asked too, and the slow one can still answer", async (t) => {
  const { asked, ended, say, result } = asking(t);
  t.mock.timers.tick(SILENT_MS - 1);
  assert.deepEqual(asked, ["a"]);
  t.mock.timers.tick(1);
  assert.deepEqual(asked, ["a", "b"]);
  assert.ok(!ended.has("a"), "it is not given up");
  await say("a", "yes, at last");
  assert.deepEqual(await result, ["yes, at last"]);
  assert.ok(ended.has("b"), "nobody waits for it any more");
});

test("node without power delays the answer by one timeout, a refusing node does not", async (t) => {
  const { asked, say, result } = asking(t);
  t.mock.timers.tick(SILENT_MS);
  await say("b", "no leader");
  assert.deepEqual(asked, ["a", "b", "c"]);
  await say("c", "yes");
  assert.deepEqual(await result, ["no leader", "yes"]);
});

test("if all nodes fail, each was asked once and all failures are returned", async (t) => {
  const { asked, say, result } = asking(t);
  await say("a", "no");
  await say("b", "no");
  t.mock.timers.tick(SILENT_MS);
  await say("c", "warming");
  assert.deepEqual(await result, ["no", "no", "warming"]);
  assert.deepEqual(asked, ["a", "b", "c"]);
});

test("no further node is asked after the deadline", async (t) => {
  const { asked, say, result } = asking(t);
  t.mock.timers.tick(20_000);
  await say("a", "no");
  assert.deepEqual(await result, ["no"]);
  assert.deepEqual(asked, ["a"]);
});
