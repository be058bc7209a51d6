//! Reads the audit chain, and verifies that it was not changed.

use crate::codec;
use crate::column::{Column, meta};
use crate::error::Error;
use crate::query::{CityView, PAGE};
use crate::record::audit;
use domain::audit::{AuditEntry, ChainBroken, GENESIS};
use domain::city::TimeHistory;
use domain::cold::ColdKind;
use domain::sealed::Digest;
use domain::time::Timestamp;
use std::ops::Range;
use std::sync::Arc;

/// Largest number of log indexes that a search from new to old reads at once.
const LONGEST_STEP: u64 = 1_600;

/// Result of a successful check of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChainChecked {
    /// Number of verified entries.
    pub entries: u64,
    /// Hash of the last verified entry.
    pub head: Digest,
}

impl CityView {
    /// Returns the audit entry of a log entry. `None` if the log entry contains no command.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn audit(&self, index: u64) -> Result<Option<AuditEntry>, Error> {
        let found = self.get(Column::Audit, audit::row(index).as_ref())?;
        match found {
            Some(bytes) => codec::decode_up_to(audit::SCHEMA, &bytes).map(Some),
            None => self.audit_entries(index, Some(index)).next().transpose(),
        }
    }

    /// Returns up to `limit` audit entries (at most [`PAGE`]) from index `from` on.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn audit_range(&self, from: u64, limit: usize) -> Result<Vec<AuditEntry>, Error> {
        self.audit_entries(from, None).take(limit.clamp(1, PAGE)).collect()
    }

    /// Calls `look` with at most `most` audit entries from index `from` on, until it returns false.
    /// Returns the index at which to continue, or `None` at the end of the chain.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn look_through_audit(
        &self,
        from: u64,
        most: usize,
        mut look: impl FnMut(&AuditEntry) -> bool,
    ) -> Result<Option<u64>, Error> {
        let mut entries = self.audit_entries(from, None);
        for entry in entries.by_ref().take(most) {
            if !look(&entry?) {
                break;
            }
        }
        Ok(entries.next().transpose()?.map(|entry| entry.index))
    }

    /// Returns the stored knowledge about the time of the log, which may be empty.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn time_history(&self) -> Result<TimeHistory, Error> {
        Ok(self.city()?.and_then(|city| city.time.clone()).unwrap_or_default())
    }

    /// Returns the log index that separates the audit entries before `at` from the others, at most
    /// `end`. Entries whose time was ahead count at the moment to which it was set back.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn audit_index_at(&self, at: Timestamp, end: u64) -> Result<u64, Error> {
        let moved = self.cold_progress()?.audit_upto;
        if let Some(index) = self.cold_audit_at(at, moved)? {
            return Ok(index.min(end));
        }
        let (mut low, mut high) = (if moved > 0 { (moved + 1).min(end) } else { 0 }, end);
        let times = self.time_history()?;
        while low < high {
            let middle = low + (high - low) / 2;
            match self.audit_entries(middle, Some(high - 1)).next().transpose()? {
                Some(entry) if times.in_order(entry.index, entry.at) < at => low = entry.index + 1,
                Some(_) | None => high = middle,
            }
        }
        Ok(low)
    }

    /// Returns the audit entries with these log indexes, oldest first.
    pub fn audit_forwards(
        &self,
        indexes: Range<u64>,
    ) -> impl Iterator<Item = Result<AuditEntry, Error>> {
        let Range { start, end } = indexes;
        (start < end).then(|| self.audit_entries(start, Some(end - 1))).into_iter().flatten()
    }

    /// Returns the audit entries with these log indexes, newest first.
    pub fn audit_backwards(
        &self,
        indexes: Range<u64>,
    ) -> impl Iterator<Item = Result<AuditEntry, Error>> {
        let (Range { start, mut end }, mut step) = (indexes, PAGE as u64);
        let pages = std::iter::from_fn(move || {
            let first = end.saturating_sub(step).max(start);
            let mut page: Vec<_> =
                (first < end).then(|| self.audit_forwards(first..end))?.collect();
            page.reverse();
            (end, step) = (first, (2 * step).min(LONGEST_STEP));
            if page.is_empty() {
                match self.audit_end(start..end) {
                    Ok(before_gap) => end = before_gap,
                    Err(error) => page.push(Err(error)),
                }
            }
            Some(page)
        });
        pages.flatten()
    }

    /// Returns the log index after the last audit entry in a range, or else the range's start. Log
    /// indexes jump by billions at a restore.
    fn audit_end(&self, indexes: Range<u64>) -> Result<u64, Error> {
        let Range { start: mut low, end: mut high } = indexes;
        while low < high {
            let middle = low + (high - low) / 2;
            match self.audit_forwards(middle..high).next().transpose()? {
                Some(entry) => low = entry.index + 1,
                None => high = middle,
            }
        }
        Ok(low)
    }

    /// Returns the hash of the chain's last entry. It is equal on replicas that have applied the
    /// same log.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn audit_head(&self) -> Result<Option<Digest>, Error> {
        let bytes = self.get(Column::Meta, meta::AUDIT_HEAD.as_bytes())?;
        Ok(bytes.and_then(|bytes| bytes.try_into().ok()).map(Digest))
    }

    /// Verifies the audit chain for the log indexes `from..=to`. The first entry's hash of its
    /// predecessor is trusted, unless `from` is 0: then that entry must begin the chain.
    ///
    /// # Errors
    /// The outer error if the database could not be read. The inner one names the first invalid
    /// entry.
    pub fn verify_audit(
        &self,
        from: u64,
        to: u64,
    ) -> Result<Result<ChainChecked, ChainBroken>, Error> {
        let mut checked = ChainChecked { entries: 0, head: GENESIS };
        for entry in self.audit_entries(from, Some(to)) {
            let entry = entry?;
            let prev = if checked.entries == 0 && from > 0 { entry.prev } else { checked.head };
            if let Err(broken) = entry.follows(prev) {
                return Ok(Err(broken));
            }
            checked = ChainChecked { entries: checked.entries + 1, head: entry.hash };
        }
        Ok(Ok(checked))
    }

    /// Returns the entries with the log indexes `from..=to`: the moved ones, then the others.
    fn audit_entries(
        &self,
        from: u64,
        to: Option<u64>,
    ) -> impl Iterator<Item = Result<AuditEntry, Error>> {
        let (moved, failure) = match self.cold() {
            Ok(progress) => (progress.map_or(0, |it| it.audit_upto), None),
            Err(error) => (0, Some(Err(error))),
        };
        let indexes = from.max(1)..=to.unwrap_or(u64::MAX).min(moved);
        let blocks = self.blocks_between(ColdKind::Audit, indexes.clone().into_inner());
        let cold = self.read_in_order(blocks).flat_map(move |rows| match rows {
            Ok(rows) => {
                let entries = Arc::unwrap_or_clone(rows).audit.into_iter();
                entries.filter(|entry| indexes.contains(&entry.index)).map(Ok).collect()
            }
            Err(error) => vec![Err(error)],
        });
        let from = if moved > 0 { from.max(moved + 1) } else { from };
        let hot = to.is_none_or(|to| from <= to).then(|| self.hot_audit_entries(from, to));
        failure.into_iter().chain(cold).chain(hot.into_iter().flatten())
    }

    fn hot_audit_entries(
        &self,
        from: u64,
        to: Option<u64>,
    ) -> impl Iterator<Item = Result<AuditEntry, Error>> {
        let end = to.and_then(|to| audit::row(to).behind());
        let rows = self.rows(Column::Audit, audit::row(from), end);
        rows.map(|row| {
            let (key, bytes) = row?;
            let entry: AuditEntry = codec::decode_up_to(audit::SCHEMA, &bytes)?;
            // An entry that was moved to another key is as invalid as a changed one.
            if audit::index_of(&key) != Some(entry.index) {
                let detail = format!("the one of {} stands at {key:02x?}", entry.index);
                return Err(Error::Corrupt { what: "an audit entry", detail });
            }
            Ok(entry)
        })
    }
}
