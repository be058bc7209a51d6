/** Notice that the city is closed after a restore, with what to check and the button to open it. */

import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-recovery/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { moment } from "../now/city-time.tsx";
import { openingPage } from "../opening/checklist.ts";
import { pages } from "../pages.ts";
import { Deed } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";
import "./keys.css";

export const RestoredNotice = ({ onDone }: { onDone: () => unknown }) => {
  const status = useContent("recovery", () => answer("GET /v1/admin/recovery")).value;
  const to = status?.restored_to && <p>{t("restored_to", { at: moment(status.restored_to) })}</p>;
  if (status?.rehearsal) {
    return (
      <div class="card stack">
        <p class="problem">{t("rehearsal")}</p>
        {to}
      </div>
    );
  }
  const open = async () => {
    await call("POST /v1/admin/cluster/open");
    await onDone();
  };
  const act = desk("reopen");
  const deed = (
    <Deed title={act} what={desk("reopen_what")} act={act} done={desk("decided")} onDo={open} />
  );
  return (
    <div class="card stack">
      <p class="problem">{desk("restored")}</p>
      {to}
      <p>{t("check")}</p>
      <ul class="keys-points">
        <li>{t("check_old")}</li>
        <li>
          <a href={pages.to("orders")}>{t("check_orders")}</a>
        </li>
        <li>
          <a href={pages.to("queue", { part: "unsettled" })}>{t("check_payments")}</a>
        </li>
        <li>
          <a href={openingPage()}>{t("check_services")}</a>
        </li>
      </ul>
      {may("operator") && <Button onPress={() => openOver(deed)}>{act}</Button>}
    </div>
  );
};
