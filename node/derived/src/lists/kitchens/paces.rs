//! Stores the time estimates of restaurants.

use super::{Kitchen, Kitchens, PaceChange, REMEMBERED};
use crate::lists::pace::Pace;
use crate::lists::table::Table;
use node_process::clock;
use std::sync::Arc;
use std::time::Instant;

/// Maximum number of replaced time estimates of restaurants that stay in memory. The estimates of
/// all restaurants may change at once.
const PACE_CHANGES: usize = 100_000;
/// Maximum number of restaurants whose time estimates are updated while the write lock is held
/// once.
const PACES_AT_ONCE: usize = 128;

impl Kitchens {
    /// Stores the time estimates that `new_pace` returns for each restaurant; `None` changes
    /// nothing. Paged lists that were begun before the log entry `index` keep their sort order.
    pub(crate) fn put_paces(&self, index: u64, new_pace: impl Fn(&Kitchen) -> Option<Pace>) {
        let old = self.table.load_full();
        let paces: Vec<_> =
            old.all().filter_map(|(_, it)| Some((it.number, new_pace(it)?))).collect();
        self.store_paces(index, &paces);
    }

    /// Stores time estimates by the numbers of their restaurants, as [`Self::put_paces`] does.
    pub(crate) fn store_paces(&self, index: u64, paces: &[(u32, Pace)]) {
        for paces in paces.chunks(PACES_AT_ONCE) {
            let _writing = self.writing.lock();
            let (mut table, now) = (Table::clone(&self.table.load()), clock::now());
            let (seen, mut changes) = (Instant::now(), self.pace_changes.write());
            let is_old = |change: &PaceChange| seen.duration_since(change.seen) > REMEMBERED;
            while changes.len() >= PACE_CHANGES || changes.front().is_some_and(is_old) {
                changes.pop_front();
            }
            for (number, pace) in paces {
                let Some(before) = table.kitchen(*number).cloned() else { continue };
                let kitchen = Kitchen { pace: Some(*pace), ..Kitchen::clone(&before) };
                changes.push_back(PaceChange { seen, index, number: *number, before: before.pace });
                table.put(kitchen, &self.area, now);
            }
            drop(changes);
            self.table.store(Arc::new(table));
        }
    }
}
