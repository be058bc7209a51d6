/** A shop's standing deliveries with their failures, and the way to import a list. */

import { call } from "../../core/api/nodes.ts";
import { usePolling } from "../../core/api/polling.ts";
import { useContent } from "../../core/api/store.ts";
import type { StandingDelivery } from "../../core/schema.ts";
import { t } from "../../core/texts/regulars/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { today } from "../../core/time/periods.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { ListSheet } from "./list-sheet.tsx";
import { RefusalNote, refusalText, useFields, useSending } from "./parts.tsx";
import { reloadRequests } from "./requests.tsx";
import { dateName, dayName, effectsOf, nameOf, putRule, readRules } from "./standing.ts";
import { StandingSheet } from "./standing-sheet.tsx";

const detailOf = ({ rule, dates }: StandingDelivery) => {
  const next = dates.find(
    (it) => !it.failure && it.state !== "completed" && it.state !== "cancelled",
  );
  const skipped = rule.skipped?.find((it) => it >= today(0));
  return [
    `${rule.days.map(dayName).join(", ")} ${rule.arrive_between.replace("-", "–")}`,
    next
      ? t(next.order_id ? "next_booked" : "next_planned", { day: dateName(next.date) })
      : t("next_none"),
    skipped && t("skipped", { day: dateName(skipped) }),
  ]
    .filter(Boolean)
    .join(" · ");
};

export const Regulars = ({ id }: { id: string }) => {
  const [{ sheet, effects }, set] = useFields({ sheet: "", effects: [] as string[] });
  const all = useContent(`standing/${id}`, readRules(id));
  const reload = () => all.refresh(readRules(id));
  usePolling(true, reload);
  const rules = all.value?.data ?? [];
  const onChanged = (effects: string[] = []) => {
    set({ effects });
    return Promise.all([reload(), reloadRequests(id)]);
  };
  const sheets = { id, onChanged, onClose: () => set({ sheet: "" }) };
  const old = rules.find((it) => it.standing_id === sheet);
  return (
    <section class="card stack" aria-label={t("standing")}>
      <h2>{t("standing")}</h2>
      <RefusalNote text={all.error ? refusalText(all.error) : undefined} />
      {rules.map((it) => (
        <Failures key={it.standing_id} id={id} of={it} onChanged={onChanged} />
      ))}
      <div role="status">
        {effects.map((it) => (
          <p key={it} class="strong">
            <bdi>{it}</bdi>
          </p>
        ))}
      </div>
      {rules.length === 0 ? (
        <p class="soft">{t("hint")}</p>
      ) : (
        <Rows>
          {rules.map((it) => (
            <Row
              key={it.standing_id}
              title={<bdi>{nameOf(it)}</bdi>}
              detail={detailOf(it)}
              onPress={() => set({ sheet: it.standing_id })}
            />
          ))}
        </Rows>
      )}
      <div class="side wrap">
        <Button icon="add" onPress={() => set({ sheet: "new" })}>
          {t("add")}
        </Button>
        {rules.length > 0 && <Button onPress={() => set({ sheet: "skip" })}>{t("skip")}</Button>}
        <Button icon="list" onPress={() => set({ sheet: "list" })}>
          {t("import")}
        </Button>
      </div>
      {(old || sheet === "new") && <StandingSheet {...sheets} old={old} />}
      {sheet === "skip" && <SkipSheet {...sheets} rules={rules} />}
      {sheet === "list" && <ListSheet {...sheets} />}
    </section>
  );
};

type Changing = { id: string; onChanged: (effects?: string[]) => Promise<unknown> };

const Failures = ({ id, of, onChanged }: Changing & { of: StandingDelivery }) => {
  const { problem, send } = useSending();
  const settle = (date: string, retry: boolean) => () =>
    send(async () => {
      await call("POST /v1/restaurant/{id}/standing-deliveries/{standing_id}/failures", {
        path: { id, standing_id: of.standing_id },
        body: { date, retry },
      });
      await onChanged();
    });
  const failed = of.dates.filter((it) => it.failure);
  return (
    <>
      {failed.map(({ date, failure }) => (
        <div key={date} class="side wrap">
          <p class="problem grow">
            <span>
              <bdi>{nameOf(of)}</bdi>: {t("failed", { day: dateName(date) })}{" "}
              {t.find(`why_${failure}`)}
            </span>
          </p>
          {date >= today(0) && <Button onPress={settle(date, true)}>{t("retry")}</Button>}
          <Button kind="quiet" onPress={settle(date, false)}>
            {t("dismiss")}
          </Button>
        </div>
      ))}
      <RefusalNote text={problem} />
    </>
  );
};

/** Skips one day, such as a holiday, in all rules. */
const SkipSheet = ({
  id,
  rules,
  onChanged,
  onClose,
}: Changing & { rules: StandingDelivery[]; onClose: () => void }) => {
  const [{ day }, set] = useFields({ day: "" });
  const { problem, send } = useSending();
  const isPast = day !== "" && day < today(0);
  const skip = async () => {
    const effects: string[] = [];
    try {
      for (const old of rules) {
        const saved = await putRule(id, old, {
          ...old.rule,
          skipped: [...(old.rule.skipped ?? []), day],
        });
        effects.push(...effectsOf(nameOf(saved), saved.booked));
      }
    } finally {
      await onChanged(effects);
    }
    onClose();
  };
  return (
    <Sheet title={t("skip")} onClose={onClose}>
      <Field
        type="date"
        label={shop("day")}
        value={{ value: day }}
        problem={isPast ? shop("time_past") : undefined}
        onInput={(day) => set({ day })}
      />
      <RefusalNote text={problem} />
      <Button kind="main" disabled={!day || isPast} onPress={() => send(skip)}>
        {t("skip_all")}
      </Button>
    </Sheet>
  );
};
