/** Puts a company's name on the receipts of an ended order. */

import { call } from "../../core/api/nodes.ts";
import { t as companyText } from "../../core/texts/company/index.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { type Correcting, CorrectionSheet } from "./correction.tsx";
export const InvoiceToButton = (props: Omit<Correcting, "onClose">) => (
  <Opens kind="quiet" icon="edit" text={fix("rename_receipt")}>
    {(close) => <InvoiceToSheet {...props} onClose={close} />}
  </Opens>
);

const InvoiceToSheet = (props: Correcting) => {
  const [name, address, vat, country] = [useText(), useText(), useText(), useText()];
  const typed = {
    name: name.value.trim(),
    address: address.value.trim(),
    vat_id: vat.value.trim(),
    country: country.value.trim() || undefined,
  };
  const path = { order_id: props.order.order_id };
  return (
    <CorrectionSheet
      {...props}
      title={fix("rename_receipt")}
      act={fix("save")}
      body={typed.name ? typed : undefined}
      send={(body, key) =>
        call("POST /v1/order/{order_id}/invoice-to", { path, body, key }).then(() =>
          toast({ text: fix("renamed"), kind: "good" }),
        )
      }
    >
      <p class="soft">
        {fix("rename_hint")} {fix("rename_limit")}
      </p>
      <Field label={fix("buyer")} value={name} maxLength={200} />
      <Field optional label={fix("buyer_address")} lines={2} value={address} maxLength={300} />
      <Field optional label={fix("buyer_country")} value={country} maxLength={2} />
      <Field optional label={companyText("vat_id")} value={vat} maxLength={60} />
    </CorrectionSheet>
  );
};
