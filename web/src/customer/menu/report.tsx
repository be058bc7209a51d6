/** Lets anybody report a review, a reply, a dish or a picture. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import { account } from "../../core/login/session.ts";
import type { ContentKind, ReportReason } from "../../core/schema.ts";
import { t } from "../../core/texts/decisions/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { reportReason } from "../../screens/decisions/card.tsx";
import { unnamedReports } from "../../screens/decisions/own.tsx";
import { AccountForm } from "../../screens/login/form.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";

const REASONS = ["abuse", "personal_data", "spam", "untrue", "off_topic"] as const;
const KEPT_REPORTS = 10;

type Reported = { restaurant_id: string; id?: string; kinds: [ContentKind, ...ContentKind[]] };

export const ReportButton = (props: Reported) => {
  const text = props.id ? r("report") : t("report_picture");
  return (
    <div>
      <Opens kind="quiet" text={text}>
        {(close) => (
          <Sheet title={text} onClose={close}>
            <ReportForm {...props} />
          </Sheet>
        )}
      </Opens>
    </div>
  );
};

const ReportForm = ({ restaurant_id, id, kinds }: Reported) => {
  const content = useSignal(kinds[0]);
  const reason = useSignal<ReportReason | undefined>();
  const text = useSignal("");
  const url = useSignal("");
  const onSend = async () => {
    if (!reason.value) return { "": t("report_choose") };
    const body = {
      restaurant_id,
      id,
      content: content.value,
      reason: reason.value,
      text: text.value,
    };
    const anonymous = !account.value;
    const made = await call("POST /v1/reports", { body, anonymous });
    const { pathname, search } = new URL(made.url, location.href);
    if (anonymous) {
      const link = { id: made.decision_id, secret: pathname.split("/").at(-1) };
      small.write(
        "reports",
        [link, ...unnamedReports().filter((it) => it.id !== link.id)].slice(0, KEPT_REPORTS),
      );
    }
    url.value = pathname + search;
    return undefined;
  };
  if (url.value)
    return (
      <>
        <p role="status">{t("reported")}</p>
        <a href={url.value} target="_blank" rel="noopener">
          {t("outcome")}
        </a>
      </>
    );
  return (
    <AccountForm action={t("send")} onSend={onSend}>
      {(problems) => (
        <>
          {kinds.length > 1 && (
            <OneOf
              label={t("report_what")}
              value={content.value}
              options={kinds.map((value) => ({ value, text: t(value) }))}
              onChange={(value) => {
                content.value = value;
              }}
            />
          )}
          <OneOf
            label={t("reason")}
            value={reason.value}
            options={REASONS.map((value) => ({ value, text: reportReason(value) }))}
            onChange={(value) => {
              reason.value = value;
            }}
          />
          <Field
            label={t("details")}
            value={text}
            lines={3}
            maxLength={2000}
            problem={problems["/text"]}
          />
          {(problems["/content"] || problems["/id"]) && <p role="alert">{t("hidden")}</p>}
        </>
      )}
    </AccountForm>
  );
};
