/** API keys and webhooks of the fake city. */

import type { Key, Webhook } from "../../src/core/schema.ts";
import { idOf, minutesAgo } from "./desk/made.ts";
import type { Part } from "./server.ts";

const hook: Webhook = {
  webhook_id: idOf("whk", 1),
  url: "https://till.example/orders",
  types: ["order.*"],
  state: "off",
  off: { why: "failing", at: minutesAgo(90) },
  cursor: "9000.0",
  delivered: 1_204,
  failed: 31,
  given_up: 2,
  gaps: 0,
  waiting: 0,
  made_at: minutesAgo(90_000),
  version: 2,
};

export const integrationsPart = (): Part => {
  const made = { made_at: minutesAgo(9_000), made_by: idOf("acc", 100) };
  let keys: Key[] = [{ ...made, key_id: idOf("key", 0), label: "Accounting", scopes: ["events"] }];
  let count = 0;
  return {
    "GET /v1/keys": () => ({ data: keys }),
    "POST /v1/keys": ({ body }) => {
      const key = { ...made, ...body, key_id: idOf("key", ++count) };
      keys.push(key);
      return { key, bearer: `secret-${count}` };
    },
    "DELETE /v1/keys/{id}": ({ path }) => {
      keys = keys.filter(({ key_id }) => key_id !== path.id);
      return { index: 90_001 };
    },
    "GET /v1/webhooks": () => ({ data: [hook] }),
  };
};
