/** Staff of a restaurant and its open invitations, for owners and operators. */

import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { useEffect } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import { date } from "../../core/format.ts";
import { account, logInAgain, readMe } from "../../core/login/session.ts";
import type { Invitation, InviteAnswer, StaffMember, StaffRole } from "../../core/schema.ts";
import { problem } from "../../core/texts/problems/index.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { AccountForm } from "../login/form.tsx";
import { Shown } from "../shown.tsx";
import "./restaurant.css";

const ROLES = ["kitchen", "manager", "owner"] as const;
/** Most open invitations that the server accepts. */
const INVITATIONS = 20;
/** Time between two looks whether an invitation was accepted. */
const LOOK_MS = 10_000;

type People = { members: StaffMember[]; invitations: Invitation[] };
type StaffList = {
  id: string;
  canChange: boolean;
  /** Shows more of a member than the name. */
  show?: (member: StaffMember) => ComponentChild;
};

const reader = (id: string) => async () => {
  const [done, { invitations }] = await Promise.all([
    answer("GET /v1/restaurant/{id}/staff", { path: { id } }),
    call("GET /v1/restaurant/{id}/setup", { path: { id } }),
  ]);
  return { ...done, value: { members: done.value.data, invitations } };
};
const refresh = (id: string) => contentOf<People>(`team/${id}`).refresh(reader(id));
const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });
const nameOf = ({ name }: StaffMember) => name ?? r("no_name");

export const StaffList = (props: StaffList) => (
  <Shown<People> name={`team/${props.id}`} read={reader(props.id)}>
    {(people) => <Team {...props} {...people} />}
  </Shown>
);

const Team = ({ id, canChange, show, members, invitations }: StaffList & People) => {
  const opened = useSignal<StaffMember | "new" | undefined>();
  const unsent = useSignal<string | undefined>();
  const open = (what?: StaffMember | "new") => () => {
    opened.value = what;
  };
  useEffect(() => {
    if (invitations.length === 0) return undefined;
    const timer = setInterval(() => document.hidden || refresh(id), LOOK_MS);
    return () => clearInterval(timer);
  }, [id, invitations.length]);
  const withdraw = async (number: number) => {
    const path = { id, number: `${number}` };
    await call("DELETE /v1/restaurant/{id}/invitations/{number}", { path }).catch(complain);
    unsent.value = undefined;
    await refresh(id);
  };
  const invited = ({ sent, link }: InviteAnswer) => {
    opened.value = undefined;
    unsent.value = sent ? undefined : link;
    if (sent) toast({ text: r("invited"), kind: "good" });
  };
  const owners = members.filter(({ role }) => role === "owner");
  const hasOwner = owners.length > 0;
  // The last owner must not lock themselves out.
  const isFixed = (member: StaffMember) =>
    member.account_id === account.value && owners.every((owner) => owner === member) && hasOwner;
  const add = r(hasOwner ? "add_person" : "add_owner");
  const isFull = invitations.length >= INVITATIONS;
  return (
    <div class="stack staff">
      {!hasOwner && <p class="soft">{r("no_owner")}</p>}
      {members.map((member) => (
        <div key={member.account_id} class="side">
          <div class="grow">
            <p class="soft small">{r(`role_${member.role}`)}</p>
            {show?.(member) ?? <bdi class="strong">{nameOf(member)}</bdi>}
            <NewOwner id={id} member={member} canChange={canChange} />
          </div>
          {canChange && !isFixed(member) && (
            <Button
              icon="edit"
              label={r("edit_person", { name: nameOf(member) })}
              onPress={open(member)}
            />
          )}
        </div>
      ))}
      {invitations.map(({ number, hint, role, expires_at }) => (
        <div key={number}>
          <p class="soft small">
            {r("invited_until", { role: r(`role_${role}`), date: date(expires_at) })}
          </p>
          <p class="strong">
            <bdi dir="ltr">{hint}</bdi>
          </p>
          {canChange && (
            <Button label={`${r("withdraw")}: ${hint}`} onPress={() => withdraw(number)}>
              {r("withdraw")}
            </Button>
          )}
        </div>
      ))}
      {unsent.value && <p role="alert">{r("not_sent", { link: unsent.value })}</p>}
      {isFull && <p class="soft">{r("too_many")}</p>}
      {canChange && (
        <Button icon="add" disabled={isFull} onPress={open("new")}>
          {add}
        </Button>
      )}
      {opened.value === "new" && (
        <Sheet title={add} onClose={open()}>
          <Invite id={id} first={hasOwner ? "kitchen" : "owner"} onDone={invited} />
        </Sheet>
      )}
      {typeof opened.value === "object" && (
        <MemberSheet id={id} member={opened.value} onClose={open()} />
      )}
    </div>
  );
};

/** Says that an owner cannot change payouts yet. Another owner or an operator can end the wait. */
const NewOwner = ({ id, member, canChange }: StaffList & { member: StaffMember }) => {
  const { account_id, role, payouts_from: from } = member;
  if (!from) return null;
  const confirm = async () => {
    const before = account.peek();
    if (!(await logInAgain()) || account.peek() !== before) return;
    await call("POST /v1/restaurant/{id}/staff", { path: { id }, body: { account_id, role } });
    await refresh(id);
  };
  return (
    <>
      <p class="soft small">{r("payouts_from", { date: date(from) })}</p>
      {canChange && account_id !== account.value && (
        <Button onPress={() => confirm().catch(complain)}>{r("confirm_owner")}</Button>
      )}
    </>
  );
};

const RoleChoice = ({ role }: { role: Signal<StaffRole> }) => (
  <OneOf
    label={r("role")}
    value={role.value}
    options={ROLES.map((value) => ({
      value,
      text: r(`role_${value}`),
      detail: r(`role_${value}_hint`),
    }))}
    onChange={(chosen) => {
      role.value = chosen;
    }}
  />
);

type Invite = { id: string; first: StaffRole; onDone: (result: InviteAnswer) => void };

const Invite = ({ id, first, onDone }: Invite) => {
  const contact = useText();
  const role = useSignal(first);
  const send = async () => {
    const body = { contact: contact.value.trim(), role: role.value };
    const result = await call("POST /v1/restaurant/{id}/invitations", { path: { id }, body });
    await refresh(id);
    onDone(result);
  };
  return (
    <AccountForm action={r("invite")} onSend={send}>
      {(problems) => (
        <>
          <Field
            label={shared("contact")}
            inputMode="email"
            autocomplete="off"
            hint={r("invite_hint")}
            value={contact}
            problem={problems["/contact"] && problem("field_login")}
          />
          <RoleChoice role={role} />
        </>
      )}
    </AccountForm>
  );
};

type MemberSheet = { id: string; member: StaffMember; onClose: () => void };

const MemberSheet = ({ id, member, onClose }: MemberSheet) => {
  const { account_id } = member;
  const role = useSignal(member.role);
  const give = async (to: StaffRole | null) => {
    await call("POST /v1/restaurant/{id}/staff", { path: { id }, body: { account_id, role: to } });
    if (account_id === account.value) await readMe();
    await refresh(id);
    onClose();
  };
  return (
    <Sheet title={nameOf(member)} onClose={onClose}>
      <AccountForm action={r("save")} onSend={() => give(role.value)}>
        {() => <RoleChoice role={role} />}
      </AccountForm>
      <Button kind="bad" onPress={() => give(null).catch(complain)}>
        {r("remove_person")}
      </Button>
    </Sheet>
  );
};
