/** Reads and changes the payout account of the company, a restaurant or a courier. */

import { answer, call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import type { BankAccountRequest, PayoutAccount } from "../../core/schema.ts";

export const accountOf = (owner: string) => {
  const [name, path] = [`payout-account/${owner}`, { owner }];
  const kept = contentOf<PayoutAccount>(name);
  return {
    name,
    kept,
    read: () => answer("GET /v1/admin/payout-accounts/{owner}", { path }),
    save: async (body: BankAccountRequest) =>
      kept.set(await call("PUT /v1/admin/payout-accounts/{owner}", { path, body })),
  };
};
