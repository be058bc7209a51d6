/** Steps about the operator's own contact, and about who needs a second factor. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { logOut } from "../../core/login/logins.ts";
import type { FactorRequirement } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { AccountForm } from "../../screens/login/form.tsx";
import { SecurityCards } from "../../screens/security/cards.tsx";
import { ContactList } from "../../screens/security/contacts.tsx";
import { FactorList } from "../../screens/security/factors.tsx";
import { WithWays } from "../../screens/security/ways.tsx";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { openingPage } from "./checklist.ts";
import type { StepProps } from "./steps.ts";

const GROUPS = ["operators", "owners"] as const;

export const ContactStep = () => <WithWays>{(ways) => <ContactList ways={ways} />}</WithWays>;

const Requirement = ({ first }: { first: FactorRequirement }) => {
  const chosen = useSignal(GROUPS.filter((group) => first[group]));
  const save = async () => {
    const body = {
      operators: chosen.value.includes("operators"),
      owners: chosen.value.includes("owners"),
    };
    await call("PUT /v1/admin/second-factor", { body });
    pages.go(openingPage());
  };
  return (
    <AccountForm action={t("save")} onSend={save}>
      {() => (
        <AnyOf
          label={t("factor_required")}
          values={chosen.value}
          options={GROUPS.map((value) => ({
            value,
            text: t(`factor_${value}`),
            detail: t(`factor_${value}_about`),
          }))}
          onChange={(value) => {
            chosen.value = value;
          }}
        />
      )}
    </AccountForm>
  );
};

export const FactorStep = ({ step }: StepProps) => (
  <>
    <WithWays>{(ways) => <FactorList ways={ways} />}</WithWays>
    {may("operator") && (
      <Fresh read={() => call("GET /v1/admin/second-factor")}>
        {(now) => <Requirement first={step.done ? now : { operators: true, owners: true }} />}
      </Fresh>
    )}
  </>
);

/** Stands in for the desk until the user has the second factor that the city requires. */
export const FactorNeeded = () => (
  <div class="own-account stack">
    <p role="status">{t("factor_first")}</p>
    <SecurityCards />
    <Button onPress={() => logOut()}>{shared("log_out")}</Button>
  </div>
);
