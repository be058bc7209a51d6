//! Remembers which recent log entries have events of which order.
//!
//! The feed is ordered by time alone. Without this list, each phone that wakes up would make its
//! order's stream decode all events of the city since it fell asleep.

use domain::Cursor;
use domain::ids::OrderId;
use std::collections::VecDeque;

/// Number of log entries that are remembered: 8 MB, for about 40,000 orders.
const ENTRIES: usize = 1 << 19;

/// Log entries with events of orders, the oldest first.
#[derive(Debug)]
pub(super) struct OrderEntries {
    /// Log index after which no entry is missing.
    complete_after: u64,
    /// Log index, and the [`short`] id of the order.
    entries: VecDeque<(u64, u64)>,
    most: usize,
}

/// Returns the random half of an id. If two orders share it, a stream only reads more.
fn short(order: OrderId) -> u64 {
    u128::from_be_bytes(order.0) as u64
}

impl OrderEntries {
    /// Creates a list to which all entries after this one will be added.
    pub(super) fn after(index: u64) -> Self {
        Self { complete_after: index, entries: VecDeque::new(), most: ENTRIES }
    }

    /// Adds an event of an order.
    pub(super) fn add(&mut self, index: u64, order: OrderId) {
        if self.entries.back() == Some(&(index, short(order))) {
            return;
        }
        if self.entries.len() == self.most
            && let Some((oldest, _)) = self.entries.pop_front()
        {
            self.complete_after = oldest;
        }
        self.entries.push_back((index, short(order)));
    }

    /// Moves a cursor past the entries that have no event of an order, at most to the end of the
    /// entry `reached`. `None` if the cursor is older than this list.
    pub(super) fn skip(&self, order: OrderId, cursor: Cursor, reached: u64) -> Option<Cursor> {
        if cursor < Cursor::after_entry(self.complete_after) {
            return None;
        }
        let first = self.entries.partition_point(|it| Cursor::after_entry(it.0) <= cursor);
        let next = self.entries.range(first..).find(|it| it.1 == short(order));
        let last_without = next.map_or(reached, |it| it.0.saturating_sub(1).min(reached));
        Some(cursor.max(Cursor::after_entry(last_without)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursor_skips_to_the_next_entry_of_its_order_unless_entries_were_forgotten() {
        let [own, other] = [1, 2].map(|byte| OrderId([byte; 16]));
        let mut list = OrderEntries { most: 4, ..OrderEntries::after(10) };
        for (index, order) in [(11, other), (14, own), (14, own), (15, other), (19, own)] {
            list.add(index, order);
        }
        let skip = |list: &OrderEntries, from: &str, reached| {
            list.skip(own, from.parse().unwrap(), reached).map(|it| it.to_string())
        };
        for (from, reached, to) in
            [("10", 30, "13"), ("14.0", 30, "14.0"), ("14", 30, "18"), ("14", 16, "16")]
        {
            assert_eq!(skip(&list, from, reached).as_deref(), Some(to), "{from}");
        }
        assert_eq!(skip(&list, "19", 30).as_deref(), Some("30"));
        assert_eq!(skip(&list, "10.3", 30), None);
        list.add(31, other);
        assert_eq!(skip(&list, "10", 31), None);
        assert_eq!(skip(&list, "11", 31).as_deref(), Some("13"));
    }
}
