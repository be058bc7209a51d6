//! Background tasks of a node: they publish the current leader, flush the state and make snapshots.

use crate::city::Node;
use crate::membership::member::{Leadership, Member};
use crate::membership::members::CATCH_UP;
use openraft::ServerState;
use openraft::async_runtime::WatchReceiver;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, Interval, MissedTickBehavior, interval, interval_at};

/// Interval at which the conditions for a snapshot are checked.
const LOOK: Duration = Duration::from_secs(1);
/// Maximum number of log entries that a node may lag behind and still count as up to date.
const NEAR: u64 = 1_000;
/// Pause after an attempt to make a snapshot, successful or not.
const BETWEEN_SNAPSHOTS: Duration = Duration::from_secs(10);
/// Longest flush after which little enough is left for a checkpoint.
const BRIEF_FLUSH: Duration = Duration::from_millis(200);
/// Maximum number of flushes before a checkpoint. Each one adds files that must be compacted.
const FLUSHES: usize = 3;
/// Time after which no flush is repeated, since an operator may wait for the snapshot.
const REPEATS_WITHIN: Duration = Duration::from_secs(3);

/// Publishes the leader that openraft reports, and detects when openraft stops.
pub(crate) async fn follow_leadership(node: Arc<Node>) {
    let mut metrics = node.raft.server_metrics();
    let (mut followed, mut asked) = (None, None);
    loop {
        let now = {
            let m = metrics.borrow_and_update();
            let leader = m.current_leader.map(|id| {
                let known = m.membership_config.membership().get_node(&id);
                Member::of(id, &known.cloned().unwrap_or_default())
            });
            let term = m.vote.leader_id().term;
            Leadership { leader, term, leads: m.state == ServerState::Leader }
        };
        node.switch_heartbeats();
        if now.leads && !node.knows_the_time() && asked.replace(now.term) != Some(now.term) {
            // The leader stamps entries with the time, so it must first compare its clock with the
            // others.
            node.ask_a_majority().await;
            continue;
        }
        let leader = now.leader.as_ref().map(|leader| leader.id);
        if let Some(id) = leader.filter(|id| followed.replace(*id) != Some(*id)) {
            node.condition.heard.note(id);
            tracing::info!(id, term = now.term, "the city has a leader");
        }
        node.leadership.send_if_modified(|before| {
            let changed = *before != now;
            *before = now;
            changed
        });
        if metrics.changed().await.is_err() {
            break;
        }
    }
    let state = node.raft.metrics().borrow_watched().running_state.clone();
    let why = state.err().map_or_else(|| "stopped".to_owned(), |fatal| fatal.to_string());
    node.gate.close();
    node.leadership.send_replace(Leadership::default());
    node.stopped.send_replace(Some(why));
}

/// Writes the state to disk (flushes it) regularly. A restart replays the log from the last flush
/// on.
pub(crate) async fn flush_state(node: Arc<Node>) {
    let mut ticks = flush_ticks(node.settings.node_id, node.settings.timings.flush_ms);
    let mut flushed = node.progress.applied();
    loop {
        ticks.tick().await;
        let applied = node.progress.applied();
        if applied != flushed && node.flush().await {
            flushed = applied;
        }
    }
}

/// Returns the timer for a node's flushes. Three nodes with consecutive ids that start together
/// flush at different times.
fn flush_ticks(node_id: u64, every_ms: u64) -> Interval {
    let first = Instant::now() + Duration::from_millis(every_ms / 3 * (node_id % 3));
    let mut ticks = interval_at(first, Duration::from_millis(every_ms.max(1)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}

/// Makes a snapshot when enough entries were applied, so that the log can be cut.
pub(crate) async fn make_snapshots(node: Arc<Node>) {
    let policy = node.settings.snapshots;
    let mut ticks = interval(LOOK);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (mut last, mut wants) = (Instant::now(), None);
    loop {
        node.next_look(&mut ticks).await;
        let entries = node.progress.entries_since_snapshot.load(Ordering::Relaxed);
        let bytes = node.progress.bytes_since_snapshot.load(Ordering::Relaxed);
        let due = entries >= policy.entries
            || bytes >= policy.bytes
            || last.elapsed() >= Duration::from_secs(policy.seconds);
        if !due || entries == 0 || last.elapsed() < BETWEEN_SNAPSHOTS {
            wants = None;
            continue;
        }
        if node.shelf.turns.is_sending() {
            // The receiver of the running transfer needs the log after that snapshot. No other
            // transfer starts before the new snapshot is made.
            wants.get_or_insert_with(|| node.shelf.turns.want());
            continue;
        }
        if is_followed(&node) || node.keeps_log() || node.writer.is_compaction_behind() {
            wants = None;
            continue;
        }
        last = Instant::now();
        let is_flushed = flush_until_brief(|| node.flush()).await;
        if is_flushed && node.raft.trigger().snapshot().await.is_err() {
            return;
        }
    }
}

/// Prepares a checkpoint, which stops the applying of entries while it flushes the rest. Entries
/// arrive during a long flush, so it is repeated until it is brief. Returns false if one fails.
pub(crate) async fn flush_until_brief<F: Future<Output = bool>>(flush: impl Fn() -> F) -> bool {
    let first = Instant::now();
    for _ in 0..FLUSHES {
        let began = Instant::now();
        if !flush().await {
            return false;
        }
        if began.elapsed() <= BRIEF_FLUSH || first.elapsed() > REPEATS_WITHIN {
            break;
        }
    }
    true
}

/// Whether a node that received a snapshot from here is still far behind. It is reading the log
/// after the snapshot, and would need the next snapshot if the log were cut now.
fn is_followed(node: &Node) -> bool {
    let metrics = node.raft.metrics();
    let metrics = metrics.borrow_watched();
    let near = (node.settings.snapshots.kept_entries / 2).max(NEAR);
    node.shelf.turns.is_followed(near, CATCH_UP, |id| {
        let matched = metrics.replication.as_ref()?.get(&id)?.map_or(0, |log| log.index());
        Some(metrics.last_log_index.unwrap_or(0).saturating_sub(matched))
    })
}

/// Reports when this replica has applied at least as much as before its last stop.
pub(crate) async fn recover(node: Arc<Node>) {
    if node.raft.wait_for_recovery(None).await.is_ok() {
        node.recovered.send_replace(true);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    /// Runs flushes that take these milliseconds; further ones fail. Returns the result, and the
    /// number of flushes.
    async fn flushes(ms: &[u64]) -> (bool, usize) {
        let count = Cell::new(0);
        let flush = || async {
            let Some(ms) = ms.get(count.replace(count.get() + 1)) else { return false };
            tokio::time::sleep_until(Instant::now() + Duration::from_millis(*ms)).await;
            true
        };
        (flush_until_brief(flush).await, count.get())
    }

    #[tokio::test(start_paused = true)]
    async fn three_nodes_flush_a_third_of_the_interval_apart() {
        for (node_id, expected) in [(1, [3, 12]), (2, [6, 15]), (3, [0, 9])] {
            let (began, mut ticks) = (Instant::now(), flush_ticks(node_id, 9_000));
            let seconds = [ticks.tick().await, ticks.tick().await].map(|at| (at - began).as_secs());
            assert_eq!(seconds, expected, "node {node_id}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn long_flush_is_repeated_a_few_times_before_a_checkpoint() {
        assert_eq!(flushes(&[30]).await, (true, 1));
        assert_eq!(flushes(&[1_500, 150]).await, (true, 2));
        assert_eq!(flushes(&[900; 10]).await, (true, FLUSHES));
        assert_eq!(flushes(&[2_000; 10]).await, (true, 2));
        assert_eq!(flushes(&[900]).await, (false, 2));
    }
}
