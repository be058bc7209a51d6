//! Checksums of the results (verdict, records and events) of the newest log entries that this
//! process has applied.
//!
//! The checksums are added up and not chained, so any two nodes can compare the entries that both
//! have, whenever they were started.

use super::majority::is_majority;
use crate::city::Node;
use crate::wire::proto::compare_request::Compared;
use crate::wire::proto::{Checksum, Span};
use parking_lot::Mutex;
use std::collections::{BTreeMap, VecDeque};

/// Number of entries whose checksums are kept, with 4 bytes each.
const KEPT: usize = 1 << 19;
/// Number of the newest log entries whose checksums are compared between nodes. More are kept,
/// since entries are added while the answers are on their way.
const COMPARED: u64 = KEPT as u64 / 2;

/// Checksums of consecutive entries.
#[derive(Debug, Default)]
pub(crate) struct Decisions(Mutex<Totals>);

#[derive(Debug, Default)]
struct Totals {
    /// Index of the oldest entry.
    first: u64,
    /// Running total of the checksums before each log entry, followed by the total after the last
    /// one. Empty if there is no entry.
    running: VecDeque<u32>,
}

impl Totals {
    fn last(&self) -> Option<u64> {
        Some(self.first + self.running.len().checked_sub(2)? as u64)
    }

    fn before(&self, index: u64) -> Option<u32> {
        self.running.get(usize::try_from(index.checked_sub(self.first)?).ok()?).copied()
    }
}

impl Decisions {
    /// Adds applied entries, each with its index and its checksum.
    pub(crate) fn add(&self, entries: impl IntoIterator<Item = (u64, u32)>) {
        let mut totals = self.0.lock();
        for (index, sum) in entries {
            if totals.last().is_none_or(|last| last + 1 != index) {
                *totals = Totals { first: index, running: VecDeque::from([0]) };
            }
            if totals.running.len() == KEPT {
                totals.running.pop_front();
                totals.first += 1;
            }
            let total = totals.running.back().map_or(sum, |total| total.wrapping_add(sum));
            totals.running.push_back(total);
        }
    }

    pub(super) fn forget(&self) {
        *self.0.lock() = Totals::default();
    }

    /// Returns the range of the newest log entries, whose checksums are compared with other nodes
    /// next. `None` if there are none.
    fn newest(&self) -> Option<Span> {
        let totals = self.0.lock();
        let last = totals.last()?;
        Some(Span { first: totals.first.max(last.saturating_sub(COMPARED)), last })
    }

    /// Returns the checksum over those log entries in `wanted` whose checksums are still kept.
    /// `None` if there are none.
    pub(super) fn checksum(&self, wanted: Span) -> Option<Checksum> {
        let totals = self.0.lock();
        let (first, last) = (wanted.first.max(totals.first), wanted.last.min(totals.last()?));
        if first > last {
            return None;
        }
        let sum = totals.before(last + 1)?.wrapping_sub(totals.before(first)?);
        Some(Checksum { span: Some(Span { first, last }), sum: sum.to_be_bytes().to_vec() })
    }

    /// Whether another node's checksum over some log entries equals this node's. `None` if this
    /// node no longer has the checksums of all those entries.
    fn equals(&self, other: &Checksum) -> Option<bool> {
        let own = self.checksum(other.span?).filter(|own| own.span == other.span)?;
        Some(own.sum == other.sum)
    }
}

impl Node {
    /// Compares the newest decisions with each voter. Returns the first different entry for each
    /// voter that has one.
    pub(super) async fn differing_decisions(&self) -> Vec<u64> {
        let checksums = &self.progress.checksums;
        let Some(newest) = checksums.decisions.newest() else { return Vec::new() };
        let mut equal_upto = BTreeMap::from([(self.settings.node_id, newest.last)]);
        let mut differing = Vec::new();
        for (id, answer) in self.ask_voters(Compared::Decisions(newest)).await {
            match (checksums.decisions.equals(&answer), answer.span) {
                (Some(true), Some(span)) => drop(equal_upto.insert(id, span.last)),
                (Some(false), Some(span)) => {
                    differing.extend(self.first_difference(id, span).await)
                }
                (None, _) | (_, None) => {}
            }
        }
        let stored = self.membership();
        let voters = stored.membership().get_joint_config();
        let is_confirmed =
            |last: &&u64| is_majority(voters, |id| equal_upto.get(&id) >= Some(*last));
        if let Some(last) = equal_upto.values().filter(is_confirmed).max() {
            checksums.status.lock().decisions_confirmed = Some(*last);
        }
        differing.dedup();
        differing
    }

    /// Finds, by binary search, the first log entry in a range that a voter has decided differently
    /// from this node. `None` if the voter stops answering.
    async fn first_difference(&self, id: u64, Span { mut first, mut last }: Span) -> Option<u64> {
        while first < last {
            let half = Span { first, last: first.midpoint(last) };
            let answer = self.ask_checksum(id, Compared::Decisions(half)).await;
            let answer = answer.filter(|answer| answer.span == Some(half))?;
            match self.progress.checksums.decisions.equals(&answer)? {
                true => first = half.last + 1,
                false => last = half.last,
            }
        }
        Some(first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::ops::RangeInclusive;

    const ALL: Span = Span { first: 0, last: u64::MAX };

    fn entries(indexes: RangeInclusive<u64>) -> impl Iterator<Item = (u64, u32)> {
        indexes.map(|index| (index, crc32c::crc32c(&index.to_be_bytes())))
    }

    fn decided(indexes: RangeInclusive<u64>) -> Decisions {
        let decisions = Decisions::default();
        decisions.add(entries(indexes));
        decisions
    }

    #[test]
    fn nodes_with_checksums_of_different_log_ranges_compare_only_the_shared_entries() {
        let (early, late) = (decided(0..=20), decided(15..=30));
        let answer = late.checksum(early.newest().unwrap()).unwrap();
        assert_eq!(answer.span, Some(Span { first: 15, last: 20 }));
        assert_eq!(early.equals(&answer), Some(true));
        assert_eq!(early.equals(&late.checksum(ALL).unwrap()), None, "it lacks some of them");
        assert_eq!(decided(21..=30).checksum(early.newest().unwrap()), None);
        assert_eq!(Decisions::default().checksum(ALL), None);

        let wrong = decided(15..=17);
        wrong.add([(18, 7)].into_iter().chain(entries(19..=20)));
        assert_eq!(early.equals(&wrong.checksum(ALL).unwrap()), Some(false));
    }

    #[test]
    fn checksums_are_dropped_before_a_gap_in_the_log_indexes_and_above_the_size_limit() {
        let decisions = decided(1..=5);
        decisions.add(entries(7..=8));
        assert_eq!(decisions.checksum(ALL), decided(7..=8).checksum(ALL));
        let last = KEPT as u64 + 100;
        decisions.add((9..=last).map(|index| (index, u32::MAX)));
        let kept = decisions.checksum(ALL).unwrap();
        assert_eq!(kept.span, Some(Span { first: 102, last }));
        let newest = decisions.checksum(Span { first: last - 1, last }).unwrap();
        assert_eq!(newest.sum, (u32::MAX - 1).to_be_bytes());
    }
}
