//! Syncs of a raft log in memory. A task waits for the duration of a disk's sync, by tokio's clock.
//! It groups waiting writes like the thread for RocksDB.

use super::SyncCallback;
use super::durable::{DurableLog, again};
use crate::engine::memory::MemoryDisk;
use crate::error::Error;
use domain::mutant::{Mutant, is_planted};
use parking_lot::Mutex;
use std::io;
use std::sync::{Arc, Weak};
use std::time::Duration;

/// Time for which a deliberately planted bug delays the sync of data that it has already confirmed.
const LATE_FSYNC: Duration = Duration::from_millis(300);

/// Queue of callers that wait for a sync of the log in memory, served by a tokio task.
pub(super) struct SyncTask {
    disk: MemoryDisk,
    durable: Arc<DurableLog>,
    queue: Mutex<Queue>,
}

#[derive(Default)]
struct Queue {
    waiting: Vec<SyncCallback>,
    at_work: bool,
    stopped: bool,
}

impl std::fmt::Debug for SyncTask {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} wait for a sync", self.queue.lock().waiting.len())
    }
}

impl SyncTask {
    pub(super) fn new(disk: MemoryDisk, durable: Arc<DurableLog>) -> Arc<Self> {
        Arc::new(Self { disk, durable, queue: Mutex::default() })
    }

    pub(super) fn sync(self: &Arc<Self>, done: SyncCallback) -> io::Result<()> {
        let mut queue = self.queue.lock();
        if queue.stopped {
            return Err(io::Error::other(Error::LogStopped));
        }
        queue.waiting.push(done);
        if !std::mem::replace(&mut queue.at_work, true) {
            tokio::spawn(run(Arc::downgrade(self)));
        }
        Ok(())
    }

    /// Takes the callbacks of all callers that wait for the next sync. If there are none, the sync
    /// task ends.
    fn group(&self) -> Vec<SyncCallback> {
        let mut queue = self.queue.lock();
        queue.at_work = !queue.waiting.is_empty();
        std::mem::take(&mut queue.waiting)
    }

    fn stop(&self) {
        let mut queue = self.queue.lock();
        queue.stopped = true;
        queue.waiting.clear();
    }
}

/// Runs until no caller is waiting. If the log is dropped in the meantime, this is a killed
/// process: callers are never informed, and the running sync does not complete.
async fn run(task: Weak<SyncTask>) {
    while let Some(log) = task.upgrade() {
        let mut covered = log.group();
        drop(log);
        if covered.is_empty() {
            return;
        }
        if is_planted(Mutant::AckBeforeFsync) {
            covered.drain(..).for_each(|done| done(Ok(())));
            tokio::time::sleep(LATE_FSYNC).await;
        }
        let Some(result) = sync(&task).await else { return };
        if result.is_err()
            && let Some(log) = task.upgrade()
        {
            log.stop();
        }
        for done in covered {
            done(again(&result));
        }
        if result.is_err() {
            return;
        }
    }
}

/// Syncs the log once. `None` if the log was dropped in the meantime.
async fn sync(task: &Weak<SyncTask>) -> Option<io::Result<()>> {
    let log = task.upgrade()?;
    let before = match log.durable.begin_sync() {
        Ok(before) => before,
        Err(error) => return Some(Err(error)),
    };
    let takes = log.disk.sync_time();
    drop(log);
    tokio::time::sleep(takes).await;
    Some(task.upgrade()?.durable.end_sync(&before))
}
