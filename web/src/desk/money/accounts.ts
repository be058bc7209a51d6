/** Reads and changes the payout account of the company, a restaurant or a courier. */

import { answer, call } from "../../core/api/nodes.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import type { BankAccountRequest, PayoutAccount } from "../../core/schema.ts";

/** With `former`, the owner is a company that has sold its restaurant. */
export const accountOf = (owner: string, former?: true) => {
  const [name, path, query] = [
    `payout-account/${owner}${former ? "/former" : ""}`,
    { owner },
    { former },
  ];
  const kept = contentOf<PayoutAccount>(name);
  return {
    name,
    kept,
    read: () => answer("GET /v1/admin/payout-accounts/{owner}", { path, query }),
    save: async (body: BankAccountRequest) =>
      kept.set(await call("PUT /v1/admin/payout-accounts/{owner}", { path, query, body })),
  };
};

/** Reads the account of a payee in the ledger, which may be a restaurant's former company. */
export const readPayeeAccount = async (id: string) => {
  const present = await accountOf(id).read();
  const isFormer = present.value.companies?.some(({ payee, until }) => payee === id && until);
  return isFormer ? accountOf(id, true).read() : present;
};

/** Lists the companies of a restaurant, the present one last. Empty if it was never sold. */
export const useCompanies = (id: string) => {
  const { name, read } = accountOf(id);
  return useContent(name, read).value?.companies ?? [];
};
