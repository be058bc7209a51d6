/** Search for people. Each request is recorded in the audit log. */

import { call } from "../../core/api/nodes.ts";
import type { PersonFound } from "../../core/schema.ts";
import { type Rows, useRows } from "../parts/rows.ts";

/** Returns the people with a name, contact or id. Without a text it asks nothing. */
export const usePeople = (q = ""): Rows<PersonFound> =>
  useRows<PersonFound>(q, async (cursor) => {
    if (!q) return { data: [] };
    const page = await call("GET /v1/admin/accounts", { query: { q, cursor, limit: 50 } });
    return { ...page, data: page.accounts };
  });
