/** Selection of the party that pays for a loss. */

import { type Signal, useSignal } from "@preact/signals";
import type { RefundRequest } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";

type Fault = RefundRequest["fault"];
const FAULTS: Fault[] = ["restaurant", "courier", "platform", "customer"];

export const useFault = (): Signal<Fault | undefined> => useSignal<Fault | undefined>(undefined);

export const FaultChoice = ({ value }: { value: Signal<Fault | undefined> }) => (
  <OneOf
    chips
    label={t("fault")}
    value={value.value}
    options={FAULTS.map((fault) => ({ value: fault, text: say("fault", fault) }))}
    onChange={(fault) => {
      value.value = fault;
    }}
  />
);
