//! Measures the round trips to the other members, and checks that the timers fit them.
//!
//! A busy machine delays some answers, and distance delays all. So the fastest of the last answers
//! counts.

use crate::city::{CityHandle, Node};
use crate::membership::member::Member;
use crate::wire::proto::HelloRequest;
use futures_util::future::join_all;
use parking_lot::Mutex;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};

/// Interval between two measurements, and the timeout of each.
const EVERY: Duration = Duration::from_secs(1);
/// Number of measurements that are kept for each member.
const KEPT: usize = 8;
/// Number of measurements before timers are judged. The first one includes connecting.
const ENOUGH: usize = 4;
/// Shortest round trip that counts as distance between regions.
const FAR: Duration = Duration::from_millis(10);
/// Longest round trip in percent of the heartbeat interval: half of it, and a margin for the work
/// of the two nodes.
const FITS_PERCENT: u32 = 55;
/// Heartbeat interval and election timeouts for voters in several regions, in milliseconds.
const REGIONAL_MS: [u64; 3] = [300, 1_000, 1_500];

/// Last round trips to each other member.
#[derive(Debug, Default)]
pub(crate) struct RoundTrips(Mutex<BTreeMap<u64, Measurements>>);

#[derive(Debug, Default)]
struct Measurements {
    votes: bool,
    last: VecDeque<Duration>,
}

impl Measurements {
    fn fastest(&self) -> Option<Duration> {
        self.last.iter().min().copied()
    }
}

/// A voter that is too far away for this node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShortTimers {
    /// Id of the farthest voter.
    pub node_id: u64,
    /// Round trip to that voter.
    pub round_trip: Duration,
    /// Heartbeat interval of this node.
    pub heartbeat: Duration,
}

impl fmt::Display for ShortTimers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let regional = longest_for(Duration::from_millis(REGIONAL_MS[0]));
        let factor = self.round_trip.as_micros().div_ceil(regional.as_micros());
        let [heartbeat, min, max] = REGIONAL_MS.map(|ms| u128::from(ms) * factor);
        write!(
            f,
            "a round trip to node {} takes {} ms, more than half of raft.heartbeat_ms ({}), so \
             elections and orders can fail: set heartbeat_ms = {heartbeat}, election_min_ms = \
             {min} and election_max_ms = {max} in [raft] on all nodes",
            self.node_id,
            self.round_trip.as_millis(),
            self.heartbeat.as_millis(),
        )
    }
}

fn longest_for(heartbeat: Duration) -> Duration {
    heartbeat * FITS_PERCENT / 100
}

fn if_far(round_trip: Option<Duration>) -> Duration {
    round_trip.filter(|it| *it >= FAR).unwrap_or_default()
}

impl RoundTrips {
    /// Records a measurement. `took` is `None` if the member did not answer.
    fn note(&self, id: u64, votes: bool, took: Option<Duration>) {
        let mut all = self.0.lock();
        let member = all.entry(id).or_default();
        member.votes = votes;
        member.last.extend(took);
        if member.last.len() > KEPT {
            member.last.pop_front();
        }
    }

    /// Returns the round trip to a member. `None` if it has never answered.
    pub(crate) fn of(&self, id: u64) -> Option<Duration> {
        self.0.lock().get(&id)?.fastest()
    }

    /// Returns the round trip to a far member, and zero for a near one.
    pub(crate) fn distance(&self, id: u64) -> Duration {
        if_far(self.of(id))
    }

    /// Returns the round trip to the farthest voter. Zero if all are near.
    pub(crate) fn farthest(&self) -> Duration {
        if_far(self.0.lock().values().filter(|it| it.votes).filter_map(Measurements::fastest).max())
    }

    /// Returns whether every majority with this voter includes one that is this far away.
    pub(crate) fn majority_takes(&self, at_least: Duration) -> bool {
        let all = self.0.lock();
        let others = || all.values().filter(|it| it.votes);
        let near = others().filter(|it| it.fastest() < Some(at_least)).count();
        near * 2 < others().count()
    }

    /// Returns the farthest voter if the timers are too short for it. Nobody waits for a standby.
    pub(crate) fn too_far_for(&self, heartbeat: Duration) -> Option<ShortTimers> {
        let all = self.0.lock();
        let voters = all.iter().filter(|(_, it)| it.votes && it.last.len() >= ENOUGH);
        let (round_trip, node_id) =
            voters.filter_map(|(id, it)| Some((it.fastest()?, *id))).max()?;
        let found = ShortTimers { node_id, round_trip, heartbeat };
        (round_trip > longest_for(heartbeat)).then_some(found)
    }
}

impl CityHandle {
    /// Returns the time that distance can add to a read barrier. Zero within one region.
    pub fn barrier_delay(&self) -> Duration {
        self.node.barrier_delay()
    }
}

impl Node {
    /// Lets a leader fill a member again if it returns with an empty or older disk. That is safe
    /// only for a standby, on which no commit relies. openraft forgets the permission after its use
    /// and with the leader, so it is renewed with each measurement.
    pub(crate) async fn allow_refill(&self, id: u64, allow: bool) {
        let leads = self.leadership.borrow().leads;
        if leads {
            let _fails_if_deposed = self.raft.trigger().allow_next_revert(&id, allow).await;
        }
    }

    /// A follower's barrier takes two round trips, and may wait for an earlier one.
    pub(crate) fn barrier_delay(&self) -> Duration {
        self.peers.round_trips.farthest() * 4
    }
}

/// Measures the round trips until the node stops.
pub(crate) async fn watch(node: Arc<Node>) {
    let mut ticks = interval(EVERY);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (node, mut is_logged) = (&*node, false);
    loop {
        ticks.tick().await;
        let stored = node.membership();
        node.peers.round_trips.0.lock().retain(|id, _| stored.membership().get_node(id).is_some());
        let mut measurements = Vec::new();
        for (id, addresses) in stored.membership().nodes() {
            if *id != node.settings.node_id {
                let votes = stored.voter_ids().any(|voter| voter == *id);
                measurements.push(measure(node, Member::of(*id, addresses), votes));
            }
        }
        join_all(measurements).await;
        let short = node.status().short_timers;
        if let Some(short) = short.filter(|_| !is_logged) {
            tracing::warn!("{short}");
        }
        is_logged = short.is_some();
        node.rest_while_alone().await;
    }
}

async fn measure(node: &Node, member: Member, votes: bool) {
    let voted = node.peers.round_trips.0.lock().get(&member.id).is_some_and(|it| it.votes);
    // openraft logs a warning if another node than the leader asks.
    if !(votes && voted) && node.leadership.borrow().leads {
        node.allow_refill(member.id, !votes).await;
    }
    let began = Instant::now();
    let answer = node.ask_member(&member, EVERY).await;
    node.peers.round_trips.note(member.id, votes, answer.as_ref().map(|_| began.elapsed()));
    if answer.is_some() && votes && !node.peers.round_trips.distance(member.id).is_zero() {
        open_bulk_link(node, &member).await;
    }
}

/// Opens the connection for proposals and appends in advance. The first order at a follower, and
/// the first append of a new leader, would otherwise wait for its handshakes.
async fn open_bulk_link(node: &Node, member: &Member) {
    let Some(mut links) = node.peers.links(member.id, &member.raft_addr) else { return };
    let route = Some(node.peers.route(member.id));
    let hello = links.bulk.hello(HelloRequest { route, founders: Vec::new() });
    let _tried_again_next_time = timeout(EVERY, hello).await;
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measured(members: &[(bool, &[u64])]) -> RoundTrips {
        let trips = RoundTrips::default();
        for (id, (votes, all)) in (2..).zip(members) {
            all.iter().for_each(|ms| trips.note(id, *votes, Some(Duration::from_millis(*ms))));
        }
        trips
    }

    fn warning(votes: bool, all: &[u64], heartbeat_ms: u64) -> Option<String> {
        let short = measured(&[(votes, all)]).too_far_for(Duration::from_millis(heartbeat_ms));
        short.map(|short| short.to_string())
    }

    #[test]
    fn timers_are_too_short_only_if_every_recent_answer_of_a_voter_was_slow() {
        assert_eq!(warning(true, &[300, 90, 1, 200, 80, 400], 75), None, "a busy machine");
        assert_eq!(warning(true, &[300, 90], 75), None, "just started");
        assert_eq!(warning(false, &[150; KEPT], 75), None, "a standby");
        assert_eq!(warning(true, &[153; KEPT], 300), None);
        let moved = warning(true, &[&[1][..], &[70; KEPT]].concat(), 75).unwrap();
        assert!(moved.contains("70 ms") && moved.contains("heartbeat_ms = 300"), "{moved}");
        assert!(warning(true, &[250; KEPT], 300).unwrap().contains("election_max_ms = 3000"));
    }

    #[test]
    fn majority_is_far_only_if_the_near_voters_are_too_few() {
        let (near, far) = ((true, &[1][..]), (true, &[70][..]));
        assert!(!measured(&[]).majority_takes(FAR));
        assert!(!measured(&[near, far, (false, &[70])]).majority_takes(FAR));
        assert!(measured(&[far, far]).majority_takes(FAR));
        assert!(measured(&[near, far, far, far]).majority_takes(FAR));
        assert_eq!(measured(&[near, (false, &[70])]).farthest(), Duration::ZERO);
    }
}
