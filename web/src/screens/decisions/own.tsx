/** The decisions about the user, with the request for a review. A link shows one without a login. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import { account, needLogin } from "../../core/login/session.ts";
import type { DecisionView } from "../../core/schema.ts";
import { t } from "../../core/texts/decisions/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { AccountForm } from "../login/form.tsx";
import { Paged } from "../paged.tsx";
import { Shown } from "../shown.tsx";
import { DecisionCard } from "./card.tsx";

type Reviewable = { of: DecisionView; send: (text: string) => Promise<DecisionView> };

const Reviewable = ({ of, send }: Reviewable) => {
  const asked = useSignal<DecisionView | undefined>();
  const text = useSignal("");
  const shown = (of.can_ask_review && asked.value) || of;
  const onSend = async () => {
    if (!text.value.trim()) return { "/text": t("text_missing") };
    asked.value = await send(text.value);
    return undefined;
  };
  return (
    <DecisionCard of={shown}>
      {shown.can_ask_review && (
        <Opens text={t("ask")}>
          {(close) => (
            <Sheet title={t("ask")} onClose={close}>
              <AccountForm action={t("send")} onSend={onSend}>
                {(problems) => (
                  <Field
                    label={t("ask_text")}
                    hint={t("ask_hint")}
                    value={text}
                    lines={5}
                    maxLength={2000}
                    problem={problems["/text"]}
                  />
                )}
              </AccountForm>
            </Sheet>
          )}
        </Opens>
      )}
    </DecisionCard>
  );
};

/** Parts of the link to a decision or report. */
export type DecisionLink = { id: string; secret: string };

export const LinkedDecision = ({ id, secret }: DecisionLink) => {
  const asked = { path: { id, secret }, anonymous: true };
  const send = (text: string) =>
    call("POST /v1/decisions/{id}/{secret}/review", { ...asked, body: { text } });
  return (
    <Shown<DecisionView>
      name={`decision/${id}/${secret}`}
      read={() => answer("GET /v1/decisions/{id}/{secret}", asked)}
    >
      {(of) => <Reviewable of={of} send={send} />}
    </Shown>
  );
};

/** Reports that this device has sent without a login. */
export const unnamedReports = (): DecisionLink[] => small.read<DecisionLink[]>("reports") ?? [];

export const OwnDecisions = () => {
  const reports = unnamedReports();
  const sender = (id: string) => (text: string) =>
    call("POST /v1/me/decisions/{id}/review", { path: { id }, body: { text } });
  return (
    <div class="stack">
      {account.value ? (
        <Paged<DecisionView, { data: DecisionView[] }>
          name="decisions"
          read={(cursor) => answer("GET /v1/me/decisions", { query: { cursor } })}
        >
          {(rows) =>
            rows.length + reports.length === 0 ? (
              <Empty icon="check" title={t("none")} />
            ) : (
              rows.map((of) => (
                <Reviewable key={of.decision_id} of={of} send={sender(of.decision_id)} />
              ))
            )
          }
        </Paged>
      ) : (
        <Button onPress={() => needLogin()}>{shared("log_in")}</Button>
      )}
      {reports.map((link) => (
        <LinkedDecision key={link.id} {...link} />
      ))}
    </div>
  );
};
