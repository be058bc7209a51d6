/** The desk's pauses that stop this restaurant's orders now. */

import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { now } from "../../core/time/clock.ts";
import { DisruptionWords } from "../../screens/orders/disruption.tsx";
import { minuteNow } from "../shift/clock.ts";
import { here } from "../shift/tablet.ts";
export const Pauses = () => {
  const read = () => answer("GET /v1/disruptions");
  const content = useContent("disruptions", read);
  const [{ id }, minute] = [here(), minuteNow()];
  useEffect(() => void content.load(read), [minute]);
  const own = content.value?.data.filter(
    (it) => it.pauses && (it.restaurant_id ?? id) === id && Date.parse(it.from) < now() + 60_000,
  );
  return (
    <>
      {own?.map((one) => (
        <div key={one.disruption_id} class="card desk-pause" role="status">
          <DisruptionWords of={one} />
        </div>
      ))}
    </>
  );
};
