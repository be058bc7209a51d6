import { signal } from "@preact/signals";
import type { CityLevel, Order } from "../../src/core/schema.ts";
import { type City, NodesView } from "../../src/desk/city/nodes.tsx";
import { Others } from "../../src/desk/city/others.tsx";
import { Editor } from "../../src/desk/city/zones.tsx";
import { TimeNotice } from "../../src/desk/now/city-time.tsx";
import { NowView } from "../../src/desk/now/now.tsx";
import { OrderTable } from "../../src/desk/order/orders.tsx";
import { OrderView } from "../../src/desk/order/page.tsx";
import { Draft } from "../../src/desk/parts/draft.ts";
import { QualityCard } from "../../src/desk/people/quality.tsx";
import { PlansPage } from "../../src/desk/plans/page.tsx";
import { Approvals } from "../../src/desk/queues/approvals.tsx";
import { ClaimCard } from "../../src/desk/queues/claim.tsx";
import { FraudCase } from "../../src/desk/queues/fraud.tsx";
import { ReviewCard } from "../../src/desk/queues/reviews.tsx";
import { minutesAgo, money, orders } from "../../tests/stand-in/desk/made.ts";
import { cases, claims, overview, qualityOf } from "../../tests/stand-in/desk/queues.ts";
import { terms } from "../../tests/stand-in/desk/terms.ts";
import { moderatedReviews } from "../../tests/stand-in/kitchen/reviews.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => {};
const orderAt = (at: number, more: Partial<Order> = {}) => ({ ...(orders[at] as Order), ...more });
const now = { title: "Overview", open: 0, full: true };
const city = { title: "City", open: 6 };

const level: CityLevel = {
  level: 1,
  supported_level: 2,
  held: false,
  waits_for: "node 3, which supports level 1 only",
  members: [],
};
const nodes: City = {
  level,
  nodes: [
    {
      id: 1,
      address: "10.0.0.1:8084",
      role: "leader",
      region: "madrid",
      lag: 0,
      health: {
        ready: true,
        node_id: 1,
        leader_id: 1,
        applied: 90_000,
        search: "ready",
        warnings: ["the clock of this node is 240 ms off"],
      },
    },
    {
      id: 2,
      address: "10.0.0.2:8084",
      role: "follower",
      lag: 12,
      health: {
        ready: false,
        node_id: 2,
        leader_id: 1,
        applied: 89_988,
        search: "ready",
        missing: ["the disk has 2 % left: free some, or the node stops taking orders"],
      },
    },
    { id: 3, address: "10.0.0.3:8084", role: "follower", lag: 214 },
  ],
};

const states: States = {
  title: "Desk",
  alone: true,
  size: SIZE,
  states: {
    "overview, many problems": () =>
      atWork("operator", now, () => <NowView of={overview()} at={Date.now()} />),
    "overview, no problems": () =>
      atWork("support", now, () => <NowView of={{ ...overview(), needs: [] }} at={Date.now()} />),
    "late order on the way": () =>
      atWork("support", { title: "Order ZTMV", open: 1 }, () => (
        <OrderView order={orderAt(60, { promised: orderAt(300).promised })} onChange={nothing} />
      )),
    "order with a refund": () =>
      atWork("support", { title: "Order DRC6", open: 1 }, () => (
        <OrderView
          order={orderAt(100, {
            refund_state: "partially_refunded",
            claim_ids: [],
            refunds: [
              {
                refund_id: "ref_1",
                amount: money(600),
                state: "done",
                fault: "restaurant",
                made_at: minutesAgo(4),
              },
            ],
          })}
          onChange={nothing}
        />
      )),
    "order, for auditors": () =>
      atWork("auditor", { title: "Order CFTW", open: 1 }, () => (
        <OrderView order={orderAt(36)} onChange={nothing} />
      )),
    "table of orders": () =>
      atWork("auditor", { title: "Orders", open: 1 }, () => (
        <OrderTable rows={orders.slice(40, 80)} />
      )),
    plans: () => atWork("auditor", { title: "Plans", open: 2 }, () => <PlansPage />),
    applications: () => atWork("operator", { title: "Decisions", open: 3 }, () => <Approvals />),
    "complaints and fraud": () =>
      atWork("operator", { title: "Decisions", open: 3 }, () => (
        <div class="cards">
          {claims.slice(0, 5).map((claim) => (
            <ClaimCard key={claim.claim_id} claim={claim} onDone={nothing} />
          ))}
          {moderatedReviews().map((review) => (
            <ReviewCard key={review.rating_id} review={review} onDone={nothing} />
          ))}
          {cases.slice(0, 4).map((one) => (
            <FraudCase key={one.case_id} of={one} onDone={nothing} />
          ))}
        </div>
      )),
    quality: () =>
      atWork("operator", { title: "Ramen del Puerto", open: 4 }, () => (
        <QualityCard of={qualityOf("res_zz", "restaurant")} onDone={nothing} />
      )),
    "zones, changed by two operators": () =>
      atWork("operator", city, () => (
        <div class="terms">
          <Others
            of={[
              { path: ["zones", "Old town", "fee", "base"], was: 199, is: 249, isOurs: true },
              {
                path: ["zones", "Harbour"],
                was: undefined,
                is: { name: "Harbour" },
                isOurs: false,
              },
            ]}
          />
          <Editor draft={new Draft(terms().zones, 7)} chosen={signal(0)} isFixed={false} />
        </div>
      )),
    "time-ahead": () =>
      atWork("operator", city, () => (
        <TimeNotice
          of={{
            now: "2027-03-06T19:00:00Z",
            clock: "2026-03-06T19:00:00Z",
            ahead: true,
            deletions_wait: true,
            orders_ahead: ["ord_000g40r40m30e209185gr38e1w"],
          }}
          onDone={nothing}
        />
      )),
    nodes: () => atWork("operator", city, () => <NodesView of={nodes} onDone={nothing} />),
  },
};
export default states;
