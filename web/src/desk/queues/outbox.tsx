/** Messages that a city without a provider keeps instead of sending them, such as login codes. */

import { call } from "../../core/nodes.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Row, Rows } from "../../ui/row.tsx";
import { useNow } from "../parts/clock.ts";
import { useRows } from "../parts/rows.ts";

const LOOK_MS = 5_000;
const SHOWN = 10;

export const Outbox = () => {
  const rows = useRows("outbox", async () => ({
    data: (await call("GET /v1/admin/notices/unsent")).messages.slice(0, SHOWN),
  }));
  useNow(LOOK_MS, () => rows.again());
  if (!rows.all?.length) return null;
  return (
    <section class="stack">
      <h2>{t("test_messages")}</h2>
      <p class="soft">{t("test_messages_about")}</p>
      <Rows>
        {rows.all.map(({ at, hint, channel, title, text }) => (
          <Row
            key={`${at} ${hint} ${text}`}
            title={`${say("channel", channel)} ${hint}: ${title}`}
            detail={<bdi>{text}</bdi>}
          />
        ))}
      </Rows>
    </section>
  );
};
