/** Webhooks, which tell other programs about events. */

import { answer, call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Webhook } from "../../core/schema.ts";
import { t } from "../../core/texts/integrations/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Shown } from "../shown.tsx";
import { Action, type Owned } from "./action.tsx";
import { Attempts } from "./attempts.tsx";

type Edited = Owned & { onDone: () => unknown };

export const Webhooks = (owned: Owned) => {
  const { restaurant_id, show } = owned;
  const name = `webhooks/${restaurant_id ?? "city"}`;
  const read = () => answer("GET /v1/webhooks", { query: { restaurant_id } });
  const edited = { ...owned, onDone: () => contentOf(name).refresh(read) };
  return (
    <section class="stack">
      <h2>{t("webhooks")}</h2>
      <p class="soft">{t("webhooks_about")}</p>
      <Shown name={name} read={read}>
        {({ data }) => data.map((hook) => <Card key={hook.webhook_id} {...edited} hook={hook} />)}
      </Shown>
      <div>
        <Button icon="add" onPress={() => show(<Form {...edited} />)}>
          {t("add_webhook")}
        </Button>
      </div>
    </section>
  );
};

const Card = ({ hook, ...edited }: Edited & { hook: Webhook }) => {
  const { url, types, state, off, failing, delivered, failed } = hook;
  const { show } = edited;
  const path = { id: hook.webhook_id };
  const button = (
    name: "pause" | "resume" | "renew" | "remove",
    onDo: (key: string) => Promise<unknown>,
  ) => {
    const bad = name === "remove";
    const sheet = (
      <Action {...edited} title={t(name)} bad={bad} onDo={onDo}>
        <p>{t(`${name}_what`)}</p>
      </Action>
    );
    return (
      <Button kind={bad ? "bad" : "plain"} onPress={() => show(sheet)}>
        {t(name)}
      </Button>
    );
  };
  const isOn = state === "on";
  const turn = () =>
    call("PATCH /v1/webhooks/{id}", { path, body: { state: isOn ? "off" : "on" } });
  const renew = async (key: string) =>
    (await call("POST /v1/webhooks/{id}/rotate", { path, key })).secret;
  const health = isOn && failing ? "failing" : state;
  return (
    <article class="card stack">
      <h3>{url}</h3>
      <p>
        <Badge kind={health === "on" ? "good" : "warm"}>{t(`is_${health}`)}</Badge>{" "}
        {off && t.find(`off_${off.why}`)}
      </p>
      <p class="soft small">
        {types.join(", ") || t("all_events")} · {t("counts", { delivered, failed })}
      </p>
      <div class="side wrap">
        <Button onPress={() => show(<Attempts id={path.id} show={show} />)}>{t("attempts")}</Button>
        <Button onPress={() => show(<Form {...edited} old={hook} />)}>{t("edit")}</Button>
        {button(isOn ? "pause" : "resume", turn)}
        {button("renew", renew)}
        {button("remove", () => call("DELETE /v1/webhooks/{id}", { path }))}
      </div>
    </article>
  );
};

const Form = ({ restaurant_id, old, ...dialog }: Edited & { old?: Webhook }) => {
  const url = useText(old?.url);
  const types = useText(old?.types.join(", ") ?? "order.*");
  const save = async (key: string) => {
    const body = { url: url.value.trim(), types: types.value.split(/[,;\s]+/).filter(Boolean) };
    if (!old)
      return (await call("POST /v1/webhooks", { body: { ...body, restaurant_id }, key })).secret;
    const headers = { "If-Match": `"${old.version}"` };
    return call("PATCH /v1/webhooks/{id}", { path: { id: old.webhook_id }, body, headers }).finally(
      dialog.onDone,
    );
  };
  return (
    <Action
      {...dialog}
      title={t(old ? "save" : "add_webhook")}
      waits={!url.value.trim()}
      onDo={save}
    >
      <Field label={t("url")} value={url} placeholder="https://" autocomplete="off" />
      <Field label={t("types")} value={types} hint={t("types_hint")} autocomplete="off" />
    </Action>
  );
};
