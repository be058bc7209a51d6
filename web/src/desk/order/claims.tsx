/** List of the complaints about an order. */

import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Claim, Order } from "../../core/schema.ts";
import { Shown } from "../../screens/shown.tsx";
import { useTold } from "../parts/live.ts";
import { ClaimCard } from "../queues/claim.tsx";

export const Claims = ({ order: { order_id } }: { order: Order }) => {
  const name = `claims/${order_id}`;
  const read = () => answer("GET /v1/order/{order_id}/claims", { path: { order_id } });
  const again = () => contentOf<Claim[]>(name).refresh(read);
  useTold({ types: ["claim."], id: order_id }, again);
  return (
    <section class="stack">
      <Shown<Claim[]> name={name} read={read}>
        {(claims) => (
          <>
            {claims.map((claim) => (
              <ClaimCard key={claim.claim_id} claim={claim} onDone={again} />
            ))}
          </>
        )}
      </Shown>
    </section>
  );
};
