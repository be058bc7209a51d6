/** Notice about an account that was set aside, and the dialog that returns it. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import type { PersonFound } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as cityText } from "../../core/texts/desk-cities/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { mayJudge } from "../rights.ts";

export const SetAside = ({ of }: { of: PersonFound }) => {
  const id = of.account_id;
  const wasReturnedHere = useSignal(false);
  const onDone = () => {
    wasReturnedHere.value = true;
  };
  const isReturned = of.is_returned || wasReturnedHere.value;
  const title = cityText(isReturned ? "correct_contact" : "return_account");
  return (
    <section class="card side wrap">
      <p class="grow">{cityText(isReturned ? "returned" : "set_aside")}</p>
      {mayJudge("support", { account_id: id }) && (
        <Button onPress={() => openOver(<ReturnDeed id={id} title={title} onDone={onDone} />)}>
          {title}
        </Button>
      )}
    </section>
  );
};

const ReturnDeed = ({ id, title, onDone }: { id: string; title: string; onDone: () => void }) => {
  const contact = useText();
  const reason = useText();
  const send = async () => {
    const body = { contact: contact.value.trim(), reason: reason.value };
    await call("POST /v1/admin/accounts/{id}/return", { path: { id }, body });
    onDone();
  };
  return (
    <Deed
      title={title}
      what={cityText("return_account_what")}
      act={title}
      done={t("decided")}
      waits={!(contact.value.trim() && reason.value.trim())}
      onDo={send}
    >
      <Field label={cityText("return_contact")} value={contact} autocomplete="off" />
      <Reason value={reason} />
    </Deed>
  );
};
