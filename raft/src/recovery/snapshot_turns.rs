//! Coordination of making and sending snapshots.
//!
//! A node that receives a snapshot needs the log after it next. A newer snapshot would cut that
//! log, and the node would need the newer snapshot instead. If a transfer takes longer than the
//! interval between snapshots, the node would never be up to date. So no snapshot is made while one
//! is sent, and none is sent while one is made.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;

/// Snapshots that are being made and sent. All clones share the same state.
#[derive(Clone, Debug, Default)]
pub(crate) struct SnapshotTurns {
    now: Arc<watch::Sender<TurnCounts>>,
    /// Nodes that received a snapshot from here, with the time.
    supplied: Arc<Mutex<BTreeMap<u64, Instant>>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct TurnCounts {
    /// Snapshots that are being sent to other nodes.
    sent: usize,
    /// Whether a snapshot is being made.
    made: bool,
    /// Number of tasks that wait to make a snapshot.
    wanted: usize,
}

/// Marks a snapshot as being sent until it is dropped.
#[derive(Debug)]
pub(crate) struct SendGuard(SnapshotTurns);

/// Marks a snapshot as being made until it is dropped.
#[derive(Debug)]
pub(crate) struct BuildGuard(SnapshotTurns);

/// Prevents new transfers of snapshots until it is dropped. Running ones continue.
#[derive(Debug)]
pub(crate) struct WaitGuard(SnapshotTurns);

impl SnapshotTurns {
    /// Waits until no snapshot is being made or waiting to be made, then marks one as being sent.
    pub(crate) async fn send(&self) -> SendGuard {
        let may = |now: &TurnCounts| !now.made && now.wanted == 0;
        let mut now = self.now.subscribe();
        loop {
            // The sender lives as long as `self`, so this cannot fail.
            let _ = now.wait_for(may).await;
            let taken = self.now.send_if_modified(|now| {
                let taken = may(now);
                now.sent += usize::from(taken);
                taken
            });
            if taken {
                return SendGuard(self.clone());
            }
        }
    }

    /// Begins to make a snapshot. `None` while one is being sent or made.
    pub(crate) fn make(&self) -> Option<BuildGuard> {
        let taken = self.now.send_if_modified(|now| {
            let taken = now.sent == 0 && !now.made;
            now.made |= taken;
            taken
        });
        taken.then(|| BuildGuard(self.clone()))
    }

    /// Holds back new transfers of snapshots, so that a new snapshot can be made after the running
    /// ones. Otherwise a transfer that fails and is repeated could prevent it forever.
    pub(crate) fn want(&self) -> WaitGuard {
        self.now.send_modify(|now| now.wanted += 1);
        WaitGuard(self.clone())
    }

    /// Waits until no snapshot is being sent or made.
    pub(crate) async fn idle(&self) {
        let mut now = self.now.subscribe();
        let _ = now.wait_for(|now| now.sent == 0 && !now.made).await;
    }

    /// Whether a snapshot is being sent.
    pub(crate) fn is_sending(&self) -> bool {
        self.now.borrow().sent > 0
    }

    /// Records that a node has received a snapshot and needs the log after it from now on.
    pub(crate) fn has_supplied(&self, id: u64) {
        self.supplied.lock().insert(id, Instant::now());
    }

    /// Whether a node that received a snapshot within `lately` still lacks more than `near`
    /// entries. `lacks` returns their number, or `None` if the node is no longer a member.
    pub(crate) fn is_followed(
        &self,
        near: u64,
        lately: Duration,
        lacks: impl Fn(u64) -> Option<u64>,
    ) -> bool {
        let mut supplied = self.supplied.lock();
        supplied.retain(|id, since| {
            since.elapsed() < lately && lacks(*id).is_some_and(|lacks| lacks > near)
        });
        !supplied.is_empty()
    }
}

impl Drop for SendGuard {
    fn drop(&mut self) {
        self.0.now.send_modify(|now| now.sent -= 1);
    }
}

impl Drop for BuildGuard {
    fn drop(&mut self) {
        self.0.now.send_modify(|now| now.made = false);
    }
}

impl Drop for WaitGuard {
    fn drop(&mut self) {
        self.0.now.send_modify(|now| now.wanted -= 1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::FutureExt;

    #[tokio::test]
    async fn snapshots_are_never_made_and_sent_at_the_same_time() {
        let turns = SnapshotTurns::default();
        let (first, second) = (turns.send().await, turns.send().await);
        assert!(turns.make().is_none() && turns.is_sending());
        drop(first);
        assert!(turns.make().is_none(), "the second is still on its way");
        drop(second);
        let makes = turns.make().expect("nothing is on its way");
        assert!(turns.make().is_none(), "one at a time");
        assert!(turns.send().now_or_never().is_none());
        drop(makes);
        assert!(turns.send().now_or_never().is_some());
    }

    #[tokio::test]
    async fn repeated_transfers_do_not_prevent_a_new_snapshot() {
        let turns = SnapshotTurns::default();
        let stuck = turns.send().await;
        let wants = turns.want();
        let again = tokio::spawn({
            let turns = turns.clone();
            async move { turns.send().await }
        });
        assert!(turns.idle().now_or_never().is_none());
        drop(stuck);
        turns.idle().await;
        let makes = turns.make().expect("the next attempt waits");
        drop(wants);
        assert!(!again.is_finished(), "one is being made");
        drop(makes);
        drop(again.await.expect("it is sent now"));
        assert!(!turns.is_sending());
    }

    #[tokio::test(start_paused = true)]
    async fn receiver_of_a_snapshot_is_tracked_until_it_is_almost_up_to_date() {
        let turns = SnapshotTurns::default();
        let lately = Duration::from_secs(60);
        let followed = |lacks: Option<u64>| turns.is_followed(100, lately, |_| lacks);
        assert!(!followed(Some(5_000)), "nobody got one");
        turns.has_supplied(4);
        assert!(followed(Some(5_000)));
        assert!(!followed(Some(100)));
        assert!(!followed(Some(5_000)), "from then on it is a member as any other");
        turns.has_supplied(4);
        assert!(!followed(None), "it was removed");
        turns.has_supplied(4);
        tokio::time::advance(lately).await;
        assert!(!followed(Some(5_000)), "it does not get on");
    }

    #[tokio::test]
    async fn task_that_stops_waiting_for_its_turn_blocks_neither_sending_nor_making_snapshots() {
        let turns = SnapshotTurns::default();
        let (first, second) = (turns.want(), turns.want());
        assert!(turns.send().now_or_never().is_none());
        assert!(!turns.is_sending(), "a transfer that stopped waiting does not count");
        drop(first);
        assert!(turns.send().now_or_never().is_none(), "another task still wants to make one");
        drop(second);
        let sending = turns.send().now_or_never().expect("nobody waits");
        assert!(turns.make().is_none());
        drop(sending);
        assert!(turns.make().is_some(), "the refused attempt has left nothing behind");
    }

    #[tokio::test(start_paused = true)]
    async fn new_snapshot_waits_for_the_slowest_of_several_receivers() {
        let turns = SnapshotTurns::default();
        let followed = |of_4, of_5| {
            let lacks = |id| Some(if id == 4 { of_4 } else { of_5 });
            turns.is_followed(100, Duration::from_secs(60), lacks)
        };
        turns.has_supplied(4);
        turns.has_supplied(5);
        assert!(followed(5_000, 5_000));
        assert!(followed(0, 101));
        assert!(!followed(0, 100));
    }
}
