/** Notice that the city is closed after a restore, with the button that opens it. */

import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { t } from "../../core/texts/desk/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Deed } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

const read = () => answer("GET /v1/admin/cluster");

export const Reopen = () => {
  const cluster = useContent("cluster", read);
  if (!cluster.value?.closed) return null;
  const open = async () => {
    await call("POST /v1/admin/cluster/open");
    await cluster.refresh(read);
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
