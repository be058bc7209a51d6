//! Starts an election early when the leader's process has ended.
//!
//! A follower usually waits for the leader's lease and an election timeout, since a silent leader
//! may only be slow. But a leader whose port refuses connections is gone. Each follower that sees
//! this gives up the lease, and they ask for votes in turn.
//!
//! A firewall can refuse connections too. That does not replace a leader which a majority still
//! reaches, because those nodes reject the pre-vote. No read or write relies on the lease.

use crate::city::Node;
use crate::membership::member::Member;
use crate::peers::transport::was_refused;
use crate::types::{TypeConfig, Vote};
use crate::wire::proto;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::Fatal;
use openraft::raft::TransferLeaderRequest;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until, timeout, timeout_at};

/// First pause between two attempts to reach the leader. A process that ends closes its sockets one
/// after the other, so its port may stay open for a moment.
const FIRST_PAUSE: Duration = Duration::from_millis(2);
/// Number of missing heartbeats after which the leader's port is checked.
const MISSED_HEARTBEATS: u32 = 2;
/// Maximum number of checks while the leader stays silent.
const CHECKS: u32 = 3;
/// Number of turns to ask for votes within one heartbeat interval.
const TURNS_PER_HEARTBEAT: u32 = 3;

/// Signs that the leader may be gone, and the lease that this node has given up.
#[derive(Debug, Default)]
pub(crate) struct LeaderLoss {
    stream_broke: Arc<Notify>,
    /// The leader whose lease this node has given up, with its term, and the time of that.
    given_up: Mutex<Option<(Vote, Instant)>>,
}

/// A stream of appends, which counts as broken if it is dropped before its end.
#[derive(Debug)]
pub(crate) struct OpenStream(Option<Arc<Notify>>);

impl OpenStream {
    /// Records that all answers were sent.
    pub(crate) fn end(mut self) {
        self.0 = None;
    }
}

impl Drop for OpenStream {
    fn drop(&mut self) {
        if let Some(stream_broke) = &self.0 {
            stream_broke.notify_one();
        }
    }
}

impl LeaderLoss {
    /// Returns a guard for the answers to a stream of appends. A broken connection drops them.
    /// openraft then stops reading the requests, possibly before it reaches their error.
    pub(crate) fn watch_stream(&self) -> OpenStream {
        OpenStream(Some(self.stream_broke.clone()))
    }

    /// Reports that a connection broke on which a leader sent entries.
    pub(crate) fn note_broken_stream(&self) {
        self.stream_broke.notify_one();
    }

    /// Returns true if the lease of this leader was given up, but the leader has been heard since
    /// then. `silence` is the time since its last message.
    fn was_mistaken(&self, vote: Vote, silence: Duration) -> bool {
        self.given_up.lock().is_some_and(|(of, at)| of == vote && silence < at.elapsed())
    }
}

/// Checks the leader's port after a broken stream of appends, and after missing heartbeats.
pub(crate) async fn watch(node: Arc<Node>) {
    let (heartbeat, mut checks) = (node.settings.timings.heartbeat(), 0_u32);
    loop {
        node.rest_while_alone().await;
        let broke = timeout(heartbeat, node.condition.leader_loss.stream_broke.notified()).await;
        let is_silent = node.silence() >= heartbeat * MISSED_HEARTBEATS;
        checks = if is_silent { checks.saturating_add(1) } else { 0 };
        if broke.is_err() && !(1..=CHECKS).contains(&checks) {
            continue;
        }
        let vote = node.vote();
        let leader = node.leader().filter(|leader| leader.id != node.settings.node_id);
        let Some(leader) = leader.filter(|leader| leader.id == vote.leader_id().node_id) else {
            continue;
        };
        if node.refuses_connections(&leader).await && node.vote() == vote {
            tracing::info!(id = leader.id, "the leader refuses connections: asking for votes");
            if node.replace_leader(leader.id, vote).await.is_err() {
                return;
            }
        }
    }
}

impl Node {
    /// Returns true if this node must reject votes although it has given up the lease, because the
    /// leader is heard again. openraft does not renew such a lease before the next term.
    pub(crate) fn hears_leader_again(&self) -> bool {
        let silence = self.silence();
        silence < self.settings.timings.lease()
            && self.condition.leader_loss.was_mistaken(self.vote(), silence)
    }

    /// Returns the leader or candidate that this node follows, with its term.
    pub(crate) fn vote(&self) -> Vote {
        self.raft.server_metrics().borrow_watched().vote
    }

    /// Returns true if no process listens at a member's address. False if the member answers, or if
    /// nothing is known after a heartbeat interval.
    async fn refuses_connections(&self, member: &Member) -> bool {
        let Some(mut links) = self.peers.links(member.id, &member.raft_addr) else { return false };
        let route = Some(self.peers.route(member.id));
        let request = proto::HelloRequest { route, founders: Vec::new() };
        let (until, mut pause) = (Instant::now() + self.settings.timings.heartbeat(), FIRST_PAUSE);
        while Instant::now() < until {
            match timeout_at(until, links.urgent.hello(request.clone())).await {
                Ok(Err(status)) if was_refused(&status) => return true,
                Ok(Err(_)) => sleep(pause).await,
                Ok(Ok(_)) | Err(_) => break,
            }
            pause *= 2;
        }
        false
    }

    /// Gives up the lease of a lost leader, and asks for votes in this node's turns until an
    /// election has begun. openraft's own timeout takes over after `election_min_ms`.
    async fn replace_leader(&self, lost: u64, vote: Vote) -> Result<(), Fatal<TypeConfig>> {
        *self.condition.leader_loss.given_up.lock() = Some((vote, Instant::now()));
        // A transfer to another node only ends the lease here. openraft has no other call for that.
        let transfer = TransferLeaderRequest::new(vote, lost, None);
        let _always_accepted = self.raft.handle_transfer_leader(transfer).await?;
        let voters: Vec<u64> = self.membership().voter_ids().filter(|id| *id != lost).collect();
        let timings = self.settings.timings;
        let (began, turn) = (Instant::now(), timings.heartbeat() / TURNS_PER_HEARTBEAT);
        let starts = (0_u32..).map(move |number| FIRST_PAUSE + turn * number);
        let end = Duration::from_millis(timings.election_min_ms);
        for (start, voter) in starts.zip(voters.into_iter().cycle()) {
            sleep_until(began + start).await;
            if start >= end || self.vote() != vote || self.hears_leader_again() {
                break;
            }
            if voter == self.settings.node_id && !self.declines() {
                self.raft.trigger().elect(true).await?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::FutureExt;

    #[tokio::test(start_paused = true)]
    async fn giving_up_a_lease_was_a_mistake_only_if_the_same_leader_is_heard_afterwards() {
        let (loss, leader, second) =
            (LeaderLoss::default(), Vote::new(3, 1), Duration::from_secs(1));
        assert!(!loss.was_mistaken(leader, Duration::ZERO), "the lease is still in use");
        *loss.given_up.lock() = Some((leader, Instant::now()));
        tokio::time::advance(2 * second).await;
        assert!(loss.was_mistaken(leader, second));
        assert!(!loss.was_mistaken(leader, 3 * second), "the last message came before");
        assert!(!loss.was_mistaken(Vote::new(4, 2), second), "another leader has a new lease");
    }

    #[test]
    fn stream_counts_as_broken_only_if_it_is_dropped_before_its_end() {
        let loss = LeaderLoss::default();
        loss.watch_stream().end();
        assert!(loss.stream_broke.notified().now_or_never().is_none());
        drop(loss.watch_stream());
        assert!(loss.stream_broke.notified().now_or_never().is_some());
    }
}
