/** Form for becoming a courier, also after a rejection. Newcomers sign up with a code on the way. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import { small } from "../../core/device/device.ts";
import { account, learnMe, me, needLogin, readMe } from "../../core/login/session.ts";
import type { Courier } from "../../core/schema.ts";
import { a } from "../../core/texts/applying/index.ts";
import { t } from "../../core/texts/courier/index.ts";
import { t as decisionText } from "../../core/texts/decisions/index.ts";
import { AccountSettings } from "../../screens/account.tsx";
import { ConfirmContact, Rejection, useUnconfirmed } from "../../screens/applicant.tsx";
import { SupportContact } from "../../screens/company.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Stage } from "../delivery/stage.tsx";
import { RulesInShort } from "../me/rules.tsx";
import { pages } from "../pages.ts";
import { VEHICLES, type Vehicle } from "../shift/shift.tsx";
import { readCourier } from "../work/work.ts";
import { InReview } from "./welcome.tsx";

const apply = async (vehicle: Vehicle) => {
  if (!account.peek()) {
    // Somebody who has logged in with a password may still have to confirm their contact.
    if (!(await needLogin()) || me.peek()?.verified === false) return;
  }
  await call("POST /v1/delivery/signup", { body: { vehicle } });
  await readMe();
  pages.go(pages.to("shift"), "replace");
};

const reapply = async (vehicle: Vehicle) => {
  await call("POST /v1/delivery/{id}/reapply", { path: { id: "me" }, body: { vehicle } });
  await contentOf<Courier>("courier").refresh(readCourier);
};

export const Apply = () => {
  // The user may have applied on another device.
  useEffect(() => {
    if (account.peek()) void learnMe();
  }, []);
  return (
    <div class="stack apply">
      <p class="soft">{t("apply_detail")}</p>
      <RulesInShort />
      <Form action={t("send_application")} onSend={apply} />
      {account.value ? <AccountSettings /> : <p class="soft">{a("code_next")}</p>}
    </div>
  );
};

/** Page of a courier who waits for approval or was rejected. */
export const Applied = ({ courier }: { courier: Courier }) =>
  courier.rejection == null ? (
    <InReview />
  ) : (
    <Stage>
      <div class="stack apply">
        <Rejection reason={courier.rejection} />
        <Form first={courier.vehicle} action={a("again")} onSend={reapply} />
        <a href={pages.to("decisions")}>{decisionText("ask")}</a>
        <SupportContact />
      </div>
    </Stage>
  );

type Form = { first?: Vehicle; action: string; onSend: (vehicle: Vehicle) => Promise<void> };

const Form = ({ first, action, onSend }: Form) => {
  // Phones often reload the page while its user reads the code.
  const vehicle = useSignal(first ?? small.read<Vehicle>("vehicle") ?? "bicycle");
  const isUnconfirmed = useUnconfirmed() !== undefined;
  const send = () =>
    onSend(vehicle.value).catch((error) => toast({ text: explain(error).text, kind: "bad" }));
  return (
    <>
      <OneOf
        label={t("vehicle")}
        value={vehicle.value}
        options={VEHICLES.map((value) => ({ value, text: t(value) }))}
        onChange={(value) => {
          vehicle.value = value;
          small.write("vehicle", value);
        }}
      />
      <ConfirmContact />
      <Button kind="main" wide large disabled={isUnconfirmed} onPress={send}>
        {action}
      </Button>
    </>
  );
};
