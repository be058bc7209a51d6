/** Messages that could not be sent, and those that will be sent again. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { ago, count } from "../../core/format.ts";
import { language } from "../../core/language.ts";
import type { Notice } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { sendAgain } from "../now/needs.tsx";
import { CodesLink } from "../opening/codes.tsx";
import { pageOf } from "../pages.ts";
import { Tabled } from "../parts/listed.tsx";
import { PAGE, useRows } from "../parts/rows.ts";
import { ServerText } from "../parts/server-text.tsx";
import { shortOf } from "../parts/short.ts";
import type { Column } from "../parts/table.tsx";
import { may } from "../rights.ts";

/** Names a message. One without a name of its own is named by its subject, except in English. */
const nameOf = (kind: string): string => {
  const name = say("notice", kind);
  if (language.value === "en" || name !== kind.replaceAll("_", " ")) return name;
  return say("notice", kind.split("_")[0] ?? kind);
};

export const Messages = () => {
  const state = useSignal<"failed" | "waiting">("failed");
  const rows = useRows<Notice>(state.value, (cursor) =>
    call("GET /v1/admin/notices", { query: { state: state.value, cursor, limit: PAGE } }),
  );
  const retry = async (id: string) => {
    await sendAgain(id);
    await rows.again();
  };
  const columns: Column<Notice>[] = [
    { text: t("message"), width: 1.4, show: ({ kind }) => nameOf(kind) },
    { text: t("by_way"), show: ({ channel }) => say("channel", channel) },
    {
      text: t("recipient"),
      show: ({ recipient }) => <a href={pageOf(recipient)}>{shortOf(recipient)}</a>,
    },
    {
      text: t("order"),
      show: ({ order_id: id }) => id && <a href={pageOf(id)}>{shortOf(id)}</a>,
    },
    { text: t("when"), show: ({ at }) => ago(at) },
    { text: t("tries"), width: "5rem", number: true, show: ({ tries }) => count(tries) },
    { text: t("problem"), width: 2, show: ({ error }) => <ServerText of={[error]} /> },
  ];
  if (may("support")) {
    columns.push({
      text: t("send_again"),
      width: "10rem",
      acts: true,
      show: ({ notice_id: id }) => <Button onPress={() => retry(id)}>{t("send_again")}</Button>,
    });
  }
  return (
    <div class="stack">
      <CodesLink />
      <OneOf
        chips
        bare
        label={t("which")}
        value={state.value}
        options={(["failed", "waiting"] as const).map((value) => ({
          value,
          text: say("notices", value),
        }))}
        onChange={(value) => {
          state.value = value;
        }}
      />
      <Tabled
        label={t("messages")}
        columns={columns}
        keyOf={({ notice_id }) => notice_id}
        of={rows}
        empty={{ icon: "check", title: t("no_messages"), text: t("no_messages_more") }}
      />
    </div>
  );
};
