/** Invites further servers into the city, and removes nodes. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { time } from "../../core/format.ts";
import type { ServerInvitation, ServerInvitations } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-servers/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Copyable } from "../opening/copyable.tsx";
import { Deed } from "../parts/deed.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { ServerText } from "../parts/server-text.tsx";
import "../opening/opening.css";

type Props = { of: ServerInvitations; onDone: () => unknown };

const advice = (voters: number, waiting: number) => {
  if (waiting > 0) return voters + waiting < 3 ? "one_more" : "copying";
  if (voters < 3) return "too_few";
  return voters % 2 === 0 ? "even" : "enough";
};

export const Servers = ({ of, voters, onDone }: Props & { voters: number }) => (
  <section class="card stack">
    <div class="side wrap">
      <h2 class="grow">{t("servers")}</h2>
      {!of.refusal && (
        <Button onPress={() => openOver(<InviteDeed of={of} onDone={onDone} />)}>{t("add")}</Button>
      )}
    </div>
    <p class="soft">{t(advice(voters, of.waiting.length))}</p>
    <ServerText of={[of.refusal]} />
    {of.open.map(({ id, expires_at }) => (
      <div key={id} class="side wrap">
        <span class="grow">{t("open", { id: `${id}`, time: time(expires_at) })}</span>
        <Button onPress={() => openOver(<RevokeDeed id={id} onDone={onDone} />)}>
          {t("revoke")}
        </Button>
      </div>
    ))}
  </section>
);

export const InviteDeed = ({ of, onDone }: Props) => {
  const address = useSignal(of.address ?? "");
  return (
    <Deed
      title={t("add")}
      what={t("add_what")}
      act={t("show_line")}
      waits={of.single && !address.value.trim()}
      words={{ name: () => t("address"), number: (_, value) => `${value}` }}
      onDo={async () => {
        const body = of.single ? { address: address.value } : {};
        const made = await call("POST /v1/admin/cluster/invitations", { body });
        void onDone();
        return <JoinLine of={of} made={made} />;
      }}
    >
      {of.single && <Field label={t("address")} hint={t("address_hint")} value={address} />}
      {of.folders.length > 0 && <p class="note">{t("folders", { list: of.folders.join(", ") })}</p>}
    </Deed>
  );
};

export const JoinLine = ({ of, made }: { of: ServerInvitations; made: ServerInvitation }) => (
  <Sheet title={t("add")} onClose={closeOver}>
    <div class="stack opening">
      <p>{t("port", { port: `${of.port}` })}</p>
      <p>{t("run", { time: time(made.expires_at) })}</p>
      <Copyable text={made.line ?? ""} />
      <p class="note">{t("secret")}</p>
      {of.domain && <p>{t("dns", { domain: of.domain })}</p>}
      <p>{t("reload")}</p>
    </div>
  </Sheet>
);

const RevokeDeed = ({ id, onDone }: { id: number; onDone: () => unknown }) => (
  <Deed
    title={t("revoke")}
    what={t("revoke_what")}
    act={t("revoke")}
    onDo={async () => {
      try {
        await call("DELETE /v1/admin/cluster/invitations/{id}", { path: { id } });
      } finally {
        await onDone();
      }
    }}
  />
);

type Removal = { id: number; leavesTooFew: boolean; onDone: () => unknown };

export const RemoveDeed = ({ id, leavesTooFew, onDone }: Removal) => (
  <Deed
    bad
    title={t("remove", { id: `${id}` })}
    what={t("remove_what")}
    act={t("remove", { id: `${id}` })}
    onDo={async () => {
      await call("DELETE /v1/admin/cluster/nodes/{id}", { path: { id } });
      await onDone();
    }}
  >
    {leavesTooFew && <p class="note">{t("remove_few")}</p>}
  </Deed>
);
