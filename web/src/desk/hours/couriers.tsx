/** Couriers with their shifts. Operators change the times for them. */

import type { CourierShifts, NextShift } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-hours/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { EndLine, EndSheet, NextLines, NextSheet, type Times } from "../../screens/shift-times.tsx";
import { Badge } from "../../ui/badge.tsx";
import { pageOf } from "../pages.ts";
import { closeOver, openOver } from "../parts/over.ts";
import { ShowContact } from "../people/contact.tsx";
import { courierName } from "../plans/courier-name.ts";
import { may } from "../rights.ts";

type Editing = { suggested?: NextShift; onSaved: () => unknown };

export const ShiftLines = (dialog: Editing & { of: Times }) => {
  const open = (Form: typeof NextSheet) =>
    may("operator")
      ? (shift?: NextShift) => openOver(<Form {...dialog} shift={shift} onClose={closeOver} />)
      : undefined;
  return (
    <div>
      {dialog.of.online && <EndLine of={dialog.of} onPress={open(EndSheet)} />}
      <NextLines of={dialog.of} onPress={open(NextSheet)} />
    </div>
  );
};

const KINDS: Record<string, "good" | "bad" | "warm"> = {
  working: "good",
  absent: "bad",
  silent: "warm",
};

export const CourierCard = ({ of, ...editing }: Editing & { of: CourierShifts }) => {
  const { courier_id, state } = of;
  const name = of.name ?? courierName(courier_id);
  const isLeftOut = state === "absent" || (state === "silent" && !of.shift_until);
  return (
    <article class="card" aria-label={name}>
      <header class="side wrap">
        <h3>
          <a href={pageOf(courier_id)}>
            <bdi>{name}</bdi>
          </a>
        </h3>
        <span class="soft">{say("vehicle", of.vehicle)}</span>
        <Badge kind={KINDS[state]}>{t.find(`is_${state}`) ?? state}</Badge>
      </header>
      {isLeftOut && <p class="soft small">{t("not_counted")}</p>}
      <ShiftLines of={{ ...of, online: state === "working" || state === "silent" }} {...editing} />
      <ShowContact account={of.account_id} />
    </article>
  );
};
