/** Notice that the city's time has jumped or is ahead, with the button that settles it. */

import { call } from "../../core/api/nodes.ts";
import { date, time } from "../../core/format.ts";
import type { CityTime } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-time/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { pages } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

export const moment = (at: string) => `${date(at)}, ${time(at)}`;

export const TimeNotice = ({ of, onDone }: { of: CityTime; onDone: () => unknown }) => {
  const [now, clock] = [moment(of.now), moment(of.clock)];
  const jumped = of.unconfirmed_since && t("jumped", { since: moment(of.unconfirmed_since), now });
  const problem = of.ahead ? t("ahead", { now, clock }) : jumped;
  const act = t(of.ahead ? "set_back" : "confirm");
  const settle = async () => {
    if (of.ahead) await call("POST /v1/admin/cluster/time/set-back", { body: {} });
    else await call("POST /v1/admin/cluster/time/confirm");
    await onDone();
  };
  const what = t(of.ahead ? "set_back_what" : "confirm_what", { clock });
  const deed = <Deed title={act} what={what} act={act} bad done={desk("decided")} onDo={settle} />;
  return (
    <div class="card stack">
      {problem && <p class="problem">{problem}</p>}
      {problem && may("operator") && <Button onPress={() => openOver(deed)}>{act}</Button>}
      {of.orders_ahead.length > 0 && <p>{t("orders")}</p>}
      {of.orders_ahead.map((id) => (
        <a key={id} href={pages.to("order", { id })}>
          {id}
        </a>
      ))}
    </div>
  );
};
