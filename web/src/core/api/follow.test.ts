import assert from "node:assert/strict";
import type { ServerResponse } from "node:http";
import { test } from "node:test";
import { type Act, madeUpNode, refusal } from "../../../tests/made-up-node.ts";
import { isRefused } from "./call-error.ts";
import { frameReader } from "./event-frames.ts";
import { follow, pauseStreams } from "./follow.ts";
import { knowNodes } from "./nodes.ts";

/** Creates a response that sends these events, and then ends or stays open. */
const events =
  (from: number, to: number, then: (answer: ServerResponse) => void = (a) => a.destroy()): Act =>
  (answer) => {
    answer.writeHead(200, { "Content-Type": "text/event-stream" });
    answer.write("retry: 1000\n\n");
    for (let id = from; id <= to; id++) {
      answer.write(`id: ${id}\nevent: order.ready\ndata: {"id":"${id}"}\n\n`);
    }
    answer.write(": alive\nid: alive-9\n\n", () => then(answer));
  };
const open = () => {};
const asked = (signal: AbortSignal) => ({ path: { order_id: "ord_1" }, signal });

test("a broken stream continues at another node, and each event arrives once", async (t) => {
  const first = await madeUpNode(t, events(1, 2));
  const second = await madeUpNode(t, events(3, 4, open));
  knowNodes([first.url, second.url]);
  const stop = new AbortController();
  const told: string[] = [];
  let opened = 0;
  await follow("GET /v1/order/{order_id}/stream", asked(stop.signal), {
    onOpen: () => opened++,
    onEvent: ({ id }) => {
      told.push(id);
      if (id === "4") stop.abort();
    },
  });
  assert.deepEqual(told, ["1", "2", "3", "4"]);
  assert.equal(opened, 2, "the page reads anew after a loss");
  assert.equal(second.asked[0]?.headers["last-event-id"], "alive-9");
});

test("events have a state only on a connection that has sent one", async (t) => {
  const withState: Act = (answer) => {
    answer.writeHead(200, { "Content-Type": "text/event-stream" });
    answer.end(
      'event: state\ndata: {"index":1}\n\nid: 1\nevent: order.ready\ndata: {"id":"1"}\n\n',
    );
  };
  const node = await madeUpNode(t, withState, events(2, 2, open));
  knowNodes([node.url]);
  const stop = new AbortController();
  const told: unknown[] = [];
  await follow("GET /v1/order/{order_id}/stream", asked(stop.signal), {
    onState: (state) => told.push(state),
    onEvent: ({ id }, hasState) => {
      told.push([id, hasState]);
      if (id === "2") stop.abort();
    },
  });
  assert.deepEqual(told, [{ index: 1 }, ["1", true], ["2", false]]);
});

test("a keep-alive message is reported, but not as an event", async (t) => {
  const node = await madeUpNode(t, events(1, 0, open));
  knowNodes([node.url]);
  const stop = new AbortController();
  await follow("GET /v1/order/{order_id}/stream", asked(stop.signal), {
    onAlive: () => stop.abort(),
    onEvent: () => assert.fail("nothing has happened"),
  });
  assert.ok(stop.signal.aborted);
});

test("stream whose last event is too old continues from the current one", async (t) => {
  const resync: Act = (answer) => {
    answer.writeHead(200, { "Content-Type": "text/event-stream" });
    answer.end('id: 90\nevent: resync\ndata: {"code":"cursor_expired"}\n\n');
  };
  const node = await madeUpNode(t, resync, events(91, 91, open));
  knowNodes([node.url]);
  const stop = new AbortController();
  await follow("GET /v1/order/{order_id}/stream", asked(stop.signal), {
    onEvent: () => stop.abort(),
  });
  assert.equal(node.asked[1]?.headers["last-event-id"], "90");
});

test("stream ends when the server rejects it", async (t) => {
  const node = await madeUpNode(t, refusal(404, "order_unknown"));
  knowNodes([node.url]);
  const { signal } = new AbortController();
  const following = follow("GET /v1/order/{order_id}/stream", asked(signal), { onEvent: open });
  await assert.rejects(following, (error) => isRefused(error, "order_unknown"));
});

test("events are parsed from pieces of any size", () => {
  const text = 'id: 1\r\nevent: a\r\ndata: {"x":\r\ndata: 1}\r\n\r\n: note\n\ndata:2\n\nid: 3\n\n';
  const whole = frameReader()(text);
  assert.deepEqual(whole, [
    { type: "a", data: '{"x":\n1}', id: "1" },
    { type: "message", data: "2" },
    { type: "message", data: "", id: "3" },
  ]);
  const read = frameReader();
  assert.deepEqual([...text].flatMap(read), whole);
});

test("paused stream closes, and continues after its last event without a loss", async (t) => {
  let resume: () => void;
  const node = await madeUpNode(
    t,
    events(1, 1, (answer) => answer.on("close", () => resume())),
    events(2, 2, open),
  );
  knowNodes([node.url]);
  const stop = new AbortController();
  await follow("GET /v1/order/{order_id}/stream", asked(stop.signal), {
    onLost: () => assert.fail("a pause is no loss"),
    onEvent: ({ id }) => {
      if (id === "1") resume = pauseStreams();
      else stop.abort();
    },
  });
  assert.match(`${node.asked[1]?.headers["last-event-id"]}`, /^(1|alive-9)$/);
});
