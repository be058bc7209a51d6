/** Nodes of the city: leader, delay of the others, and warnings of each node. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call, healthOf } from "../../core/api/nodes.ts";
import { hasCities } from "../../core/cities.ts";
import { count, date, time } from "../../core/format.ts";
import type {
  CityLevel,
  ClusterStatus,
  ColdStatus,
  Health,
  ServerInvitations,
} from "../../core/schema.ts";
import { t as cityText } from "../../core/texts/desk-cities/index.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { t as serverText } from "../../core/texts/desk-servers/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { city } from "../../screens/city.ts";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { useNow } from "../parts/clock.ts";
import { Deed } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { ServerText } from "../parts/server-text.tsx";
import { may } from "../rights.ts";
import { RemoveDeed, Servers } from "../setup/servers.tsx";
import { ColdStorage } from "./cold.tsx";

const LOOK_MS = 5_000;

/** Data about one node, as far as it is known. */
export type Seen = {
  id: number;
  address: string;
  raft_addr?: string;
  role: string;
  region?: string | null;
  /** Round trip from the leader. */
  round_trip_ms?: number | null;
  /** Number of log entries that the node has not received yet. */
  lag?: number | null;
  /** Status that the node itself reports. `undefined` if it does not answer. */
  own?: ClusterStatus;
  health?: Health;
  level?: CityLevel["members"][number];
};
export type City = {
  nodes: Seen[];
  level: CityLevel;
  cold?: ColdStatus;
  invited?: ServerInvitations;
};

const settled = <T,>(promise: Promise<T>): Promise<T | undefined> => promise.catch(() => undefined);

const look = async (): Promise<City> => {
  const first = await call("GET /v1/admin/cluster");
  const level = await call("GET /v1/admin/cluster/level");
  const ask = (node: number) =>
    settled(call("GET /v1/admin/cluster", { query: { node }, within_ms: 3_000 }));
  const statuses = await Promise.all(
    first.members.map(({ id }) => (id === first.node_id ? first : ask(id))),
  );
  // Browsers reach nodes at other addresses than nodes reach each other. So the answer of each node
  // says which one it is. Among several cities, pages ask the directory alone.
  const urls = [...new Set([location.origin, ...((!hasCities() && city().value?.nodes) || [])])];
  const healths = await Promise.all(urls.map(healthOf));
  const leader = statuses.find((status) => status?.role === "leader");
  const nodes = first.members.map((member, at): Seen => {
    const own = statuses[at];
    const atLeader = leader?.members.find(({ id }) => id === member.id);
    const unseen = member.id === first.leader_id ? "leader" : member.voter ? "follower" : "learner";
    return {
      id: member.id,
      address: member.http_addr,
      raft_addr: member.raft_addr,
      role: own?.role ?? unseen,
      // Only the leader knows the progress of the other nodes.
      lag: atLeader?.lag,
      region: member.region,
      round_trip_ms: atLeader?.round_trip_ms,
      own,
      health: healths.find((health) => health?.node_id === member.id),
      level: level.members.find(({ id }) => id === member.id),
    };
  });
  const invited = may("operator")
    ? await settled(call("GET /v1/admin/cluster/invitations", { within_ms: 3_000 }))
    : undefined;
  return { nodes, level, invited, cold: await settled(call("GET /v1/admin/cold")) };
};

export const Nodes = () => {
  const seen = useSignal<City | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const load = async () => {
    try {
      seen.value = await look();
      problem.value = undefined;
    } catch (error) {
      problem.value = said(error);
    }
  };
  useEffect(() => void load(), []);
  useNow(LOOK_MS, load);
  if (!seen.value) {
    return problem.value ? <Empty icon="alert" title={problem.value} /> : <Skeleton />;
  }
  return (
    <>
      {problem.value && <p class="problem">{problem.value}</p>}
      <NodesView of={seen.value} onDone={load} />
    </>
  );
};

export const NodesView = ({ of, onDone }: { of: City; onDone: () => unknown }) => {
  const { nodes, level, cold, invited } = of;
  const voters = nodes.filter(({ role }) => role !== "learner");
  const removal = ({ id }: Seen) => {
    const left = voters.filter((it) => it.id !== id);
    const goesOn = left.filter(({ own }) => own).length * 2 > left.length;
    if (!may("operator") || !goesOn) return undefined;
    const leavesTooFew = left.length < Math.min(voters.length, 3);
    return () => openOver(<RemoveDeed id={id} leavesTooFew={leavesTooFew} onDone={onDone} />);
  };
  return (
    <div class="stack apart">
      {invited && <Servers of={invited} voters={voters.length} onDone={onDone} />}
      <section class="card side wrap">
        <div class="grow">
          <h2>{t("level", { level: `${level.level}` })}</h2>
          <p class="soft">
            {level.held && `${t("held")} `}
            {level.rises_at
              ? t("rises_at", { date: date(level.rises_at), time: time(level.rises_at) })
              : level.waits_for && t("waits_for")}
          </p>
          <ServerText of={[level.waits_for]} />
        </div>
        {may("operator") && (
          <>
            <Button onPress={() => openOver(<HoldDeed hold={!level.held} onDone={onDone} />)}>
              {t(level.held ? "release" : "hold")}
            </Button>
            <Button onPress={() => openOver(<LeadDeed nodes={nodes} onDone={onDone} />)}>
              {t("transfer")}
            </Button>
          </>
        )}
      </section>
      <ul class="columns">
        {nodes.map((node) => (
          <li key={node.id}>
            <Node of={node} joins={invited?.waiting.includes(node.id)} onRemove={removal(node)} />
          </li>
        ))}
      </ul>
      {cold && <ColdStorage of={cold} />}
    </div>
  );
};

/** Reasons why a node is not ready. For a standby, one of them only says that it is one. */
const missingAt = (health?: Health): string[] =>
  health?.standby && health.missing?.length === 1 ? [] : (health?.missing ?? []);

const stateOf = ({ own, health, level }: Seen) => {
  if (!own && !health && !level?.answers) return <Badge kind="bad">{t("no_answer")}</Badge>;
  if (health && !health.ready && (!health.standby || missingAt(health).length > 0))
    return <Badge kind="bad">{t("not_ready")}</Badge>;
  if (health?.warnings?.length) return <Badge kind="warm">{t("ready_but")}</Badge>;
  return <Badge kind="good">{t("ready")}</Badge>;
};

const Node = ({ of, joins, onRemove }: { of: Seen; joins?: boolean; onRemove?: () => void }) => {
  const { id, address, role, region, round_trip_ms: trip, lag, own, health, level } = of;
  const withoutVote = joins ? serverText("joining") : cityText("standby");
  const complaints = [...missingAt(health), ...(health?.warnings ?? [])];
  return (
    <article class="card stack">
      <header class="side wrap">
        <h3 class="grow">{t("node", { id: `${id}` })}</h3>
        <Badge kind={role === "leader" ? "good" : "plain"}>
          {role === "learner" ? withoutVote : say("node", role)}
        </Badge>
        {stateOf(of)}
      </header>
      {role === "learner" && !joins && <p class="soft">{cityText("standby_hint")}</p>}
      {complaints.length > 0 && (
        <div class="note">
          <ServerText of={complaints} />
        </div>
      )}
      <Facts
        of={[
          [t("address"), address],
          [serverText("for_nodes"), of.raft_addr],
          [cityText("region"), region],
          [cityText("round_trip"), region && trip != null && `${count(trip)} ms`],
          [t("release_name"), level?.release],
          [t("supports"), level?.supported_level],
          [t("lag"), lag != null && count(lag)],
          [t("applied"), own && count(own.applied)],
          [t("index_at"), own && count(own.derived)],
          [
            t("test_only"),
            health?.test_only?.[0] && <ServerText key="tests" of={health.test_only} />,
          ],
        ]}
      />
      {onRemove && (
        <Button kind="quiet" onPress={onRemove}>
          {serverText("remove", { id: `${id}` })}
        </Button>
      )}
    </article>
  );
};

const HoldDeed = ({ hold, onDone }: { hold: boolean; onDone: () => unknown }) => (
  <Deed
    title={t(hold ? "hold" : "release")}
    what={t(hold ? "hold_what" : "release_what")}
    act={t(hold ? "hold" : "release")}
    done={t("decided")}
    onDo={async () => {
      await call("PUT /v1/admin/cluster/level/hold", { body: { hold } });
      await onDone();
    }}
  />
);

const LeadDeed = ({ nodes, onDone }: { nodes: Seen[]; onDone: () => unknown }) => {
  const next = nodes
    .filter(({ role, own }) => role === "follower" && own)
    .toSorted((a, b) => (a.lag ?? 0) - (b.lag ?? 0))[0];
  return (
    <Deed
      title={t("transfer")}
      what={next ? t("transfer_what", { id: `${next.id}` }) : t("transfer_none")}
      act={t("transfer")}
      done={t("decided")}
      waits={!next}
      onDo={async () => {
        await call("POST /v1/admin/cluster/transfer", { body: { to: next?.id } });
        await onDone();
      }}
    />
  );
};
