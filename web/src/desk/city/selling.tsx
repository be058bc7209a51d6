/** Settings for sales: who sells the food, the tax on the commission, cash, and tax invoices. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { taxRate } from "../../core/format.ts";
import type { Seller, Selling } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-money/index.ts";
import { t as openingText } from "../../core/texts/desk-opening/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { city } from "../../screens/city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { checklist, openingPage, readChecklist } from "../opening/checklist.ts";
import { className } from "../opening/prices.tsx";
import { pages } from "../pages.ts";
import { Fields } from "../parts/fields.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";
import { Terms } from "./terms.tsx";

const SELLERS: Seller[] = ["restaurant", "platform"];
const INVOICES = { auto: undefined, true: true, false: false };

/** The server's default of `uncollected_allowance`, in minor units. */
const ALLOWANCE = 5000;

const query = { with_limits: true };
const read = () => call("GET /v1/admin/selling", { query });

type Edits = { of: Selling; onChange: (members: Partial<Selling>) => void; disabled: boolean };

const SellerFields = ({ of, onChange, disabled }: Edits) => {
  const taxes = useContent("taxes", () => answer("GET /v1/admin/taxes")).value?.now;
  const usual = checklist().value?.usual_taxes?.taxes.classes.general ?? 0;
  const rates = Object.entries(taxes?.classes ?? {});
  const highest = Math.max(...rates.map(([, rate]) => rate));
  // The server takes the highest rate unless a class is named. A reduced one needs a choice.
  const byDefault = rates.find(([, rate]) => rate === highest && rate >= usual)?.[0];
  return (
    <>
      <OneOf
        label={say("field", "seller")}
        hint={t(of.seller ? "seller_hint" : "seller_open")}
        value={of.seller ?? undefined}
        options={SELLERS.map((value) => ({
          value,
          text: t.find(`seller_${value}`),
          detail: t.find(`seller_${value}_about`),
          disabled,
        }))}
        onChange={(seller) => onChange({ seller })}
      />
      {of.seller === "restaurant" && taxes && (
        <OneOf
          label={say("field", "commission_class")}
          hint={byDefault ? t("class_hint") : t("class_low", { rate: taxRate(usual) })}
          value={of.commission_class ?? byDefault}
          options={rates.map(([value, rate]) => ({
            value,
            text: className(value),
            end: taxRate(rate),
            disabled,
          }))}
          onChange={(name) => onChange({ commission_class: name })}
        />
      )}
    </>
  );
};

const SellingFields = (edits: Edits) => {
  const { of, onChange, disabled } = edits;
  const lacksCards = city().value?.payment.gateway === "none";
  return (
    <div class="money-pair">
      <div class="card stack apart">
        <SellerFields {...edits} />
      </div>
      <div class="card stack apart">
        <Switch
          label={say("field", "cash")}
          detail={lacksCards ? t("no_cards") : undefined}
          on={of.cash}
          disabled={disabled || (lacksCards && of.cash)}
          onChange={(cash) => onChange({ cash })}
        />
        <OneOf
          label={say("field", "tax_invoices")}
          value={`${of.tax_invoices ?? "auto"}` as const}
          options={(["auto", "true", "false"] as const).map((value) => ({
            value,
            text: t(`invoices_${value}`),
            detail: t.find(`invoices_${value}_about`),
            disabled,
          }))}
          onChange={(value) => onChange({ tax_invoices: INVOICES[value] })}
        />
        <Fields<Selling>
          {...edits}
          of={{ ...of, uncollected_allowance: of.uncollected_allowance ?? ALLOWANCE }}
          names={["uncollected_allowance", "unconfirmed_cash_limit"]}
        />
      </div>
    </div>
  );
};

export const SellingPage = () => (
  <Terms<Selling>
    read={read}
    put={async (asked) =>
      (await answer("PUT /v1/admin/selling", { ...asked, query: { ...asked.query, ...query } }))
        .value
    }
  >
    {(draft, isFixed) => (
      <SellingFields
        of={draft.value.value}
        disabled={isFixed}
        onChange={(members) => draft.set(members)}
      />
    )}
  </Terms>
);

/** Step of the opening checklist. It changes only the seller and the tax on the commission. */
export const SellerStep = () => {
  const chosen = useSignal<Partial<Selling>>({});
  const merged = ({ effective_from: _, ...now }: Selling): Selling => ({
    ...now,
    seller: now.seller ?? "restaurant",
    ...chosen.value,
  });
  const save = async () => {
    try {
      const { version, now } = await read();
      const headers = { "If-Match": `"${version}"` };
      await call("PUT /v1/admin/selling", { body: merged(now), headers });
      await checklist().refresh(readChecklist);
      pages.go(openingPage());
    } catch (error) {
      toast({ text: said(error), kind: "bad" });
    }
  };
  return (
    <Fresh read={read}>
      {({ now }) => (
        <div class="stack apart">
          <SellerFields
            of={may("operator") ? merged(now) : now}
            disabled={!may("operator")}
            onChange={(members) => {
              chosen.value = { ...chosen.value, ...members };
            }}
          />
          {may("operator") && (
            <div>
              <Button kind="main" onPress={save}>
                {openingText("save")}
              </Button>
            </div>
          )}
        </div>
      )}
    </Fresh>
  );
};
