/** A restaurant's tariff, credit and payments, and its own business. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { inMiles } from "../../core/format.ts";
import type { ShopAgreement } from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { NumberField } from "../../screens/number-field.tsx";
import { useFields } from "../../screens/shops/parts.tsx";
import { Regulars } from "../../screens/shops/regulars.tsx";
import { ShopCredit, ShopSettings, useShop } from "../../screens/shops/settings.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Consent } from "../parts/consent.tsx";
import { Deed } from "../parts/deed.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { may } from "../rights.ts";

type Changing = { id: string; onDone: () => unknown };

const RATES = ["own_delivery_millionths", "own_page_millionths"] as const;

export const ShopCard = ({ id }: { id: string }) => {
  const { value, reload } = useShop(id);
  if (!value) return null;
  const sheet = (title: string, content: ComponentChildren) => (
    <Button
      onPress={() =>
        openOver(
          <Sheet title={title} onClose={closeOver}>
            {content}
          </Sheet>,
        )
      }
    >
      {title}
    </Button>
  );
  return (
    <>
      <section class="card stack" aria-label={shop("requests")}>
        <h2>{shop("requests")}</h2>
        <ShopCredit of={value} />
        {may("operator") && (
          <div class="side wrap">
            <Button
              onPress={() =>
                openOver(<AgreementDeed id={id} saved={value.agreement ?? {}} onDone={reload} />)
              }
            >
              {shop("terms")}
            </Button>
            <Button onPress={() => openOver(<PaymentDeed id={id} onDone={reload} />)}>
              {shop("record_payment")}
            </Button>
            {sheet(`${shop("own_delivery")} · ${shop("own_page")}`, <ShopSettings id={id} />)}
          </div>
        )}
      </section>
      {may("support") && <Regulars id={id} />}
    </>
  );
};

const AgreementDeed = ({ id, saved, onDone }: Changing & { saved: ShopAgreement }) => {
  const [body, set] = useFields(saved);
  const { tariff } = body;
  const hasAgreed = useSignal(false);
  const read = () => answer("GET /v1/restaurant/{id}/payout-account", { path: { id } });
  const usual = useContent(`usual rate/${id}`, read).value?.commission_millionths;
  const rises = RATES.some(
    (name) =>
      body[name] !== saved[name] && (body[name] ?? usual ?? Infinity) > (saved[name] ?? usual ?? 0),
  );
  return (
    <Deed
      title={shop("terms")}
      waits={rises && !hasAgreed.value}
      act={shop("save")}
      done={shop("saved")}
      onDo={() =>
        call("PUT /v1/admin/restaurant/{id}/agreement", { path: { id }, body }).then(onDone)
      }
    >
      <NumberField
        label={shop("base")}
        unit="money"
        empty={shop("usual_fee")}
        value={tariff?.base}
        onChange={(base) =>
          set({ tariff: base === null ? null : { included_m: 0, per_km: 0, ...tariff, base } })
        }
      />
      {tariff &&
        (["included_m", "per_km"] as const).map((name) => (
          <NumberField
            key={name}
            label={shop(name)}
            unit={name === "per_km" ? name : inMiles() ? "metres" : "count"}
            value={tariff[name]}
            onChange={(it) => set({ tariff: { ...tariff, [name]: it } })}
          />
        ))}
      <NumberField
        label={shop("limit")}
        unit="money"
        empty={shop("usual")}
        value={body.credit_limit}
        onChange={(credit_limit) => set({ credit_limit })}
      />
      {RATES.map((name) => (
        <NumberField
          key={name}
          label={shop(name)}
          unit="percent"
          empty={shop("usual")}
          value={body[name]}
          onChange={(it) => set({ [name]: it })}
        />
      ))}
      {rises && <Consent value={hasAgreed} />}
    </Deed>
  );
};

const PaymentDeed = ({ id, onDone }: Changing) => {
  const [{ amount, isMistake }, set] = useFields({
    amount: null as number | null,
    isMistake: false,
  });
  const body = { amount: (amount ?? 0) * (isMistake ? -1 : 1) };
  return (
    <Deed
      title={shop("record_payment")}
      act={shop("save")}
      done={shop("saved")}
      waits={!amount}
      onDo={(key) =>
        call("POST /v1/admin/restaurant/{id}/payments", { path: { id }, body, key }).then(onDone)
      }
    >
      <NumberField
        label={shop("amount")}
        unit="money"
        value={amount}
        onChange={(amount) => set({ amount })}
      />
      <Switch label={shop("mistake")} on={isMistake} onChange={(isMistake) => set({ isMistake })} />
    </Deed>
  );
};
