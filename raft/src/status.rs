//! Status of this node, and what it knows about the others.

use crate::certificate::CertificateStatus;
use crate::city::{CityHandle, Node};
use crate::clock::ClockStatus;
use crate::disk::DiskStatus;
use crate::membership::member::Member;
use crate::peers::heartbeats::HeartbeatCounts;
use crate::peers::round_trips::ShortTimers;
use crate::recovery::compare::ReplicaStatus;
use crate::regions::Regions;
use openraft::ServerState;
use openraft::async_runtime::WatchReceiver;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

/// Role of a node in the city.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Leads the city.
    Leader,
    /// Votes and follows the leader.
    Follower,
    /// Asks for votes to become the leader.
    Candidate,
    /// Follows without a vote, or belongs to no city yet.
    Learner,
    /// Has stopped.
    Stopped,
}

/// A member and the progress of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStatus {
    /// The member.
    pub member: Member,
    /// Whether the member has a vote.
    pub voter: bool,
    /// The last entry that the member is known to have. Only the leader knows it of others.
    pub matched: Option<u64>,
    /// Number of entries that the member lacks. Only the leader knows it.
    pub lag: Option<u64>,
    /// Regions that the member has reported. `None` if it has not answered yet.
    pub regions: Option<Regions>,
    /// Round trip from this node. `None` for this node, and before the first answer.
    pub round_trip: Option<Duration>,
}

/// Status of this node, for operators and metrics. Indexes refer to entries of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// Id of this node.
    pub node_id: u64,
    /// Current role of this node.
    pub role: Role,
    /// Current term. Grows with every election.
    pub term: u64,
    /// The leader, as known to this node.
    pub leader: Option<Member>,
    /// The last entry in the log of this node.
    pub last_log: Option<u64>,
    /// The last entry that is known to be stored on a majority.
    pub committed: Option<u64>,
    /// The last entry that is applied to the state.
    pub applied: u64,
    /// The entry at which the newest snapshot was made.
    pub snapshot: Option<u64>,
    /// The last entry that was removed from the front of the log.
    pub purged: Option<u64>,
    /// All members of the city.
    pub members: Vec<MemberStatus>,
    /// Time since a majority last answered this leader, in milliseconds. `None` on other nodes.
    pub millis_since_quorum_ack: Option<u64>,
    /// Time since this node last heard from its leader, in milliseconds. Before the first message,
    /// it counts from the moment at which the node began to follow that leader, or from its start.
    /// `None` on the leader and if there is no leader.
    pub millis_since_leader_heard: Option<u64>,
    /// Heartbeats that this node has sent as the leader.
    pub heartbeats: HeartbeatCounts,
    /// Number of times that this node has asked the leader for its position, for reads.
    pub read_barriers: u64,
    /// Region of this node, and those in which it wants the leader.
    pub regions: Regions,
    /// The farthest voter, if this node votes and its timers are too short for the distance.
    pub short_timers: Option<ShortTimers>,
    /// Member that now belongs to a later restore of the city. `None` if none is known to.
    pub superseded_by: Option<u64>,
    /// Proposals on this node that have no answer yet.
    pub proposals_in_flight: usize,
    /// The disk that contains the data. `None` if its free space is unknown.
    pub disk: Option<DiskStatus>,
    /// Comparison of this node's clock with those of the others.
    pub clock: ClockStatus,
    /// Certificate of this node. `None` if it has none that the others accept.
    pub certificate: Option<CertificateStatus>,
    /// Comparison of this replica with the others.
    pub replica: ReplicaStatus,
    /// Reason for which this node takes no part in the city: what it waits for, or what an operator
    /// can do. `None` if it takes part.
    pub closed: Option<String>,
    /// Reason for which the node stopped. `None` if it runs.
    pub stopped: Option<String>,
}

/// Time without contact, in milliseconds, after which a node counts as cut off. For a leader that
/// is contact with a majority, for other nodes with the leader. The latter is also lost if only one
/// direction of a connection is cut.
const SILENCE_MS: u64 = 3_000;
/// Most entries of its log that a node which is in touch with the city has not applied yet.
const UNAPPLIED: u64 = 2_000;

impl MemberStatus {
    /// Returns the member's region. `None` if it has none, or has not answered yet.
    pub fn region(&self) -> Option<String> {
        self.regions.as_ref()?.own.clone()
    }
}

impl Status {
    /// Returns the member with this id.
    pub fn member(&self, id: u64) -> Option<&MemberStatus> {
        self.members.iter().find(|it| it.member.id == id)
    }

    /// Returns whether this node is a member without a vote.
    pub fn is_standby(&self) -> bool {
        self.member(self.node_id).is_some_and(|own| !own.voter)
    }

    /// Returns the reason for which this node cannot process changes. `None` if it can.
    pub fn cut_off(&self) -> Option<&'static str> {
        let is_long = |silence: Option<u64>| silence.is_some_and(|ms| ms > SILENCE_MS);
        if self.leader.is_none() {
            Some("the city has no leader")
        } else if is_long(self.millis_since_quorum_ack) {
            Some("the leader has no connection to a majority of the nodes")
        } else if is_long(self.millis_since_leader_heard) {
            Some("this node has no connection to the leader")
        } else {
            None
        }
    }

    /// Returns the problems because of which this node should receive no requests, each with its
    /// solution.
    pub fn problems(&self) -> Vec<String> {
        let cut_off = self.cut_off().map(str::to_owned);
        let stopped = self.stopped.as_ref().map(|why| format!("the node has stopped: {why}"));
        let disk = self.disk.and_then(|disk| disk.problem());
        // A new node has a leader long before it has received the entry that added it.
        let is_outside =
            cut_off.is_none() && self.role == Role::Learner && self.member(self.node_id).is_none();
        let outside = is_outside.then(|| "this node is not a member of the city".to_owned());
        [self.closed.clone(), cut_off, outside, stopped, disk, self.clock.problem()]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns problems that an operator should solve before the node can no longer receive
    /// requests.
    pub fn warnings(&self) -> Vec<String> {
        let certificate = self.certificate.and_then(|certificate| certificate.problem());
        let disk = self.disk.and_then(|disk| disk.warning());
        let of_machine = [certificate, disk, self.clock.doubt()].into_iter().flatten();
        let superseded = self.superseded_by.map(|id| {
            format!(
                "node {id} has taken this city over, and orders at this node do not reach it: stop \
                 this node, and add it again with an empty data folder and a new id"
            )
        });
        let timers = self.short_timers.map(|short| short.to_string());
        let of_regions = [superseded, timers, self.other_list()].into_iter().flatten();
        of_machine.chain(of_regions).chain(self.replica.warnings()).collect()
    }

    /// Describes a voter that wants the leader in other regions than this voter does.
    fn other_list(&self) -> Option<String> {
        let differs = |theirs: &Regions| theirs.leaders != self.regions.leaders;
        let mut voters = self.members.iter().filter(|it| it.voter && !self.is_standby());
        let id = voters.find(|it| it.regions.as_ref().is_some_and(differs))?.member.id;
        Some(format!(
            "raft.leader_regions differs from that of node {id}: use one list on all nodes"
        ))
    }
}

/// Times at which each leader was last heard. They start with the node, so that one that restarts
/// and reaches no other node also counts as cut off.
#[derive(Debug)]
pub(crate) struct LeaderContacts {
    began: Instant,
    from: Mutex<BTreeMap<u64, Instant>>,
}

impl Default for LeaderContacts {
    fn default() -> Self {
        Self { began: Instant::now(), from: Mutex::default() }
    }
}

impl LeaderContacts {
    /// Stores the current time as the last contact with the leader `id`. Called for each of its
    /// messages, and when this node begins to follow it.
    pub(crate) fn note(&self, id: u64) {
        self.from.lock().insert(id, Instant::now());
    }

    /// Returns the time since this leader was last heard, or since any leader was if `of` is
    /// `None`.
    fn silence(&self, of: Option<u64>) -> Duration {
        let from = self.from.lock();
        let last = match of {
            Some(id) => from.get(&id).copied(),
            None => from.values().max().copied(),
        };
        last.unwrap_or(self.began).elapsed()
    }
}

impl CityHandle {
    /// Returns whether this node has heard from its leader within `age`, or as the leader from a
    /// majority, and keeps up with its log. Asks nobody, and does not prove that reads are current.
    pub fn is_in_touch(&self, age: Duration) -> bool {
        let silence = self.node.silence();
        let metrics = self.node.raft.metrics();
        let m = metrics.borrow_watched();
        let acked = m.last_quorum_acked.map(|at| openraft::Instant::elapsed(&at.into_inner()));
        m.current_leader.is_some()
            && acked.unwrap_or(silence) <= age
            && m.last_log_index <= Some(self.applied() + UNAPPLIED)
    }
}

impl Node {
    fn regions_of(&self, id: u64) -> Option<Regions> {
        match id == self.settings.node_id {
            true => Some(self.settings.regions.clone()),
            false => self.condition.company.regions_of(id),
        }
    }

    /// Returns the time since the current leader was last heard, or since any leader was if none is
    /// known. Zero if this node is the leader.
    pub(crate) fn silence(&self) -> Duration {
        let leadership = self.leadership.borrow().clone();
        match leadership.leads {
            true => Duration::ZERO,
            false => self.condition.heard.silence(leadership.leader.map(|leader| leader.id)),
        }
    }

    pub(crate) fn status(&self) -> Status {
        let metrics = self.raft.metrics();
        let m = metrics.borrow_watched(); // do not await while this is borrowed
        let stopped = self.stopped.borrow().clone();
        let role = match (&stopped, m.state) {
            (Some(_), _) | (None, ServerState::Shutdown) => Role::Stopped,
            (None, ServerState::Leader) => Role::Leader,
            (None, ServerState::Follower) => Role::Follower,
            (None, ServerState::Candidate) => Role::Candidate,
            (None, ServerState::Learner) => Role::Learner,
        };
        let leadership = self.leadership.borrow().clone();
        let follows = leadership.leader.is_some() && !leadership.leads;
        let membership = m.membership_config.membership();
        let is_alone = membership.voter_ids().all(|voter| voter == self.settings.node_id);
        let members = membership.nodes().map(|(id, node)| {
            let matched = if *id == self.settings.node_id {
                m.last_log_index
            } else {
                m.replication.as_ref().and_then(|r| r.get(id)?.map(|log| log.index()))
            };
            let leads = m.replication.is_some();
            let lag = m.last_log_index.filter(|_| leads);
            MemberStatus {
                member: Member::of(*id, node),
                voter: membership.voter_ids().any(|voter| voter == *id),
                matched,
                lag: lag.map(|last| last.saturating_sub(matched.unwrap_or(0))),
                regions: self.regions_of(*id),
                round_trip: self.peers.round_trips.of(*id),
            }
        });
        let short_timers = self.peers.round_trips.too_far_for(self.settings.timings.heartbeat());
        Status {
            node_id: self.settings.node_id,
            role,
            term: m.current_term,
            leader: leadership.leader,
            last_log: m.last_log_index,
            committed: m.local_committed.map(|id| id.index()),
            applied: self.progress.applied(),
            snapshot: m.snapshot.map(|id| id.index()),
            purged: m.purged.map(|id| id.index()),
            members: members.collect(),
            // A single voter is its own majority and receives no answers.
            millis_since_quorum_ack: m
                .last_quorum_acked
                .filter(|_| !is_alone)
                .map(|at| millis(openraft::Instant::elapsed(&at.into_inner()))),
            millis_since_leader_heard: follows.then(|| millis(self.silence())),
            heartbeats: self.peers.heartbeats.counts(),
            read_barriers: self.read_barriers.load(std::sync::atomic::Ordering::Relaxed),
            regions: self.settings.regions.clone(),
            short_timers: short_timers.filter(|_| role != Role::Learner),
            superseded_by: self.condition.company.find_by_city(|it| self.folder.is_older_than(it)),
            proposals_in_flight: self.gate.count(),
            disk: self.condition.disk(),
            clock: self.clock.status(),
            certificate: self.condition.certificate(self.settings.wall_clock.now_ms()),
            replica: self.progress.checksums.status(),
            closed: self.part.borrow().closed().map(str::to_owned).or_else(|| self.other_city()),
            stopped,
        }
    }
}

fn millis(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn time_without_a_leader_counts_from_its_last_message_or_the_start() {
        let heard = LeaderContacts::default();
        let silence = |of| heard.silence(of).as_secs();
        tokio::time::advance(Duration::from_secs(5)).await;
        assert_eq!((silence(Some(1)), silence(None)), (5, 5), "nobody was ever heard");
        heard.note(1);
        tokio::time::advance(Duration::from_secs(2)).await;
        heard.note(2); // an old leader that does not know the new one
        tokio::time::advance(Duration::from_secs(1)).await;
        assert_eq!((silence(Some(1)), silence(Some(2)), silence(None)), (3, 1, 1));
        assert_eq!(silence(Some(3)), 8);
    }

    /// Status of a follower that has just heard from its leader.
    fn follower() -> Status {
        Status {
            node_id: 2,
            role: Role::Follower,
            term: 3,
            leader: Some(Member {
                id: 1,
                raft_addr: "a:1".to_owned(),
                http_addr: "a:2".to_owned(),
            }),
            last_log: Some(9),
            committed: Some(9),
            applied: 9,
            snapshot: None,
            purged: None,
            members: Vec::new(),
            millis_since_quorum_ack: None,
            millis_since_leader_heard: Some(0),
            heartbeats: HeartbeatCounts::default(),
            read_barriers: 0,
            regions: Regions::default(),
            short_timers: None,
            superseded_by: None,
            proposals_in_flight: 0,
            disk: None,
            clock: ClockStatus::default(),
            certificate: None,
            replica: ReplicaStatus::default(),
            closed: None,
            stopped: None,
        }
    }

    #[test]
    fn node_is_not_ready_after_three_seconds_without_its_leader_or_a_majority() {
        let problems = |millis_since_leader_heard, millis_since_quorum_ack| {
            let status =
                Status { millis_since_leader_heard, millis_since_quorum_ack, ..follower() };
            status.problems().join("; ")
        };
        assert_eq!(problems(Some(3_000), None), "");
        assert_eq!(problems(Some(3_001), None), "this node has no connection to the leader");
        assert_eq!(problems(None, Some(3_000)), "");
        assert_eq!(
            problems(None, Some(3_001)),
            "the leader has no connection to a majority of the nodes"
        );
        assert_eq!(problems(None, None), "", "the only node of a city hears from nobody");
        assert_eq!(Status { leader: None, ..follower() }.problems(), ["the city has no leader"]);
    }

    /// The certificates of a city usually expire together. If that made the nodes unready, a city
    /// that still works would get no requests.
    #[test]
    fn expired_certificate_is_a_warning_until_the_connection_is_lost() {
        let certificate = Some(CertificateStatus { ends_at_ms: 1_000, left_ms: -1 });
        let connected = Status { certificate, ..follower() };
        assert_eq!(connected.problems(), [] as [&str; 0]);
        assert!(connected.warnings()[0].contains("expired at"), "{connected:?}");
        let cut_off = Status { millis_since_leader_heard: Some(3_001), ..connected.clone() };
        assert_eq!(cut_off.problems(), ["this node has no connection to the leader"]);
        assert_eq!(cut_off.warnings(), connected.warnings());
    }
}
