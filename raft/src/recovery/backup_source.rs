//! Data that a backup takes from a running node: log entries as stored on its disk, and the files
//! of a snapshot.

use crate::city::{CityHandle, Node};
use crate::error::ReadError;
use crate::types::{Command, Entry};
use crate::{wire, world};
use openraft::EntryPayload;
use openraft::entry::RaftEntry;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use std::{fs, io};

/// Maximum size in bytes of the log entries that are kept because the backup has not fetched them
/// yet.
const KEPT_BYTES: u64 = 2 << 30;

/// Consecutive log entries that a majority has stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedEntries {
    /// Index of the first entry.
    pub first: u64,
    /// Time of the first and last command, in milliseconds since 1970. `None` if no entry is a
    /// command.
    pub times_ms: Option<(i64, i64)>,
    /// The entries as stored by `storage::LogDb`.
    pub entries: Vec<Vec<u8>>,
}

/// Result of comparing entries from a backup with this node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogMatch {
    /// The entries that this node still has are equal.
    Same,
    /// They belong to another history.
    Differs,
    /// This node has removed all of them from its log.
    Unknown,
}

impl CityHandle {
    /// Returns the number that identifies the city's last restore from a backup (its incarnation).
    /// 0 if the city was never restored.
    pub fn incarnation(&self) -> u64 {
        self.node.folder.incarnation()
    }

    /// Returns applied log entries from the index `from` on, until their size reaches `max_bytes`.
    /// They begin later if that entry was already removed from the log. `None` if there are no such
    /// entries.
    ///
    /// # Errors
    /// The disk cannot be read.
    pub async fn logged(
        &self,
        from: u64,
        max_bytes: usize,
    ) -> io::Result<Option<CommittedEntries>> {
        let (log, end) = (self.node.writer.log(), self.applied() + 1);
        if from >= end {
            return Ok(None);
        }
        world::blocking(move || logged(log.read(from, end, max_bytes)?)).await?
    }

    /// Compares entries from a backup, which begin at the index `first`, with those that this node
    /// has applied. Term and index are not enough: a copy of this node uses the same ones.
    ///
    /// # Errors
    /// The disk cannot be read, or the bytes are not entries.
    pub async fn compare_log(&self, first: u64, entries: Vec<Vec<u8>>) -> io::Result<LogMatch> {
        let (log, end) = (self.node.writer.log(), first + entries.len() as u64);
        if end > self.applied() + 1 {
            return Ok(LogMatch::Differs);
        }
        world::blocking(move || {
            let mut found = LogMatch::Unknown;
            // They are the last ones, since the log may be cut at its start.
            let own = log.read(first, end, usize::MAX)?;
            for (own, other) in own.into_iter().rev().zip(entries.into_iter().rev()) {
                if own != other && wire::decode_entry(own)? != wire::decode_entry(other)? {
                    return Ok(LogMatch::Differs);
                }
                found = LogMatch::Same;
            }
            Ok(found)
        })
        .await?
    }

    /// Keeps the log entries from this one on, because they are not backed up yet. They are removed
    /// nevertheless when the log becomes too long, or when the disk fills up.
    pub fn keep_log_from(&self, index: u64) {
        self.node.progress.wanted_log.store(index, Ordering::Relaxed);
    }

    /// Returns true if a snapshot would now remove log entries that are not backed up yet.
    pub fn keeps_log(&self) -> bool {
        self.node.keeps_log()
    }

    /// Makes a snapshot of the applied state, and links its files into the new folder `to`. They
    /// exist as long as that folder. Returns their names.
    ///
    /// # Errors
    /// As [`CityHandle::snapshot`], or the disk cannot be written.
    pub async fn link_snapshot(&self, to: &Path, deadline: Duration) -> io::Result<Vec<String>> {
        self.snapshot(deadline).await.map_err(io::Error::other)?;
        let (shelf, to) = (Arc::clone(&self.node.shelf), to.to_owned());
        let linking = move || -> io::Result<Vec<String>> {
            let none = || io::Error::other(ReadError::SnapshotUnderWay);
            let (_, snapshot) = shelf.current().ok_or_else(none)?;
            fs::create_dir(&to)?;
            let names = snapshot.manifest.files.iter().map(|file| file.name.clone());
            let names: Vec<_> = names.collect();
            names
                .iter()
                .try_for_each(|name| fs::hard_link(snapshot.path.join(name), to.join(name)))?;
            Ok(names)
        };
        world::blocking(linking).await?
    }
}

impl Node {
    /// Whether the next snapshot must wait, since it would remove log entries that the backup has
    /// not fetched yet.
    pub(crate) fn keeps_log(&self) -> bool {
        let kept = self.settings.snapshots.kept_entries;
        self.keeps_log_upto(self.progress.applied().saturating_sub(kept))
    }

    /// Returns whether the backup still needs one of the log entries up to this index.
    pub(crate) fn keeps_log_upto(&self, cut: u64) -> bool {
        let gathered = self.progress.bytes_since_snapshot.load(Ordering::Relaxed);
        // A node with a full disk accepts no orders, which would be worse than a gap in the backup.
        let is_tight = self
            .condition
            .disk()
            .is_some_and(|disk| disk.free_bytes < disk.needed_bytes.saturating_mul(2));
        cut >= self.progress.wanted_log.load(Ordering::Relaxed)
            && gathered < KEPT_BYTES
            && !is_tight
    }
}

fn logged(entries: Vec<Vec<u8>>) -> io::Result<Option<CommittedEntries>> {
    let (mut first, mut times_ms) = (None, None);
    for bytes in &entries {
        let entry = wire::decode_entry(bytes.clone())?;
        first.get_or_insert(entry.index());
        if let Some(at_ms) = time_of(&entry) {
            times_ms = Some((times_ms.map_or(at_ms, |(from, _)| from), at_ms));
        }
    }
    Ok(first.map(|first| CommittedEntries { first, times_ms, entries }))
}

/// Returns the time of the command in a log entry. `None` for Raft's own entries, such as a change
/// of members.
pub(crate) fn time_of(entry: &Entry) -> Option<i64> {
    match &entry.payload {
        EntryPayload::Normal(Command { at_ms, .. }) => Some(*at_ms),
        EntryPayload::Blank | EntryPayload::Membership(_) => None,
    }
}
