/** Name and phone number for one order, and who sees them. */

import { useEffect, useRef } from "preact/hooks";
import { spacedPhone } from "../../core/phone.ts";
import { t } from "../../core/texts/checkout/index.ts";
import { problem } from "../../core/texts/problems/index.ts";
import { Field } from "../../ui/forms/field.tsx";
import { showInvalidField } from "../../ui/forms/invalid.ts";
import { ownOrders } from "../order/orders.ts";
import { wish } from "../wish.ts";
import type { Answer } from "./answers.ts";
import { entriesOf, entryOf, hasOwnOrders } from "./entries.ts";
import { Part } from "./part.tsx";

/** Returns the error of each empty field. Only the server knows which numbers are valid. */
export const missingContact = (id: string): { phone?: string; recipient?: string } => {
  const { phone, recipient } = entriesOf(id);
  return {
    phone: phone.trim() || wish().fulfilment === "pickup" ? undefined : t("phone_missing"),
    recipient: recipient.trim() ? undefined : problem("field_name"),
  };
};

type ContactPart = {
  id: string;
  answer: Answer | undefined;
  /** True after an attempt to order. Empty fields are not marked before. */
  isTried: boolean;
  /** Called when the field that the server has refused is changed. */
  onCorrect: () => void;
};

export const ContactPart = ({ id, answer, isTried, onCorrect }: ContactPart) => {
  const { fulfilment } = wish();
  const { recipient, phone } = entriesOf(id);
  // Before their first order, customers read who will see their number.
  const isNew = !ownOrders().value?.data.length || Object.values(missingContact(id)).some(Boolean);
  const refused = answer?.about === "contact" ? answer.field : undefined;
  const missing = isTried ? missingContact(id) : {};
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if ((isTried || refused) && fields.current) showInvalidField(fields.current);
  }, [isTried, refused]);
  return (
    <Part
      title={t("contact")}
      row={{
        icon: "person",
        value: <bdi>{[recipient, spacedPhone(phone)].filter(Boolean).join(" · ")}</bdi>,
        opens: Boolean(refused) || (hasOwnOrders() && isNew),
      }}
    >
      <div ref={fields} class="stack">
        <Field
          label={t(`name_${fulfilment}`)}
          autocomplete="name"
          maxLength={200}
          value={entryOf(id, "recipient")}
          invalid={refused === "recipient" ? problem("field_name") : missing.recipient}
          onInput={refused === "recipient" ? onCorrect : undefined}
        />
        <Field
          label={t("phone")}
          type="tel"
          autocomplete="tel"
          optional={fulfilment === "pickup"}
          value={entryOf(id, "phone")}
          invalid={refused === "phone" ? t("phone_wrong") : missing.phone}
          onInput={refused === "phone" ? onCorrect : undefined}
        />
        <p class="soft small">{t(`seen_${fulfilment}`)}</p>
      </div>
    </Part>
  );
};
