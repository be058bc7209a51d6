//! Rewrites the files of the databases without changing what they say. That gives the space of
//! moved records back, removes replaced and deleted rows, and encrypts those of earlier releases.

use crate::column::Column;
use crate::engine::rocks::RocksEngine;
use crate::error::Error;
use crate::{Reader, Scrub, Writer};
use std::collections::BTreeSet;
use std::io;
use std::sync::atomic::Ordering;

/// Bytes of rows that are encrypted at a time. Other writes wait for about a millisecond.
const ENCRYPTED_AT_ONCE: usize = 128 << 10;

/// A range of keys that is compacted at once. `None` is the start or the end of the column.
#[derive(Debug)]
pub struct CompactionStep {
    column: Column,
    keys: [Option<Vec<u8>>; 2],
}

impl Reader {
    /// Returns the size of the state's files, in bytes.
    pub fn state_bytes(&self) -> u64 {
        let state = self.live.state();
        state.engine().rocks().map_or(0, |rocks| rocks.file_bytes())
    }

    /// Returns the memory of the state's parts with their names, in bytes.
    pub fn memory(&self) -> [(&'static str, u64); 4] {
        /// Usual size of a decoded record.
        const RECORD_BYTES: u64 = 1_024;
        let state = self.live.state();
        let [blocks, buffers, files] = state.engine().rocks().map_or([0; 3], |it| it.memory());
        let records = state.hot.len() as u64 * RECORD_BYTES;
        [("blocks", blocks), ("write_buffers", buffers), ("files", files), ("records", records)]
    }

    /// Divides a compaction into steps of about one file each.
    pub fn compaction_steps(&self) -> Vec<CompactionStep> {
        let state = self.live.state();
        let of_column = |column| {
            let starts = state.engine().rocks().map(|rocks| rocks.file_starts(column));
            let inner = starts.into_iter().flatten().skip(1).map(Some);
            let bounds: Vec<_> = [None].into_iter().chain(inner).chain([None]).collect();
            let step = |keys: &[_]| CompactionStep {
                column,
                keys: [0, 1].map(|it| Clone::clone(&keys[it])),
            };
            bounds.windows(2).map(step).collect::<Vec<_>>()
        };
        Column::ALL.into_iter().flat_map(of_column).collect()
    }

    /// Rewrites the files of one step without their deleted rows. Blocks for seconds.
    pub fn compact(&self, step: &CompactionStep) {
        let [from, to] = &step.keys;
        if let Some(rocks) = self.live.state().engine().rocks() {
            self.live.compactions.fetch_add(1, Ordering::SeqCst);
            rocks.compact(step.column, from.as_deref(), to.as_deref());
            self.live.compactions.fetch_sub(1, Ordering::SeqCst);
        }
    }

    /// Ends a running [`Self::compact`], and with it all other background work. Only for a node
    /// that stops.
    pub fn end_compactions(&self) {
        if self.live.compactions.load(Ordering::SeqCst) > 0
            && let Some(rocks) = self.live.state().engine().rocks()
        {
            rocks.end_background_work();
        }
    }
}

/// The files of the state at one moment. They may contain rows that were replaced or deleted.
#[derive(Debug)]
pub struct OldFiles {
    names: BTreeSet<String>,
    sequence: u64,
}

impl Writer {
    /// Returns the name of the state, which differs after a snapshot has replaced it.
    pub fn state_name(&self) -> String {
        self.reader.live.state().name()
    }

    /// Encrypts some more of the rows that were written below level 6. It may be interrupted and
    /// begun again at any time. The plain rows stay in the files until those are compacted.
    ///
    /// # Errors
    /// The disk returned an error.
    ///
    /// # Panics
    /// If the city has not reached that level.
    pub fn encrypt_old_rows(&self, progress: &mut Scrub) -> Result<(), Error> {
        assert!(self.log.is_encrypted(), "nodes of the release before could not read the rows");
        let Some(column) = progress.column() else { return Ok(()) };
        let range = self.with_database_of(column, |database| {
            database.encrypt_old_rows(column, &progress.next, ENCRYPTED_AT_ONCE)
        })?;
        progress.rows += range.rows;
        match range.next {
            Some(next) => progress.next = next,
            None => progress.end_column(),
        }
        Ok(())
    }

    /// Flushes the state, and lists its files.
    ///
    /// # Errors
    /// The disk returned an error.
    pub fn old_files(&self) -> Result<OldFiles, Error> {
        let sequence = self.of_rocks(|rocks| Ok(rocks.sequence()))?;
        self.flush()?;
        Ok(OldFiles { names: self.of_rocks(RocksEngine::file_names)?, sequence })
    }

    /// Returns true while a view is open that is older than these files. A compaction would keep
    /// the rows that it sees. Readers get a new view with the next commit.
    ///
    /// # Errors
    /// The database could not be asked.
    pub fn has_view_before(&self, files: &OldFiles) -> Result<bool, Error> {
        self.of_rocks(|rocks| rocks.has_view_before(files.sequence))
    }

    /// Checks that compactions have replaced all these files, since they report no errors.
    ///
    /// # Errors
    /// One of the files is still in use.
    pub fn check_replaced(&self, files: &OldFiles) -> Result<(), Error> {
        check_replaced(&files.names, &self.of_rocks(RocksEngine::file_names)?)
    }

    /// Rewrites the files of the raft log without its removed and replaced entries.
    ///
    /// # Errors
    /// The disk returned an error.
    pub fn compact_log(&self) -> Result<(), Error> {
        let Some(rocks) = self.log.database().engine().rocks() else { return Ok(()) };
        rocks.flush()?; // also ends the WAL files
        let old = rocks.file_names()?;
        Column::OF_LOG.into_iter().for_each(|column| rocks.compact(column, None, None));
        check_replaced(&old, &rocks.file_names()?)
    }

    fn of_rocks<T: Default>(
        &self,
        ask: impl FnOnce(&RocksEngine) -> Result<T, Error>,
    ) -> Result<T, Error> {
        self.reader.live.state().engine().rocks().map_or_else(|| Ok(T::default()), ask)
    }
}

fn check_replaced(old: &BTreeSet<String>, now: &BTreeSet<String>) -> Result<(), Error> {
    match old.intersection(now).next() {
        Some(name) => {
            Err(Error::io("compact a database")(io::Error::other(format!("{name} is left"))))
        }
        None => Ok(()),
    }
}
