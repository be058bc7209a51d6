/** Steps for taxes and fees: their current values, which operators keep or change. */

import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { inCurrency, money, taxRate } from "../../core/format.ts";
import type { OpeningStep } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { pages } from "../pages.ts";
import { Facts } from "../parts/facts.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { checklist, openingPage } from "./checklist.ts";
import type { StepProps } from "./steps.ts";

/** `links` has the texts of links by the part of the city's pages that they open. */
const Decide = ({ step, links }: { step: OpeningStep; links: Record<string, string> }) => {
  const keep = async () => {
    try {
      checklist().set(await call("POST /v1/admin/opening/confirm", { body: { step: step.step } }));
      pages.go(openingPage());
    } catch (error) {
      toast({ text: explain(error).text, kind: "bad" });
    }
  };
  if (!may("operator")) return null;
  return (
    <div class="side wrap">
      {!step.done && (
        <Button kind="main" onPress={keep}>
          {t("keep")}
        </Button>
      )}
      {Object.entries(links).map(([part, text]) => (
        <ButtonLink key={part} href={pages.to("part", { part })}>
          {text}
        </ButtonLink>
      ))}
    </div>
  );
};

export const TaxesStep = ({ step }: StepProps) => (
  <Fresh read={() => call("GET /v1/admin/taxes")}>
    {({ now }) => (
      <div class="stack">
        <Facts
          of={Object.entries(now.classes).map(([name, rate]) => [
            name === "standard" ? t("standard_rate") : name,
            taxRate(rate),
          ])}
        />
        <p>{t(now.included ? "tax_included" : "tax_added")}</p>
        <Decide step={step} links={{ taxes: t("change_taxes") }} />
      </div>
    )}
  </Fresh>
);

const amount = (value?: number | null) => money(inCurrency(value ?? 0));
const plusShare = (millionths?: number) => (millionths ? ` + ${taxRate(millionths)}` : "");

export const FeesStep = ({ step }: StepProps) => (
  <Fresh read={() => Promise.all([call("GET /v1/admin/fees"), call("GET /v1/admin/settings")])}>
    {([{ now: fees }, { now: rules }]) => (
      <div class="stack">
        <Facts
          of={[
            [
              t("delivery_fee"),
              fees.delivery?.base == null ? t("by_restaurant") : amount(fees.delivery.base),
            ],
            [t("service_fee"), amount(fees.service) + plusShare(fees.service_millionths)],
            [t("commission"), taxRate(rules.commission_millionths ?? 0)],
            [
              t("courier_pay"),
              `${amount(rules.courier_base)} + ${amount(rules.courier_per_km)}/km`,
            ],
          ]}
        />
        <Decide step={step} links={{ fees: t("change_fees"), settings: t("change_pay") }} />
      </div>
    )}
  </Fresh>
);
