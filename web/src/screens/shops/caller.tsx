/** Fields for a caller or recipient, which offer what this number has given before. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import type { Address } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { PlaceField } from "../restaurant/place-field.tsx";
import { useAnswer } from "./parts.tsx";

export type CallerDraft = { phone: string; recipient: string } & Partial<Address>;

const PHONE_DIGITS = 7;

export const draftAddress = ({ lines, point, door_note }: CallerDraft): Address | undefined =>
  lines && point ? { lines, point, door_note: door_note || undefined } : undefined;

export const isNamed = ({ phone, recipient }: CallerDraft) =>
  Boolean(phone.trim() && recipient.trim());

type CallerFields = {
  id: string;
  of: CallerDraft;
  hasDoor: boolean;
  isChecked: boolean;
  onChange: (change: Partial<CallerDraft>) => void;
};

export const CallerFields = ({ id, of, hasDoor, isChecked, onChange }: CallerFields) => {
  const taken = useSignal(0);
  const number =
    !of.lines && of.phone.replace(/\D/g, "").length >= PHONE_DIGITS ? of.phone : undefined;
  const known = useAnswer(number, (phone) =>
    call("POST /v1/restaurant/{id}/callers", { path: { id }, body: { phone } }),
  ).value;
  useEffect(() => {
    if (known?.recipient && !of.recipient) onChange({ recipient: known.recipient });
  }, [known]);
  const lacking = (text: string) => (isChecked && !text.trim() ? shop("required") : undefined);
  return (
    <>
      <Field
        type="tel"
        autocomplete="off"
        label={shop("phone")}
        value={{ value: of.phone }}
        problem={lacking(of.phone)}
        onInput={(phone) => onChange({ phone })}
      />
      <Field
        autocomplete="off"
        label={shop("name")}
        maxLength={100}
        value={{ value: of.recipient }}
        problem={lacking(of.recipient)}
        onInput={(recipient) => onChange({ recipient })}
      />
      {hasDoor && (
        <div class="stack shop-door">
          {known?.addresses.map((it) => (
            <Button
              key={it.lines}
              icon="home"
              onPress={() => {
                onChange(it);
                taken.value++;
              }}
            >
              <bdi>{it.lines}</bdi>
            </Button>
          ))}
          <PlaceField
            key={taken.value}
            isRemote
            address={of.lines}
            position={of.point}
            isChecked={isChecked}
            onChange={(to) =>
              onChange("position" in to ? { point: to.position } : { lines: to.address })
            }
          />
          <Field
            label={fix("door_note")}
            maxLength={300}
            value={{ value: of.door_note ?? "" }}
            onInput={(door_note) => onChange({ door_note })}
          />
        </div>
      )}
    </>
  );
};
