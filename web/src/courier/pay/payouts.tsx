/** Page with the courier's bank account, and payouts with their statements. */

import { answer, call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import type { BankAccountRequest, PayoutAccount } from "../../core/schema.ts";
import { BankCard } from "../../screens/money/bank-account.tsx";
import { Payouts } from "../../screens/money/payouts.tsx";
import { TaxCard } from "../../screens/money/tax-details.tsx";
import { Shown } from "../../screens/shown.tsx";

const path = { id: "me" };

export const ACCOUNT = "payout-account";
export const readAccount = () => answer("GET /v1/delivery/{id}/payout-account", { path });

const save = async (body: BankAccountRequest) =>
  contentOf(ACCOUNT).set(await call("PUT /v1/delivery/{id}/payout-account", { path, body }));

export const PayoutsPage = () => (
  <div class="money-page">
    <Shown<PayoutAccount> name={ACCOUNT} read={readAccount}>
      {(account) => (
        <>
          <BankCard of={account} save={save} />
          <TaxCard id={account.owner} />
        </>
      )}
    </Shown>
    <Payouts
      payee="me"
      read={(cursor) => answer("GET /v1/delivery/{id}/payouts", { path, query: { cursor } })}
    />
  </div>
);
