/** API keys and webhooks of the user's account, which outlast a new password. */

import { answer } from "../core/api/nodes.ts";
import { useContent } from "../core/api/store.ts";
import { date } from "../core/format.ts";
import { t } from "../core/texts/account/index.ts";

const read = () => answer("GET /v1/me/integrations");

export const IntegrationList = () => {
  const { keys = [], webhooks = [] } = useContent("own-integrations", read).value ?? {};
  const rows = [
    ...keys.map(({ key_id, label, made_at }) => ({ id: key_id, label, made_at })),
    ...webhooks.map(({ webhook_id, url, made_at }) => ({ id: webhook_id, label: url, made_at })),
  ];
  if (rows.length === 0) return null;
  return (
    <section class="card stack">
      <h2>{t("programs")}</h2>
      <p class="soft">{t("programs_hint")}</p>
      {rows.map(({ id, label, made_at }) => (
        <p key={id}>
          <bdi class="strong">{label}</bdi> · {date(made_at)}
        </p>
      ))}
    </section>
  );
};
