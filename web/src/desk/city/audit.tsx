/**
 * Audit log: who did what and why. Each entry contains a hash of the previous one, so that changes
 * would be noticed.
 */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { date, time } from "../../core/format.ts";
import type { AuditEntry, Role, SignedHead } from "../../core/schema.ts";
import { en as COMMANDS } from "../../core/texts/desk-actions/en.ts";
import { t as actions } from "../../core/texts/desk-actions/index.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Submit } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { numberIn } from "../find/wanted.ts";
import { pageOf } from "../pages.ts";
import { Choose } from "../parts/choose.tsx";
import { Facts } from "../parts/facts.tsx";
import { Tabled } from "../parts/listed.tsx";
import { beginningOf, endOf } from "../parts/local.ts";
import { type Ask, PAGE, useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { Until } from "../parts/until.tsx";
import { restaurant, useRestaurants } from "../people/restaurants.ts";

type Filter = { actor?: string; subject?: string; command?: string; from?: string; to?: string };

const VERDICTS = ["yes", "repeat"] as const;
/** Choice of an actor who is not in the team. */
const OTHER = "other";

/** Links to a record, with the name of a colleague or restaurant. */
const linkOf = (id: string, team: Role[]) => {
  const name = team.find((one) => one.account_id === id)?.name ?? restaurant(id)?.name;
  const page = pageOf(id);
  return page ? (
    <a key={id} href={page}>
      {name ?? shortOf(id)}{" "}
    </a>
  ) : (
    (t.find(`actor_${id}`) ?? <code key={id}>{id} </code>)
  );
};

/** Finds the id of the newest order with a number that was placed before `to`. */
const orderCalled = async (number: string, to?: string): Promise<string | undefined> => {
  for (let cursor: string | undefined; ;) {
    const page = await call("GET /v1/admin/orders", { query: { number, to, cursor, limit: 1 } });
    if (page.data[0] || !page.next_cursor) return page.data[0]?.order_id;
    cursor = page.next_cursor;
  }
};

const searchOf = (filter: Filter): Ask<AuditEntry> => {
  let { subject } = filter;
  return async (cursor) => {
    const number = numberIn(subject ?? "");
    const id = number && (await orderCalled(number, filter.to));
    if (number && !id) return { data: [] };
    subject = id ?? subject;
    const query = { ...filter, subject, cursor, limit: PAGE, newest_first: true };
    return call("GET /v1/admin/audit/find", { query });
  };
};

const Filters = ({ team, onFind }: { team: Role[]; onFind: (filter: Filter) => void }) => {
  const [actor, other, subject, command] = [useText(), useText(), useText(), useText()];
  const [from, until] = [useText(), useText()];
  const find = (event: Event) => {
    event.preventDefault();
    onFind({
      actor: (actor.value === OTHER ? other.value.trim() : actor.value) || undefined,
      subject: subject.value.trim() || undefined,
      command: command.value || undefined,
      from: beginningOf(from.value),
      to: endOf(until.value),
    });
  };
  const all = { value: "", text: t("only_all") };
  const actors = [
    ...team.map(({ account_id: value, name }) => ({ value, text: name ?? shortOf(value) })),
    ...(["system", "anyone", OTHER] as const).map((value) => ({
      value,
      text: t(`actor_${value}`),
    })),
  ];
  const commands = Object.keys(COMMANDS)
    .map((value) => ({ value, text: commandName(value) }))
    .sort((a, b) => a.text.localeCompare(b.text));
  return (
    <form class="fields audit" onSubmit={find}>
      <Until value={from} label={t("period_from")} least="" />
      <Until value={until} least={from.value} />
      <Choose label={t("actor")} value={actor} options={[all, ...actors]} />
      {actor.value === OTHER && <Field label={t("id")} value={other} placeholder="acc_…" />}
      <Choose label={t("command")} value={command} options={[all, ...commands]} />
      <Field label={t("number_or_id")} value={subject} autocomplete="off" />
      <Submit kind="plain" icon="search">
        {t("find")}
      </Submit>
    </form>
  );
};

const commandName = (name: string) => actions.find(name) ?? name.replaceAll("_", " ");

const verdictOf = ({ verdict }: AuditEntry) => {
  const known = VERDICTS.find((one) => one === verdict);
  if (known)
    return <Badge kind={known === "yes" ? "good" : "plain"}>{t(`verdict_${known}`)}</Badge>;
  return (
    <>
      <Badge kind="bad">{t("verdict_no")}</Badge> <code>{verdict}</code>
    </>
  );
};

export const Audit = () => {
  const asked = useSignal<{ turn: number; filter: Filter }>({ turn: 0, filter: {} });
  const rows = useRows(`${asked.value.turn}`, searchOf(asked.value.filter));
  const roles = useRows<Role>("roles", () => call("GET /v1/admin/roles"));
  const team = roles.all?.filter(({ holds }) => holds) ?? [];
  useRestaurants();
  const find = (filter: Filter) => {
    asked.value = { turn: asked.value.turn + 1, filter };
  };
  return (
    <div class="stack">
      <Shown<SignedHead> name="audit" read={() => answer("GET /v1/admin/audit/head")}>
        {({ index, at, hash }) => (
          <details class="card">
            <summary>{t("last_entry")}</summary>
            <Facts
              of={[
                [t("entry"), `${index} · ${date(at)}, ${time(at)}`],
                [t("seal"), <code key="seal">{hash}</code>],
              ]}
            />
            <p class="soft small">{t("audit_more")}</p>
          </details>
        )}
      </Shown>
      <Filters team={team} onFind={find} />
      <Tabled
        label={t("audit")}
        of={rows}
        keyOf={({ index }) => `${index}`}
        empty={{ icon: "shield", title: t("no_entries"), text: t("widen_search") }}
        columns={[
          { text: t("command"), width: 1.8, show: ({ command }) => <b>{commandName(command)}</b> },
          { text: t("when"), width: 1.6, show: ({ at }) => `${date(at)}, ${time(at)}` },
          { text: t("actor"), show: ({ actor }) => linkOf(actor, team) },
          {
            text: t("subject"),
            show: ({ subject }) => subject?.split(" ").map((id) => linkOf(id, team)),
          },
          { text: t("reason"), width: 1.5, show: ({ reason }) => reason && <bdi>{reason}</bdi> },
          { text: t("verdict"), show: verdictOf },
          { text: t("entry"), width: "6rem", number: true, show: ({ index }) => index },
        ]}
      />
    </div>
  );
};
