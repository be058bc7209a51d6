/** Notices about the whole city: it is closed after a restore, or its time is in doubt. */

import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { t } from "../../core/texts/desk/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { useNow } from "../parts/clock.ts";
import { Deed } from "../parts/deed.tsx";
import { Later } from "../parts/later.tsx";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

const read = () => answer("GET /v1/admin/cluster");

export const Reopen = () => {
  const cluster = useContent("cluster", read);
  const refresh = () => cluster.refresh(read);
  useNow(30_000, refresh);
  const time = cluster.value?.time;
  if (!cluster.value?.closed && (time?.warning || time?.orders_ahead.length)) {
    return <Later page="TimeNotice" of={time} onDone={refresh} />;
  }
  if (!cluster.value?.closed) return null;
  const open = async () => {
    await call("POST /v1/admin/cluster/open");
    await refresh();
  };
  const deed = (
    <Deed
      title={t("reopen")}
      what={t("reopen_what")}
      act={t("reopen")}
      done={t("decided")}
      onDo={open}
    />
  );
  return (
    <div class="card stack">
      <p class="problem">{t("restored")}</p>
      {may("operator") && <Button onPress={() => openOver(deed)}>{t("reopen")}</Button>}
    </div>
  );
};
