/** Fields for a caller or recipient, which offer what this number has given before. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import type { Address, KnownCaller } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { AddressField } from "../places/address-field.tsx";
import { useAnswer } from "./parts.tsx";

export type CallerDraft = { phone: string; recipient: string } & Partial<Address>;

const PHONE_DIGITS = 7;

export const draftAddress = ({ lines, point, door_note }: CallerDraft): Address | undefined =>
  lines && point ? { lines, point, door_note: door_note || undefined } : undefined;

/** A caller who withholds their number can still pick up. */
export const isNamed = ({ phone, recipient }: CallerDraft, hasDoor = true) =>
  Boolean((phone.trim() || !hasDoor) && recipient.trim());

/** Asks what is known about a number, once it is long enough. */
export const useCaller = (id: string, { phone }: CallerDraft): KnownCaller | undefined =>
  useAnswer(phone.replace(/\D/g, "").length >= PHONE_DIGITS ? phone : undefined, (phone) =>
    call("POST /v1/restaurant/{id}/callers", { path: { id }, body: { phone } }),
  ).value;

type CallerFields = {
  of: CallerDraft;
  known: KnownCaller | undefined;
  hasDoor: boolean;
  isChecked: boolean;
  onChange: (change: Partial<CallerDraft>) => void;
};

export const CallerFields = ({ of, known, hasDoor, isChecked, onChange }: CallerFields) => {
  const taken = useSignal(0);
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
        optional={!hasDoor}
        problem={hasDoor ? lacking(of.phone) : undefined}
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
        <div class="stack">
          {!of.lines &&
            known?.addresses.map((it) => (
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
          <AddressField
            key={taken.value}
            lines={of.lines}
            point={of.point}
            {...{ isChecked, onChange }}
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
