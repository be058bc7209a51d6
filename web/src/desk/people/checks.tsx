/** Documents of a courier or restaurant that an operator has seen, with their expiry. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import type { DocumentCheck } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-rota/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { t as shiftText } from "../../core/texts/shifts/index.ts";
import { calendar, plusDays, today } from "../../core/time/periods.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { load as loadOverview } from "../now/overview.ts";
import { Deed } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

type Kind = DocumentCheck["kind"];
const OF_COURIERS: Kind[] = ["licence", "insurance", "work_permit", "vehicle", "other"];
const OF_RESTAURANTS: Kind[] = ["licence", "insurance", "hygiene", "alcohol", "other"];
/** Days before the expiry from which the server has a task for operators. */
const WARNING_DAYS = 30;

const Validity = ({ until }: { until: string }) => (
  <>
    {t("valid_until", { day: calendar(until) })}{" "}
    {until <= plusDays(today(0), WARNING_DAYS) && (
      <Badge kind={until < today(0) ? "bad" : "warm"}>
        {t(until < today(0) ? "expired" : "expires")}
      </Badge>
    )}
  </>
);

export const ChecksCard = ({ id }: { id: string }) => {
  const revision = useSignal(0);
  const again = () => revision.value++;
  return (
    <section class="card stack">
      <h2>{t("documents")}</h2>
      <Fresh
        revision={revision.value}
        read={() => call("GET /v1/admin/checks/{id}", { path: { id } })}
      >
        {({ checks }) => (
          <>
            {checks.length === 0 && <p class="soft">{t("no_documents")}</p>}
            <Facts
              of={checks.map(({ kind, valid_until }) => [
                say("check", kind),
                <Validity key={kind} until={valid_until} />,
              ])}
            />
            {may("operator") && (
              <Button
                icon="edit"
                onPress={() => openOver(<ChecksDeed id={id} of={checks} onDone={again} />)}
              >
                {t("edit_documents")}
              </Button>
            )}
          </>
        )}
      </Fresh>
    </section>
  );
};

type ChecksDeed = { id: string; of: DocumentCheck[]; onDone: () => unknown };

export const ChecksDeed = ({ id, of, onDone }: ChecksDeed) => {
  const usual = id.startsWith("cou_") ? OF_COURIERS : OF_RESTAURANTS;
  const all = useSignal(
    [...new Set([...usual, ...of.map(({ kind }) => kind)])].map(
      (kind) => of.find((it) => it.kind === kind) ?? { kind, valid_until: "" },
    ),
  );
  const save = async () => {
    const checks = all.value.filter((it) => it.valid_until);
    await call("PUT /v1/admin/checks/{id}", { path: { id }, body: { checks } });
    await Promise.all([onDone(), loadOverview()]);
  };
  return (
    <Deed title={t("documents")} what={t("documents_hint")} act={shiftText("save")} onDo={save}>
      {all.value.map(({ kind, valid_until }, at) => (
        <Field
          key={kind}
          type="date"
          label={say("check", kind)}
          value={{ value: valid_until }}
          onInput={(date) => {
            all.value = all.value.with(at, { kind, valid_until: date });
          }}
        />
      ))}
    </Deed>
  );
};
