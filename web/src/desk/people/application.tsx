/** The applicant behind a new restaurant or courier, and the buttons to approve or reject. */

import { answer, call } from "../../core/api/nodes.ts";
import type { StaffMember } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { j } from "../../core/texts/desk-join/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { load } from "../now/overview.ts";
import { pageOf } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { shortOf } from "../parts/short.ts";
import { may } from "../rights.ts";
import { ShowContact } from "./contact.tsx";

/** Reads all pages of the restaurants that wait for approval or were rejected. */
export const readApplications = async () => {
  const first = await answer("GET /v1/admin/applications");
  const data = [...first.value.data];
  let cursor = first.value.next_cursor;
  while (cursor) {
    const page = await call("GET /v1/admin/applications", { query: { cursor } });
    data.push(...page.data);
    cursor = page.next_cursor;
  }
  return { ...first, value: { data } };
};

export type Person = Pick<StaffMember, "account_id" | "name" | "verified">;

/** Name of a person, whether their contact is confirmed, and the button that shows it. */
export const PersonContact = ({ of: { account_id, name, verified } }: { of: Person }) => (
  <div class="side wrap">
    <a href={pageOf(account_id)}>
      <bdi>{name ?? shortOf(account_id)}</bdi>
    </a>
    <Badge kind={verified ? "good" : "warm"} icon={verified ? "check" : "alert"}>
      {j(verified ? "confirmed" : "unconfirmed")}
    </Badge>
    <ShowContact account={account_id} />
  </div>
);

type Decide = { id: string; name: string; rejection?: string | null; onDone: () => unknown };

/** A rejected applicant can still be approved, which undoes a mistake. */
export const Decide = (props: Decide) => {
  const { id, name, rejection, onDone } = props;
  const approve = async () => {
    try {
      if (id.startsWith("res_"))
        await call("POST /v1/admin/restaurant/{id}/approve", { path: { id } });
      else await call("POST /v1/admin/courier/{id}/approve", { path: { id } });
      toast({ text: t("approved"), kind: "good" });
      await onDone();
      await load();
    } catch (error) {
      toast({ text: said(error), kind: "bad" });
    }
  };
  const reject = may("operator") ? (
    <Button label={`${j("reject")}: ${name}`} onPress={() => openOver(<Reject {...props} />)}>
      {j("reject")}
    </Button>
  ) : (
    <Badge kind="warm">{t("is_new")}</Badge>
  );
  return (
    <div class="side wrap">
      {may("operator") && (
        <Button kind="main" label={`${t("approve")}: ${name}`} onPress={approve}>
          {t("approve")}
        </Button>
      )}
      {rejection == null ? (
        reject
      ) : (
        <p>
          <Badge kind="bad">{j("rejected")}</Badge> <bdi>{rejection}</bdi>
        </p>
      )}
    </div>
  );
};

const Reject = ({ id, name, onDone }: Decide) => {
  const reason = useText();
  const reject = async () => {
    const asked = { path: { id }, body: { reason: reason.value } };
    if (id.startsWith("res_")) await call("POST /v1/admin/restaurant/{id}/reject", asked);
    else await call("POST /v1/admin/courier/{id}/reject", asked);
    await onDone();
    await load();
  };
  return (
    <Deed
      bad
      title={j("reject_title", { name })}
      act={j("reject")}
      done={j("rejected")}
      waits={reason.value.trim() === ""}
      onDo={reject}
    >
      <Reason value={reason} hint={j("reject_hint")} />
    </Deed>
  );
};
