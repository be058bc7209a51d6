/** Lists the disruptions on the overview. The second script loads only when one is needed. */

import { answer } from "../../core/api/nodes.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import type { Disruptions } from "../../core/schema.ts";
import { t as deskText } from "../../core/texts/desk/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { useNow } from "../parts/clock.ts";
import { Later } from "../parts/later.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

const read = () => answer("GET /v1/disruptions");
export const loadDisruptions = () => contentOf<Disruptions>("disruptions").refresh(read);

export const Steering = () => {
  const at = useNow();
  const all = useContent("disruptions", read).value?.data.filter(
    ({ until }) => Date.parse(until) > at,
  );
  useTold({ types: ["city.disruption"] }, loadDisruptions);
  return (
    <>
      {may("support") && (
        <div>
          <Button icon="pause" onPress={() => openOver(<Later quiet page="SteerDeed" />)}>
            {deskText("steer")}
          </Button>
        </div>
      )}
      {all?.map((one) => (
        <Later key={one.disruption_id} quiet page="DisruptionCard" of={one} />
      ))}
    </>
  );
};
