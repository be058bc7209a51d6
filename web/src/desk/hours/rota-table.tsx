/** Table of couriers and weekdays, and the dialog that changes one courier's row. */

import { useSignal } from "@preact/signals";
import { list } from "../../core/format.ts";
import { language } from "../../core/language.ts";
import type { CourierRota } from "../../core/schema.ts";
import { t as desk } from "../../core/texts/desk/index.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { t as rotaText } from "../../core/texts/rota/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { type Rota, secondsIn, workTime } from "../../core/time/rota.ts";
import { DAYS, dayName } from "../../core/time/week.ts";
import { RotaFields } from "../../screens/rota/week.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { closeOver } from "../parts/over.ts";
import { type Column, Table } from "../parts/table.tsx";
import { courierName } from "../plans/courier-name.ts";

export const nameOf = (of: { courier_id: string; name?: string | null }) =>
  of.name ?? courierName(of.courier_id);

type RotaTable = {
  label: string;
  rows: CourierRota[];
  isChanged: (row: CourierRota) => boolean;
  onEdit?: (row: CourierRota) => void;
};

export const RotaTable = ({ label, rows, isChanged, onEdit }: RotaTable) => {
  const who = (row: CourierRota) => {
    const name = <bdi class="strong">{nameOf(row)}</bdi>;
    const off = row.days_off.map(({ from, to }) => calendar(from, "short", to));
    return (
      <>
        {onEdit ? (
          <button type="button" class="link" onClick={() => onEdit(row)}>
            {name}
          </button>
        ) : (
          name
        )}{" "}
        {isChanged(row) && <Badge kind="warm">{t("changed")}</Badge>}
        <p class="soft">{t(row.is_employed ? "employee" : "freelancer")}</p>
        {off.length > 0 && <p class="soft">{rotaText("off", { days: list(off) })}</p>}
      </>
    );
  };
  const columns: Column<CourierRota>[] = [
    { text: desk("courier"), width: 1.7, show: who },
    ...DAYS.map((day) => ({
      text: dayName(day, language.value, "short"),
      show: ({ week }: CourierRota) =>
        week[day]?.map((range) => (
          <span key={range} class="range">
            {range.replaceAll(":00", "").replace("-", "–")}{" "}
          </span>
        )),
    })),
    { text: rotaText("a_week"), number: true, show: ({ week }) => workTime(secondsIn(week)) },
  ];
  return (
    <div class="rota-table">
      <Table label={label} columns={columns} rows={rows} keyOf={(row) => row.courier_id} />
    </div>
  );
};

type RotaSheet = { of: CourierRota; all: CourierRota[]; onDone: (rota: Rota) => void };

export const RotaSheet = ({ of, all, onDone }: RotaSheet) => {
  const rota = useSignal<Rota>(of);
  const models = all.filter((it) => it.courier_id !== of.courier_id && secondsIn(it.week) > 0);
  const done = () => {
    onDone(rota.value);
    closeOver();
  };
  const foot = (
    <Button kind="main" wide onPress={done}>
      {t("into_draft")}
    </Button>
  );
  return (
    <Sheet title={nameOf(of)} onClose={closeOver} foot={foot} changed={rota.value !== of}>
      {models.length > 0 && (
        <Select
          label={t("copy_week")}
          value=""
          options={[
            { value: "", text: desk("choose") },
            ...models.map((it) => ({ value: it.courier_id, text: nameOf(it) })),
          ]}
          onChange={(id) => {
            const { week } = models.find((it) => it.courier_id === id) ?? rota.value;
            rota.value = { ...rota.value, week };
          }}
        />
      )}
      <RotaFields
        value={rota.value}
        onChange={(next) => {
          rota.value = next;
        }}
      />
    </Sheet>
  );
};
