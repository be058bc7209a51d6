/** Number of cash refunds that customers still wait for. The menu and the overview show it. */

import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { useTold } from "../parts/live.ts";
import { PAGE } from "../parts/rows.ts";

/** It counts one page at most. */
export const owedCount = signal(0);

export const readOwed = (cursor?: string) =>
  call("GET /v1/admin/refunds/owed", { query: { cursor, limit: PAGE } });

export const countOwed = async () => {
  // The overview itself reports a lost connection.
  const page = await readOwed().catch(() => undefined);
  if (page) owedCount.value = page.data.length;
};

export const useOwedCount = (isWanted: boolean) => {
  const count = () => isWanted && countOwed();
  useEffect(() => void count(), [isWanted]);
  useTold({ types: ["refund."] }, count);
};
