//! Progress of this replica in applying the log, and the tasks that wait for it.

use crate::recovery::compare::Checksums;
use crate::view_requests::ViewRequests;
use parking_lot::Mutex;
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::atomic::AtomicU64;
use tokio::sync::{oneshot, watch};

/// Length of the list of tasks that wait for a log index, above which those that stopped waiting
/// are removed from it.
const WAITERS_BEFORE_SWEEP: usize = 1024;

/// The applied index, the tasks that wait for an index, and the amount of data since the last
/// snapshot.
#[derive(Debug)]
pub(crate) struct Progress {
    applied: watch::Sender<u64>,
    waiters: Mutex<Waiters>,
    /// Entries and bytes applied since the last snapshot.
    pub(crate) entries_since_snapshot: AtomicU64,
    pub(crate) bytes_since_snapshot: AtomicU64,
    /// First entry that the backup lacks. `u64::MAX` if there is no backup.
    pub(crate) wanted_log: AtomicU64,
    /// Requests for a view of the state after a certain entry.
    pub(crate) awaited: ViewRequests,
    /// Checksums of the applied entries and of the state.
    pub(crate) checksums: Checksums,
}

/// Waiting tasks, ordered by index. A change wakes only those whose index is reached.
#[derive(Debug, Default)]
struct Waiters {
    heap: BinaryHeap<Waiter>,
    sweep_at: usize,
}

#[derive(Debug)]
struct Waiter {
    index: Reverse<u64>,
    done: oneshot::Sender<u64>,
}

impl Progress {
    pub(crate) fn new(applied: u64) -> Self {
        Self {
            applied: watch::Sender::new(applied),
            waiters: Mutex::default(),
            entries_since_snapshot: AtomicU64::new(0),
            bytes_since_snapshot: AtomicU64::new(0),
            wanted_log: AtomicU64::new(u64::MAX),
            awaited: ViewRequests::default(),
            checksums: Checksums::default(),
        }
    }

    pub(crate) fn applied(&self) -> u64 {
        *self.applied.borrow()
    }

    pub(crate) fn watch(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    /// Records that the state contains everything up to `index` and that readers can see it.
    pub(crate) fn advance(&self, index: u64) {
        let mut waiters = self.waiters.lock();
        self.applied.send_replace(index);
        while waiters.heap.peek().is_some_and(|w| w.index.0 <= index) {
            let waiter = waiters.heap.pop().expect("just seen");
            let _ = waiter.done.send(index); // the receiver may have given up
        }
    }

    /// Resolves with the applied index as soon as that is at least `index`.
    pub(crate) fn reaches(&self, index: u64) -> oneshot::Receiver<u64> {
        let (done, receiver) = oneshot::channel();
        let mut waiters = self.waiters.lock(); // locked first, to miss no progress
        let applied = self.applied();
        if applied >= index {
            let _ = done.send(applied);
        } else {
            waiters.push(Waiter { index: Reverse(index), done });
        }
        receiver
    }
}

impl Waiters {
    fn push(&mut self, waiter: Waiter) {
        self.heap.push(waiter);
        if self.heap.len() > self.sweep_at.max(WAITERS_BEFORE_SWEEP) {
            self.heap.retain(|w| !w.done.is_closed());
            self.sweep_at = self.heap.len() * 2;
        }
    }
}

impl PartialEq for Waiter {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
    }
}

impl Eq for Waiter {}

impl PartialOrd for Waiter {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Waiter {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.index.cmp(&other.index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn applying_entries_wakes_only_tasks_whose_awaited_log_index_is_reached() {
        let progress = Progress::new(5);
        assert_eq!(progress.reaches(5).await, Ok(5));
        let (seven, mut nine) = (progress.reaches(7), progress.reaches(9));
        progress.advance(6);
        progress.advance(8);
        assert_eq!(seven.await, Ok(8));
        assert!(nine.try_recv().is_err());
        progress.advance(9);
        assert_eq!(nine.await, Ok(9));
        assert_eq!(progress.applied(), 9);
    }

    #[test]
    fn tasks_that_stopped_waiting_for_a_log_index_do_not_accumulate() {
        let progress = Progress::new(0);
        for _ in 0..10 * WAITERS_BEFORE_SWEEP {
            drop(progress.reaches(1));
        }
        assert!(progress.waiters.lock().heap.len() <= WAITERS_BEFORE_SWEEP);
    }
}
