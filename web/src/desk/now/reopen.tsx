/** Notices about the whole city: it is closed after a restore, or its time is in doubt. */

import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { useNow } from "../parts/clock.ts";
import { Later } from "../parts/later.tsx";

const read = () => answer("GET /v1/admin/cluster");

export const Reopen = () => {
  const cluster = useContent("cluster", read);
  const refresh = () => cluster.refresh(read);
  useNow(30_000, refresh);
  const time = cluster.value?.time;
  return (
    <>
      {cluster.value?.closed && <Later page="RestoredNotice" onDone={refresh} />}
      {time && (time.warning || time.orders_ahead.length > 0) && (
        <Later page="TimeNotice" of={time} onDone={refresh} />
      )}
    </>
  );
};
