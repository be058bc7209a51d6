/** Public holidays, on which the holiday hours of restaurants apply. */

import { answer, call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import type { Holidays } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { beginningOf } from "../parts/local.ts";
import { faultOfDay } from "../parts/until.tsx";
import { Terms } from "./terms.tsx";

export const HolidaysPage = () => (
  <Terms<Holidays>
    read={() => call("GET /v1/admin/holidays")}
    put={async (asked) => (await answer("PUT /v1/admin/holidays", asked)).value}
  >
    {(draft, isFixed) => {
      const { holidays } = draft.value.value;
      const put = (days: string[]) =>
        draft.set({ holidays: [...new Set(days)].sort((a, b) => a.localeCompare(b)) });
      return (
        <>
          {!isFixed && <Add onAdd={(day) => put([...holidays, day])} />}
          {holidays.length === 0 ? (
            <p class="soft">{t("no_holidays")}</p>
          ) : (
            <Rows>
              {holidays.map((day) => (
                <Row
                  key={day}
                  title={date(beginningOf(day) ?? day)}
                  end={
                    !isFixed && (
                      <Button
                        kind="quiet"
                        label={`${t("remove")}: ${day}`}
                        onPress={() => put(holidays.filter((one) => one !== day))}
                      >
                        {t("remove")}
                      </Button>
                    )
                  }
                />
              ))}
            </Rows>
          )}
        </>
      );
    }}
  </Terms>
);

const Add = ({ onAdd }: { onAdd: (day: string) => void }) => {
  const day = useText();
  const add = () => {
    if (day.value) onAdd(day.value);
    day.value = "";
  };
  return (
    <div class="side wrap end">
      <Field label={t("day")} type="date" value={day} invalid={faultOfDay(day.value)} />
      <Button saves icon="add" onPress={add} disabled={!day.value}>
        {t("add")}
      </Button>
    </div>
  );
};
