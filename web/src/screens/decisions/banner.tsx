/** Points from a page of daily work to the decision that explains it, such as a ban. */

import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { account } from "../../core/login/session.ts";
import type { DecisionKind, DecisionView } from "../../core/schema.ts";
import { t } from "../../core/texts/consent/index.ts";
import { now } from "../../core/time/clock.ts";
import { DAY_MS } from "../../core/time/shifts.ts";
import { decisionTitle } from "./card.tsx";

type DecisionBanner = {
  kinds: DecisionKind[];
  href: string;
  /** Name of the restaurant. Absent for decisions about the user. */
  restaurant?: string;
  /** The decisions are read again when this value changes. */
  trigger?: unknown;
};

/** Withheld pay applies for good, but is news only for two weeks. */
const isCurrent = ({ applies, kind, at }: DecisionView) =>
  applies && (kind !== "pay" || now() - Date.parse(at) < 14 * DAY_MS);

const read = () => answer("GET /v1/me/decisions");

export const DecisionBanner = ({ kinds, href, restaurant, trigger }: DecisionBanner) => {
  const content = contentOf<{ data: DecisionView[] }>("decisions");
  useEffect(() => {
    if (account.value) void content.refresh(read);
  }, [account.value, trigger]);
  const found = content.value?.data.find(
    (it) =>
      isCurrent(it) && kinds.includes(it.kind) && (it.restaurant_name ?? undefined) === restaurant,
  );
  return found ? (
    <p class="card side wrap">
      <b class="grow">{decisionTitle(found)}</b>
      <a href={href}>{t("read_why")}</a>
    </p>
  ) : null;
};
