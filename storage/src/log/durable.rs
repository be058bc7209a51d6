//! Makes written data of the raft log durable: syncs it, then records the log's confirmed end in
//! the file `raft-log.mark`. Waiting callers may be informed only after both steps.

use super::told;
use crate::engine::Database;
use crate::mark::{LogExtent, MarkFile};
use parking_lot::Mutex;
use std::io;

/// Database of the raft log, with the positions up to which it is written and confirmed as durable.
#[derive(Debug)]
pub(super) struct DurableLog {
    pub(super) database: Database,
    pub(super) written: Mutex<WrittenExtent>,
    pub(super) mark: MarkFile,
}

/// End of the log and number of votes that were passed to the storage engine, durable or not.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct WrittenExtent {
    pub(super) reach: LogExtent,
    /// Log end and number of votes that are recorded on disk as confirmed. Needed to lower that end
    /// without changing the number of votes.
    pub(super) promised: LogExtent,
    /// Number of truncations, so that a sync notices one that happened in the meantime.
    pub(super) truncations: u64,
}

impl DurableLog {
    /// Passes all buffered data of the log to the kernel in one write. Returns the end of the log
    /// and the number of votes that it covers.
    pub(super) fn begin_sync(&self) -> io::Result<WrittenExtent> {
        let before = *self.written.lock();
        self.database.engine().begin_sync().map_err(told)?;
        Ok(before)
    }

    /// Syncs the log once, then writes its confirmed end to the mark file. After an error it must
    /// never be called again, since the kernel may have dropped the dirty pages.
    pub(super) fn end_sync(&self, before: &WrittenExtent) -> io::Result<()> {
        self.database.engine().end_sync().map_err(told)?;
        let mut now = self.written.lock();
        if now.truncations == before.truncations {
            self.mark.raise(before.reach)?;
            now.promised = before.reach;
        }
        Ok(())
    }

    /// Writes a lower end of the log to the mark file, so that the following truncation does not
    /// count as data loss. Durable on return. This is rare: it happens only after a change of
    /// leader.
    pub(super) fn lower_mark(&self, end: u64) -> io::Result<()> {
        let mut written = self.written.lock();
        written.reach.end = end;
        written.truncations += 1;
        if written.promised.end <= end {
            return Ok(());
        }
        written.promised.end = end;
        // The lock prevents a sync from raising the mark in the meantime.
        self.mark.lower(written.promised)
    }
}

/// Copies the result of a sync for each waiting caller, since `io::Error` cannot be cloned.
pub(super) fn again(result: &io::Result<()>) -> io::Result<()> {
    result.as_ref().copied().map_err(|e| io::Error::new(e.kind(), e.to_string()))
}
