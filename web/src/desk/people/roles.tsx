/** Roles of operators, and requests that a second operator must confirm. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import { account } from "../../core/login/session.ts";
import type { PersonFound, Role, RoleName } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { Tabled } from "../parts/listed.tsx";
import { useTold } from "../parts/live.ts";
import { endOf, lastDayOf } from "../parts/local.ts";
import { openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import type { Column } from "../parts/table.tsx";
import { Until } from "../parts/until.tsx";
import { may } from "../rights.ts";
import { FindColleague } from "./colleague.tsx";

/** Reason that the city itself gives for the role of its first operator. */
const FOUNDED = "founded the city";
const ROLES: RoleName[] = ["auditor", "support", "operator"];

export const Roles = () => {
  const rows = useRows<Role>("roles", () => call("GET /v1/admin/roles"));
  const again = () => rows.again();
  useTold({ types: ["role."] }, again);
  const give = ({ account_id, name }: PersonFound) =>
    openOver(<RoleDeed id={account_id} name={name} onDone={again} />);
  const nameOf = (id: string) =>
    rows.all?.find((one) => one.account_id === id)?.name ?? shortOf(id);
  const columns: Column<Role>[] = [
    { text: t("name"), width: 1.5, show: ({ account_id: id }) => <bdi>{nameOf(id)}</bdi> },
    {
      text: t("role"),
      width: 1.5,
      show: ({ role, holds }) => (
        <>
          {say("role", role)} {!holds && <Badge kind="warm">{t("second_missing")}</Badge>}
        </>
      ),
    },
    {
      text: t("reason"),
      width: 2,
      show: ({ reason }) => <bdi>{reason === FOUNDED ? t("founded") : reason}</bdi>,
    },
    { text: t("given_by"), show: ({ by }) => <a href={pageOf(by)}>{nameOf(by)}</a> },
    {
      text: t("until"),
      width: "9.5rem",
      show: ({ until }) => (until ? date(until) : t("for_good_short")),
    },
  ];
  if (may("operator")) {
    columns.push({
      text: t("decide"),
      width: "18rem",
      acts: true,
      show: (role) => <RoleActs of={role} onDone={again} />,
    });
  }
  return (
    <div class="stack">
      {may("operator") && (
        <div>
          <Button icon="add" onPress={() => openOver(<FindColleague onFound={give} />)}>
            {t("add_colleague")}
          </Button>
        </div>
      )}
      <Tabled
        label={t("roles")}
        of={rows}
        columns={columns}
        keyOf={({ account_id, holds }) => `${account_id}${holds}`}
        href={({ account_id: id }) => pageOf(id)}
        empty={{ icon: "people", title: t("no_roles") }}
      />
    </div>
  );
};

const RoleActs = ({ of, onDone }: { of: Role; onDone: () => unknown }) => {
  const { account_id: id, name, by, holds } = of;
  return (
    <>
      {!holds && by !== account.value && (
        <Button
          onPress={() => openOver(<RoleDeed id={id} name={name} asked={of} onDone={onDone} />)}
        >
          {t("agree")}
        </Button>
      )}
      <Button
        kind="bad"
        onPress={() => openOver(<EndRoleDeed id={id} name={name} onDone={onDone} />)}
      >
        {t("end_role")}
      </Button>
    </>
  );
};

type One = { id: string; name?: string | null; onDone: () => unknown };

/** Gives a role, or confirms the one that another operator has `asked` for. */
export const RoleDeed = ({ id, name, asked, onDone }: One & { asked?: Role }) => {
  const role = useSignal<RoleName | undefined>(asked?.role);
  const reason = useText(asked?.reason ?? t("joins_team"));
  const until = useText(lastDayOf(asked?.until));
  const give = async () => {
    // A confirmation counts only with exactly the same end.
    const end = until.value === lastDayOf(asked?.until) ? asked?.until : endOf(until.value);
    const body = { role: role.value ?? "auditor", reason: reason.value, until: end };
    const path = { account_id: id };
    const { holds } = await call("PUT /v1/admin/roles/{account_id}", { path, body });
    await onDone();
    return holds ? undefined : t("second_needed");
  };
  return (
    <Deed
      title={t("role_of", { who: name ?? shortOf(id) })}
      act={t("give_role")}
      done={t("role_given")}
      waits={!(role.value && reason.value.trim())}
      onDo={give}
    >
      <OneOf
        label={t("role")}
        value={role.value}
        options={ROLES.map((value) => ({
          value,
          text: say("role", value),
          detail: say("can", value),
        }))}
        onChange={(value) => {
          role.value = value;
        }}
      />
      <Until value={until} hint={t("until_taken_back")} />
      <Reason value={reason} />
    </Deed>
  );
};

export const EndRoleDeed = ({ id, name, onDone }: One) => {
  const reason = useText();
  const end = async () => {
    const body = { reason: reason.value };
    await call("DELETE /v1/admin/roles/{account_id}", { path: { account_id: id }, body });
    await onDone();
  };
  return (
    <Deed
      bad
      title={t("role_of", { who: name ?? shortOf(id) })}
      what={t("end_role_what")}
      act={t("end_role")}
      done={t("role_ended")}
      waits={!reason.value.trim()}
      onDo={end}
    >
      <Reason value={reason} />
    </Deed>
  );
};
