import assert from "node:assert/strict";
import { test } from "node:test";
import { Track } from "./track.ts";

const point = (minute: number) => ({
  point: { lat: 43.5 + minute / 10_000, lng: -5.9 },
  occurred_at: new Date(minute * 60_000).toISOString(),
});

test("positions of several hours fit into one request, including the first and the last", () => {
  const track = new Track();
  for (let minute = 0; minute < 5_000; minute++) track.add(point(minute));
  const points = track.points as ReturnType<typeof point>[];
  assert.ok(points.length <= 100);
  assert.deepEqual(points[0], point(0));
  assert.deepEqual(points.at(-1), point(4_999));
  const times = points.map(({ occurred_at }) => Date.parse(occurred_at));
  assert.deepEqual(
    times,
    [...times].sort((a, b) => a - b),
    "the oldest first",
  );
});

test("positions that are added during a request are sent with the next one", () => {
  const track = new Track([point(1)]);
  track.add(point(2));
  const sent = track.points;
  track.add(point(3));
  track.forget(sent);
  assert.deepEqual(track.points, [point(3)]);
});
