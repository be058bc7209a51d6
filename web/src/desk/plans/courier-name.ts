/** Names of couriers, for all pages of the desk. */

import { useEffect } from "preact/hooks";
import { t } from "../../core/texts/desk/index.ts";
import { couriers, readCouriers } from "../now/overview.ts";
import { useTold } from "../parts/live.ts";
import { shortOf } from "../parts/short.ts";

/** Name of a courier. It is "Courier K7P2" until the names are loaded, and for erased people. */
export const courierName = (id: string): string =>
  couriers().value?.data.find(({ courier_id }) => courier_id === id)?.name ??
  t("courier_name", { id: shortOf(id) });

/** Loads the names when an operator has logged in, and again when they change. */
export const useCourierNames = (isAtWork: boolean) => {
  const load = () => couriers().refresh(readCouriers);
  useEffect(() => {
    if (isAtWork) void load();
  }, [isAtWork]);
  useTold({ types: ["courier.signed_up", "account.renamed", "account.erased"] }, load);
};
