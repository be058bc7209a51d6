//! Thread that syncs the raft log in RocksDB. It blocks while the disk is working.

use super::SyncCallback;
use super::durable::{DurableLog, again};
use crate::error::Error;
use domain::mutant::{Mutant, is_planted};
use std::io;
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

/// Time for which a deliberately planted bug delays the sync of data that it has already confirmed.
/// It is long, because the last sync of any one node saves an entry.
const LATE_FSYNC: Duration = Duration::from_secs(3);

/// Handle of the thread, which ends when this is dropped.
#[derive(Debug)]
pub(super) struct SyncThread {
    /// Channel to the thread for callers that wait for a sync. It and `thread` are `None` only
    /// while this handle is being dropped.
    queue: Option<mpsc::Sender<SyncCallback>>,
    thread: Option<JoinHandle<()>>,
}

impl SyncThread {
    pub(super) fn start(durable: Arc<DurableLog>) -> Result<Self, Error> {
        let (queue, waiting) = mpsc::channel();
        let thread = thread::Builder::new()
            .name("raft-log-sync".into())
            .spawn(move || run(&durable, &waiting))
            .map_err(Error::io("start the raft log's sync thread"))?;
        Ok(Self { queue: Some(queue), thread: Some(thread) })
    }

    pub(super) fn sync(&self, done: SyncCallback) -> io::Result<()> {
        let queue = self.queue.as_ref().expect("open while a handle lives");
        queue.send(done).map_err(|_| io::Error::other(Error::LogStopped))
    }
}

impl Drop for SyncThread {
    fn drop(&mut self) {
        self.queue = None;
        let Some(thread) = self.thread.take() else { return };
        // A callback may own the last handle. Then this is the sync thread itself, which must not
        // wait for its own end.
        if thread.thread().id() != thread::current().id() && thread.join().is_err() {
            tracing::error!("the raft log's sync thread panicked");
        }
    }
}

fn run(durable: &DurableLog, waiting: &mpsc::Receiver<SyncCallback>) {
    while let Ok(first) = waiting.recv() {
        let mut covered = vec![first];
        covered.extend(waiting.try_iter());
        if is_planted(Mutant::AckBeforeFsync) {
            covered.drain(..).for_each(|done| done(Ok(())));
            // Writes that waited for this sync would be on the disk before they are confirmed.
            let until = Instant::now() + LATE_FSYNC;
            while let Some(left) = until.checked_duration_since(Instant::now())
                && let Ok(done) = waiting.recv_timeout(left)
            {
                done(Ok(()));
            }
        }
        let result = sync(durable);
        for done in covered {
            done(again(&result));
        }
        if result.is_err() {
            return; // later callers get an error
        }
    }
    if let Err(error) = sync(durable) {
        tracing::error!(%error, "the last write of the Raft log to disk failed");
    }
}

fn sync(durable: &DurableLog) -> io::Result<()> {
    let before = durable.begin_sync()?;
    durable.end_sync(&before)
}
