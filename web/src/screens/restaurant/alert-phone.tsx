/** Number that is called about unanswered orders. The server shows only its last digits. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { sends } from "../channels.ts";
import { AccountForm } from "../login/form.tsx";

export const AlertPhoneCard = ({ id, canChange = true }: { id: string; canChange?: boolean }) => {
  const path = { id };
  const content = useContent(`alert-phone/${id}`, () =>
    answer("GET /v1/restaurant/{id}/alert-phone", { path }),
  );
  const isOpen = useSignal(false);
  const phone = useText();
  const toggle = () => {
    isOpen.value = !isOpen.value;
    phone.value = "";
  };
  const save = async () => {
    const body = { phone: phone.value.trim() || null };
    content.set(await call("PUT /v1/restaurant/{id}/alert-phone", { path, body }));
    toggle();
  };
  const digits = content.value?.phone_ends;
  if (!(sends("voice") || sends("sms"))) return null;
  const [ends, owners] = sends("voice")
    ? (["alert_ends", "alert_owners"] as const)
    : (["text_ends", "text_owners"] as const);
  return (
    <section class="card stack">
      <h2>{r("alert_phone")}</h2>
      {content.value && <p>{digits ? r(ends, { digits }) : r(owners)}</p>}
      {canChange && <Button onPress={toggle}>{r("change_number")}</Button>}
      {isOpen.value && (
        <Sheet title={r("alert_phone")} onClose={toggle}>
          <AccountForm action={r("change_number")} onSend={save}>
            {(problems) => (
              <Field
                type="tel"
                label={r("new_number")}
                hint={digits ? r(owners) : undefined}
                value={phone}
                problem={problems["/phone"]}
              />
            )}
          </AccountForm>
        </Sheet>
      )}
    </section>
  );
};
