/** The step of the checklist that says what the country needs beyond fd's invoices. */

import { t as openingText } from "../../core/texts/desk-opening/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { may } from "../rights.ts";
import { confirmStep } from "../setup/services.tsx";
import type { StepProps } from "./steps.ts";
export const InvoicesStep = ({ step }: StepProps) => (
  <div class="stack">
    {step.lacks.map((name) => (
      <p key={name} class="strong">
        {openingText("lacks", { parts: openingText.find(name) ?? name })}
      </p>
    ))}
    {!step.done && may("operator") && (
      <div>
        <Button kind="main" onPress={() => confirmStep(step.step)}>
          {openingText("invoices_done")}
        </Button>
      </div>
    )}
  </div>
);
