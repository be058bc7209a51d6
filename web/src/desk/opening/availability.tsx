/** Step that decides whether deliveries are refused while no courier can bring them. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { checklist, openingPage } from "./checklist.ts";
import type { StepProps } from "./steps.ts";

const CHOICES = ["refuse", "accept"] as const;

/** Changes the current terms, and those that are planned for later. */
const putSetting = async (refuse_without_courier: boolean) => {
  let { version, now, next } = await call("GET /v1/admin/dispatch");
  if (now.refuse_without_courier === refuse_without_courier) return;
  for (const terms of next ? [now, next] : [now]) {
    const headers = { "If-Match": `"${version}"` };
    const body = { ...terms, refuse_without_courier };
    ({ version } = await call("PUT /v1/admin/dispatch", { headers, body }));
  }
};

const Choose = ({ first }: { first: (typeof CHOICES)[number] }) => {
  const choice = useSignal(first);
  const save = async () => {
    try {
      await putSetting(choice.value === "refuse");
      const body = { step: "availability" };
      checklist().set(await call("POST /v1/admin/opening/confirm", { body }));
      pages.go(openingPage());
    } catch (error) {
      toast({ text: explain(error).text, kind: "bad" });
    }
  };
  return (
    <div class="stack">
      <OneOf
        bare
        label={t("availability")}
        value={choice.value}
        options={CHOICES.map((value) => ({ value, text: t(value), detail: t(`${value}_about`) }))}
        onChange={(value) => {
          choice.value = value;
        }}
      />
      <Button kind="main" onPress={save}>
        {t("save")}
      </Button>
    </div>
  );
};

export const AvailabilityStep = ({ step }: StepProps) =>
  may("operator") ? (
    <Fresh read={() => call("GET /v1/admin/dispatch")}>
      {({ now }) => (
        <Choose first={step.done && !now.refuse_without_courier ? "accept" : "refuse"} />
      )}
    </Fresh>
  ) : (
    <p class="soft">{t("only_operators")}</p>
  );
