/** Latest requests to a webhook, with buttons for a test and for sending an event again. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { day, time } from "../../core/format.ts";
import type { WebhookAttempt } from "../../core/schema.ts";
import { t } from "../../core/texts/integrations/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { Shown } from "../shown.tsx";
import type { Show } from "./action.tsx";

const resultOf = ({ taken, status, problem }: WebhookAttempt): string => {
  if (taken) return t("taken");
  if (status) return t("refused", { status });
  return t(problem === "address_refused" ? "wrong_url" : "no_answer");
};

export const Attempts = ({ id, show }: { id: string; show: Show }) => {
  const path = { id };
  const result = useSignal("");
  const report = async (act: Promise<string>) => {
    result.value = "";
    result.value = await act.catch((error) => explain(error).text);
  };
  const test = () => report(call("POST /v1/webhooks/{id}/test", { path }).then(resultOf));
  const replay = (event?: string | null) =>
    report(
      call("POST /v1/webhooks/{id}/replay", { path, body: { event } }).then(() => t("queued")),
    );
  const foot = (
    <>
      <p class="grow" role="status">
        {result.value}
      </p>
      <Button onPress={test}>{t("test")}</Button>
    </>
  );
  return (
    <Sheet title={t("attempts")} onClose={() => show(null)} foot={foot}>
      <Shown
        name={`attempts/${id}`}
        read={() => answer("GET /v1/webhooks/{id}/attempts", { path })}
      >
        {({ data }) =>
          data.length === 0 ? (
            <p class="soft">{t("no_attempts")}</p>
          ) : (
            <Rows>
              {data.map((one) => (
                <Row
                  key={one.at + one.event}
                  title={resultOf(one)}
                  detail={`${day(one.at)}, ${time(one.at)}`}
                  end={
                    one.event && <Button onPress={() => replay(one.event)}>{t("replay")}</Button>
                  }
                />
              ))}
            </Rows>
          )
        }
      </Shown>
    </Sheet>
  );
};
