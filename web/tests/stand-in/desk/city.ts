/** Settings, ledger and nodes of the fake city. Changes of the settings are stored. */

import type { AuditEntry, BalanceRow, LedgerRow, TermsPut } from "../../../src/core/schema.ts";
import { integrationsPart } from "../integrations.ts";
import { type Part, refuse } from "../server.ts";
import { couriers, idOf, minutesAgo, money, orders, restaurants } from "./made.ts";
import { coupons, rules, type Terms, terms } from "./terms.ts";

const balances: BalanceRow[] = [
  { holder: "gateway", amount: money(4_812_240), entries: 9_120 },
  { holder: "platform", amount: money(-734_110), entries: 12_402 },
  { holder: "tax", amount: money(-390_514), entries: 8_811 },
  { holder: "disputed", amount: money(4_180), entries: 2 },
  ...restaurants.slice(0, 12).map(({ restaurant_id: holder, name }, at) => ({
    holder,
    name,
    amount: money(-(12_000 + at * 1_317)),
    entries: 20 + at,
  })),
  ...couriers.slice(2, 8).flatMap(({ courier_id: id }, at) => [
    { holder: id, amount: money(-(4_100 + at * 210)), entries: 12 },
    { holder: `cash:${id}`, amount: money(at % 3 ? 0 : 2_350), entries: 3 },
  ]),
];

const KINDS: Record<string, string> = { res_: "restaurants", cou_: "couriers", cash: "cash" };
const kindOf = (holder: string) => KINDS[holder.slice(0, 4)] ?? "own";

const ledger: LedgerRow[] = orders
  .slice(100, 400)
  .map(({ order_id, restaurant_id, placed_at }, at) => ({
    place: `${4_000 + at}.0`,
    at: placed_at,
    what: "order_ended",
    order_id,
    postings: [
      { holder: restaurant_id, kind: "dishes", amount: money(-1_850) },
      { holder: "platform", kind: "commission", amount: money(-370) },
      { holder: "gateway", kind: "capture", amount: money(2_220) },
    ],
  }));

const audit: AuditEntry[] = orders.slice(0, 300).map(({ order_id, placed_at }, at) => ({
  index: 90_000 - at,
  at: placed_at,
  actor: at % 4 ? "system" : idOf("acc", 100),
  command: ["offer_delivery", "refund_order", "expire_offer", "settle_claim"][at % 4] ?? "",
  subject: order_id,
  reason: at % 4 ? undefined : "the photo shows it",
  request_id: `r-${at}`,
  verdict: at % 9 === 8 ? "forbidden" : "yes",
  proposal: "ab".repeat(32),
  prev: "cd".repeat(32),
  hash: "ef".repeat(32),
}));

export const page = <T>(
  all: T[],
  { cursor = "0", limit = "20" }: Record<string, string | undefined>,
) => {
  const [from, size] = [Number(cursor), Number(limit)];
  const data = all.slice(from, from + size);
  const hasMore = from + size < all.length;
  return { data, has_more: hasMore, next_cursor: hasMore ? `${from + size}` : undefined };
};

const member = (id: number) => ({
  id,
  raft_addr: `10.0.0.${id}:9084`,
  http_addr: `10.0.0.${id}:8084`,
  voter: true,
  lag: id === 3 ? 214 : 0,
});

export const invitation = {
  id: 4,
  expires_at: minutesAgo(-60),
  line: `fdnode serve marisol --join fd1_${"q7Zk0aXw".repeat(11)}`,
};

export const invitations = {
  single: false,
  address: "10.0.0.1",
  port: 9080,
  domain: "food.example.net",
  folders: ["/srv/fd/backup"],
  open: [invitation],
  waiting: [],
};

/** Creates the answers about settings. `onChange` is called with each new version. */
export const cityTerms = (onChange: (version: number) => void): Part => {
  const held = terms();
  let version = 7;
  let set = rules;
  const seen = (headers: Record<string, unknown>, now: number) => {
    if (headers["if-match"] !== `"${now}"`) throw refuse(412, "version_changed");
  };
  const put = (
    name: keyof Terms,
    { body, headers, query }: { body: object; headers: object; query: { dry_run?: string } },
  ): TermsPut => {
    seen(headers as Record<string, unknown>, version);
    const effect = { orders: 1_000, not_deliverable: 4, dearer: 212, cheaper: 31 };
    const dry_run = { ...effect, before: money(2_141_000), after: money(2_158_400) };
    if (query.dry_run === "true") return { version: version + 1, dry_run };
    Object.assign(held, { [name]: body });
    onChange(++version);
    return { version };
  };
  return {
    "GET /v1/admin/zones": () => ({ version, now: held.zones }),
    "PUT /v1/admin/zones": (ask) => put("zones", ask),
    "GET /v1/admin/fees": () => ({ version, now: held.fees }),
    "PUT /v1/admin/fees": (ask) => put("fees", ask),
    "GET /v1/admin/taxes": () => ({ version, now: held.taxes }),
    "PUT /v1/admin/taxes": (ask) => put("taxes", ask),
    "GET /v1/admin/holidays": () => ({ version, now: held.holidays }),
    "PUT /v1/admin/holidays": (ask) => put("holidays", ask),
    "GET /v1/admin/settings": () => ({ version, now: held.settings }),
    "PUT /v1/admin/settings": (ask) => put("settings", ask),
    "GET /v1/admin/dispatch": () => ({ version, now: held.dispatch }),
    "PUT /v1/admin/dispatch": (ask) => put("dispatch", ask),
    "GET /v1/admin/country": () => ({ version, now: held.country }),
    "PUT /v1/admin/country": (ask) => put("country", ask),
    "GET /v1/admin/day-start": () => ({ version, now: held.day }),
    "PUT /v1/admin/day-start": (ask) => put("day", ask),
    "GET /v1/admin/policy": () => ({ version, now: held.policy }),
    "PUT /v1/admin/policy": (ask) => put("policy", ask),
    "GET /v1/admin/selling": () => ({ version, now: held.selling }),
    "PUT /v1/admin/selling": (ask) => put("selling", ask),
    "GET /v1/admin/fraud/rules": () => ({ version: 2, set }),
    "PUT /v1/admin/fraud/rules": ({ body, query }) => {
      if (query.dry_run === "true") {
        const now = { allow: 4_080, review: 96, deny: 24 };
        const then = { allow: 4_100, review: 90, deny: 10 };
        return { version: 3, dry_run: { orders: 4_200, truncated: false, now, then, rules: [] } };
      }
      set = body;
      return { version: 3 };
    },
    ...integrationsPart(),
    "GET /v1/admin/coupons": ({ query }) => page(coupons, query),
    "GET /v1/admin/balances": ({ query }) =>
      page(
        balances.filter(({ holder }) => kindOf(holder) === query.kind),
        query,
      ),
    "GET /v1/admin/ledger": ({ query }) => page(ledger, query),
    "GET /v1/admin/audit/find": ({ query }) => page(audit, query),
    "GET /v1/admin/audit/head": () => ({
      city: 1,
      index: 90_000,
      at: minutesAgo(0),
      hash: "ef".repeat(32),
      signed: "eyJ",
    }),
    "GET /v1/admin/cluster": ({ query }) => {
      const id = Number(query.node ?? 1);
      if (id === 3) throw refuse(503, "no_node", { retryable: false });
      return {
        city: "marisol",
        city_number: 1,
        node_id: id,
        role: id === 1 ? "leader" : "follower",
        term: 12,
        leader_id: 1,
        last_log: 90_000,
        committed: 90_000,
        applied: 90_000,
        snapshot: 80_000,
        purged: 70_000,
        derived: 89_998,
        members: [1, 2, 3].map(member),
        couriers: 41,
        audit_head: "ef".repeat(32),
        level: 1,
        supported_level: 2,
      };
    },
    "GET /v1/admin/cluster/invitations": () => invitations,
    "GET /v1/admin/cold": () => ({
      city: "marisol",
      incarnation: 0,
      places: ["s3://fd-history/marisol"],
      read_only: false,
      after_days: 45,
      keep_years: 10,
      stored: { orders: 1200, papers: 1200, ledger_entries: 2400, audit_entries: 9, pictures: 90 },
      bytes: 12_300_000,
      waiting: 0,
      running: false,
      audit_forgotten: 0,
      problem: "cold.to: the bucket is full",
    }),
    "GET /v1/admin/cluster/level": () => ({
      level: 1,
      supported_level: 2,
      held: false,
      waits_for: "node 3, which supports level 1 only",
      members: [1, 2, 3].map((id) => ({
        id,
        release: id === 3 ? "0.1.0" : "0.2.0",
        supported_level: id === 3 ? 1 : 2,
        answers: id !== 3,
      })),
    }),
    "GET /ready": () => ({
      ready: true,
      node_id: 1,
      leader_id: 1,
      applied: 90_000,
      search: "ready",
      warnings: ["the certificate of this node ends in 7 days"],
      test_only: ["test cards are taken as paid"],
    }),
  };
};
