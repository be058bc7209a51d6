/** Figure of the overview: the number of channels for messages whose provider fails. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { t } from "../../core/texts/desk-gaps/index.ts";
import { openingPage } from "../opening/checklist.ts";
import { useNow } from "../parts/clock.ts";

const LOOK_MS = 30_000;

export const FailingChannels = () => {
  const failing = useSignal(0);
  const load = async () => {
    // The overview itself reports a lost connection.
    const all = await call("GET /v1/admin/notices/channels").catch(() => undefined);
    if (all) failing.value = all.channels.filter((it) => it.problem).length;
  };
  useEffect(() => void load(), []);
  useNow(LOOK_MS, load);
  const count = failing.value;
  return count === 0 ? null : (
    <li>
      <a href={openingPage("channels")} class="bad">
        <b class="number">{count}</b> {t("channels_fail", { count })}
      </a>
    </li>
  );
};
