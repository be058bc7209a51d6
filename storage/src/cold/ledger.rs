//! Reads the part of the ledger that has moved. For each holder and order the state keeps one key
//! for each block with their entries.

use super::{BatchBlock, last_index};
use crate::column::Column;
use crate::error::Error;
use crate::money::LedgerPlace;
use crate::query::{CityView, corrupt_row};
use crate::record::cold as keys;
use domain::cold::{ColdKind, LedgerOwner};
use domain::ledger::LedgerEntry;
use domain::time::Timestamp;
use std::sync::Arc;

type Entries = Result<Vec<Arc<LedgerEntry>>, Error>;

/// Returns the lowest log index of an entry after a position.
fn index_after(after: Option<LedgerPlace>) -> u64 {
    after.map_or(0, |(index, number)| index.saturating_add((number == u32::MAX).into()))
}

fn is_after(entry: &LedgerEntry, after: Option<LedgerPlace>) -> bool {
    Some((entry.index, entry.number)) > after
}

impl CityView {
    /// Returns the log index up to which the ledger has moved.
    pub(crate) fn ledger_moved(&self) -> Result<u64, Error> {
        Ok(self.cold()?.map_or(0, |progress| progress.ledger_upto))
    }

    /// Returns up to `limit` moved entries after `after`.
    pub(crate) fn cold_ledger(&self, after: Option<LedgerPlace>, limit: usize) -> Entries {
        let indexes = (index_after(after).max(1), self.ledger_moved()?);
        let blocks = self.blocks_between(ColdKind::Ledger, indexes);
        self.entries_in(blocks, limit, |entry| is_after(entry, after))
    }

    /// Returns the oldest moved entry from a time on.
    pub(crate) fn cold_ledger_from(&self, at: Timestamp) -> Entries {
        let block = self.block_at(ColdKind::Ledger, at, self.ledger_moved()?)?;
        self.entries_in(block.into_iter().map(Ok), 1, |entry| entry.at >= at)
    }

    /// Returns up to `limit` moved entries of a holder or order: those after `after`, or without it
    /// those from `since` on.
    pub(crate) fn cold_ledger_of(
        &self,
        owner: LedgerOwner,
        (since, after): (Timestamp, Option<LedgerPlace>),
        limit: usize,
    ) -> Entries {
        let moved = self.ledger_moved()?;
        let first = match after {
            _ if moved == 0 => None,
            Some(_) => Some(index_after(after)),
            None => self.block_at(ColdKind::Ledger, since, moved)?.as_ref().map(last_index),
        };
        let Some(first) = first else { return Ok(Vec::new()) };
        let list = keys::ledger_blocks(owner);
        let blocks = self.rows(Column::Index, list.number(first), list.behind()).map(|row| {
            let (key, _) = row?;
            let last = keys::last_number(&key).ok_or_else(|| corrupt_row(&key))?;
            let block = self.blocks_between(ColdKind::Ledger, (last, last)).next();
            block.unwrap_or_else(|| Err(corrupt_row(&key)))
        });
        let is_owned = |entry: &LedgerEntry| match owner {
            LedgerOwner::Holder(holder) => entry.postings.iter().any(|it| it.holder == holder),
            LedgerOwner::Order(id) => entry.order_id == Some(id),
        };
        let is_later = |it: &LedgerEntry| after.map_or(it.at >= since, |_| is_after(it, after));
        self.entries_in(blocks, limit, |entry| is_owned(entry) && is_later(entry))
    }

    /// Returns one moved entry.
    pub(crate) fn cold_ledger_entry(&self, place: LedgerPlace) -> Entries {
        let indexes = (place.0, place.0.min(self.ledger_moved()?));
        let blocks = self.blocks_between(ColdKind::Ledger, indexes);
        self.entries_in(blocks, 1, |entry| (entry.index, entry.number) == place)
    }

    fn entries_in(
        &self,
        blocks: impl Iterator<Item = Result<BatchBlock, Error>>,
        limit: usize,
        wanted: impl Fn(&LedgerEntry) -> bool,
    ) -> Entries {
        let mut found = Vec::new();
        for rows in self.read_in_order(blocks) {
            let rows = rows?;
            let entries = rows.ledger.iter().filter(|entry| wanted(entry));
            found.extend(entries.take(limit - found.len()).cloned().map(Arc::new));
            if found.len() == limit {
                break;
            }
        }
        Ok(found)
    }
}
