/** Notice about an account that nobody can log in to, and the dialog that returns it. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as cityText } from "../../core/texts/desk-cities/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Deed, Reason } from "../parts/deed.tsx";
import { openOver } from "../parts/over.ts";
import { mayJudge } from "../rights.ts";

export const SetAside = ({ id }: { id: string }) => {
  const isReturned = useSignal(false);
  const onDone = () => {
    isReturned.value = true;
  };
  if (isReturned.value) return null;
  return (
    <section class="card side wrap">
      <p class="grow">{cityText("set_aside")}</p>
      {mayJudge("support", { account_id: id }) && (
        <Button onPress={() => openOver(<ReturnDeed id={id} onDone={onDone} />)}>
          {cityText("return_account")}
        </Button>
      )}
    </section>
  );
};

const ReturnDeed = ({ id, onDone }: { id: string; onDone: () => void }) => {
  const contact = useText();
  const reason = useText();
  const send = async () => {
    const body = { contact: contact.value.trim(), reason: reason.value };
    await call("POST /v1/admin/accounts/{id}/return", { path: { id }, body });
    onDone();
  };
  const title = cityText("return_account");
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
