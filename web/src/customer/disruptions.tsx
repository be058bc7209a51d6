/** Pauses, extra minutes and lines of the desk that concern the customer's door. */

import { useRef } from "preact/hooks";
import { answer } from "../core/api/nodes.ts";
import { usePolling } from "../core/api/polling.ts";
import { contentOf, useContent } from "../core/api/store.ts";
import type { Disruption, Disruptions, Point } from "../core/schema.ts";
import { now } from "../core/time/clock.ts";
import { DAY_MS } from "../core/time/shifts.ts";
import { DisruptionWords } from "../screens/orders/disruption.tsx";
import { wantedAt, wish } from "./wish.ts";

const POLLS_BETWEEN = 4;

const nameOf = (point?: Point) => `disruptions/${JSON.stringify(point)}`;

/** Whether the shown notes include a pause of all deliveries at the wanted time. */
export const areDeliveriesPaused = () =>
  contentOf<Disruptions>(nameOf(wish().door?.point)).value?.data.some(
    (it) =>
      it.pauses &&
      !it.restaurant_id &&
      Date.parse(it.from) <= wantedAt() + 60_000 &&
      wantedAt() < Date.parse(it.until),
  );

/** `id` adds those of one restaurant. */
export const DisruptionNotes = ({
  id,
  point = wish().door?.point,
}: {
  id?: string;
  point?: Point;
}) => {
  const read = () => answer("GET /v1/disruptions", { query: { ...point } });
  const content = useContent(nameOf(point), read);
  const polls = useRef(0);
  usePolling(true, () => ++polls.current % POLLS_BETWEEN === 0 && content.load(read));
  const concerns = ({ restaurant_id, from, until }: Disruption) =>
    (restaurant_id ?? id) === id &&
    Date.parse(until) > now() &&
    Date.parse(from) < wantedAt() + DAY_MS;
  return (
    <>
      {content.value?.data.filter(concerns).map((one) => (
        <div key={one.disruption_id} class="card notice" role="status">
          <DisruptionWords of={one} />
        </div>
      ))}
    </>
  );
};
