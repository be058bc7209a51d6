/** Dates on which the restaurant is closed or has other opening hours. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { date } from "../../core/format.ts";
import type { Closing, Day } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { rangesText } from "../../screens/opening-hours.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { Problem } from "../board/problem.tsx";
import { into } from "../into.ts";
import { house } from "../shift/house.ts";
import { here } from "../shift/tablet.ts";
import { lastDayFault } from "./last-day.ts";
import { Ranges } from "./ranges.tsx";
import { type Range, textsOf } from "./week.ts";

type Closings = { closings: Closing[]; onChange: (days: Day[]) => void };

export const Closings = ({ closings, onChange }: Closings) => {
  const isAdding = useSignal(false);
  const reopen = async ({ closing_id }: Closing) => {
    try {
      const path = { ...here(), closing_id };
      onChange((await call("DELETE /v1/restaurant/{id}/closings/{closing_id}", { path })).days);
      await house.refresh();
    } catch (error) {
      toast({ text: explain(error).text, kind: "bad" });
    }
  };
  return (
    <section class="card stack">
      <h2>{m("closings")}</h2>
      {closings.length === 0 && <p class="soft">{m("no_closings")}</p>}
      <Rows>
        {closings.map((closing) => (
          <Row
            key={closing.closing_id}
            title={datesOf(closing)}
            detail={
              <bdi>
                {[rangesText(closing.ranges) || m("closed_all_day"), closing.reason]
                  .filter(Boolean)
                  .join(" · ")}
              </bdi>
            }
            end={<Button onPress={() => reopen(closing)}>{m("remove")}</Button>}
          />
        ))}
      </Rows>
      <Button
        icon="add"
        onPress={() => {
          isAdding.value = true;
        }}
      >
        {m("add_closing")}
      </Button>
      {isAdding.value && (
        <ClosingSheet
          onDone={onChange}
          onClose={() => {
            isAdding.value = false;
          }}
        />
      )}
    </section>
  );
};

/** Formats a date. The time is noon, so that the date is the same in every time zone. */
const dayOf = (day: string) => date(`${day}T12:00:00Z`);
const datesOf = ({ from, to }: Closing) =>
  from === to ? dayOf(from) : m("from_to", { from: dayOf(from), to: dayOf(to) });

const ClosingSheet = (props: { onDone: (days: Day[]) => void; onClose: () => void }) => {
  const [from, to, reason] = [useText(), useText(), useText()];
  const ranges = useSignal<Range[] | undefined>();
  const problem = useSignal<string | undefined>();
  const save = async () => {
    if (!from.value) {
      problem.value = m("date_missing");
      return;
    }
    try {
      const body = {
        from: from.value,
        to: to.value || undefined,
        ranges: textsOf(ranges.value ?? []),
        reason: reason.value.trim() || undefined,
      };
      const answer = await call("POST /v1/restaurant/{id}/closings", { path: here(), body });
      props.onDone(answer.days);
      await house.refresh();
      props.onClose();
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <Sheet
      title={m("add_closing")}
      onClose={props.onClose}
      foot={
        <Button kind="main" large wide onPress={save}>
          {m("save")}
        </Button>
      }
    >
      <Problem text={problem.value} />
      <Field
        type="date"
        label={m("first_day")}
        value={from}
        invalid={to.value ? undefined : lastDayFault("", from.value)}
      />
      <Field
        optional
        type="date"
        label={m("last_day")}
        value={to}
        invalid={lastDayFault(from.value, to.value)}
      />
      <Field optional label={m("reason")} hint={m("reason_hint")} value={reason} maxLength={200} />
      <Switch
        label={m("open_differently")}
        on={ranges.value !== undefined}
        onChange={(on) => {
          ranges.value = on ? [{ from: "12:00", to: "16:00" }] : undefined;
        }}
      />
      {ranges.value && (
        <Ranges name={m("open_differently")} ranges={ranges.value} onChange={into(ranges)} />
      )}
    </Sheet>
  );
};
