/** API keys, with which other programs act for the city or a restaurant. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { date, list, time } from "../../core/format.ts";
import type { Key, KeyScope } from "../../core/schema.ts";
import { t } from "../../core/texts/integrations/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Shown } from "../shown.tsx";
import { Action, type Owned } from "./action.tsx";

type Right = KeyScope | "fleet" | "deliveries";
const SCOPES: KeyScope[] = ["orders", "menu", "stock", "events", "webhooks"];

const rightsOf = (key: Key): Right[] => [
  ...key.scopes,
  ...(["deliveries", "fleet"] as const).filter((it) => key[it]),
];

export const Keys = ({ restaurant_id, show }: Owned) => {
  const name = `keys/${restaurant_id ?? "city"}`;
  const query = { restaurant_id };
  const read = () => answer("GET /v1/keys", { query });
  const dialog = { show, onDone: () => contentOf(name).refresh(read) };
  const make = (old?: Key) => show(<NewKey {...dialog} {...query} old={old} />);
  const revoke = ({ key_id: id, label }: Key) =>
    show(
      <Action
        {...dialog}
        bad
        title={t("revoke")}
        onDo={() => call("DELETE /v1/keys/{id}", { path: { id }, query })}
      >
        <p>{t("revoke_what", { label })}</p>
      </Action>,
    );
  return (
    <section class="stack">
      <h2>{t("keys")}</h2>
      <p class="soft">{t("keys_about")}</p>
      <Shown name={name} read={read}>
        {({ data }) =>
          data.map((key) => (
            <article key={key.key_id} class="card stack">
              <h3>
                <bdi>{key.label}</bdi>
              </h3>
              <p>{list(rightsOf(key).map((right) => t(`may_${right}`)))}</p>
              <p class="soft small">
                {key.expires_at
                  ? t("ends", { date: date(key.expires_at), time: time(key.expires_at) })
                  : t("made", { date: date(key.made_at) })}
              </p>
              <div class="side wrap">
                <Button onPress={() => make(key)}>{t("renew")}</Button>
                <Button kind="bad" onPress={() => revoke(key)}>
                  {t("revoke")}
                </Button>
              </div>
            </article>
          ))
        }
      </Shown>
      <div>
        <Button icon="add" onPress={() => make()}>
          {t("add_key")}
        </Button>
      </div>
    </section>
  );
};

const NewKey = ({
  restaurant_id,
  old,
  ...dialog
}: Owned & { old?: Key; onDone: () => unknown }) => {
  const label = useText(old?.label);
  const rights = useSignal(old ? rightsOf(old) : []);
  const make = async (key: string) => {
    const body = {
      restaurant_id,
      label: label.value.trim(),
      scopes: SCOPES.filter((scope) => rights.value.includes(scope)),
      fleet: rights.value.includes("fleet"),
      deliveries: rights.value.includes("deliveries") || undefined,
      replaces: old?.key_id,
    };
    return (await call("POST /v1/keys", { body, key })).bearer ?? null;
  };
  const offered: Right[] = restaurant_id
    ? [...SCOPES, "deliveries"]
    : [...SCOPES, "deliveries", "fleet"];
  return (
    <Action
      {...dialog}
      title={t(old ? "renew" : "add_key")}
      waits={!label.value.trim() || rights.value.length === 0}
      onDo={make}
    >
      {old && <p>{t("renew_what")}</p>}
      <Field label={t("label")} value={label} maxLength={100} autocomplete="off" />
      <AnyOf
        label={t("rights")}
        values={rights.value}
        options={offered.map((value) => ({ value, text: t(`may_${value}`) }))}
        onChange={(values) => {
          rights.value = values;
        }}
      />
    </Action>
  );
};
