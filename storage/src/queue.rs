//! Queues of the leader's next tasks, in the order in which they are due: deadlines, requests to
//! the payment gateway, deliveries without a courier, and notifications.
//!
//! Finished tasks are deleted at the start of their queue, and a scan from there would have to skip
//! all their tombstones. So each queue remembers a key before which there are no rows.

use crate::column::KeyKind;
use crate::record::notice;
use crate::row::RowKey;
use domain::notice::Channel;
use parking_lot::Mutex;

#[derive(Debug)]
pub(crate) struct Queues {
    deadlines: Head,
    works: Head,
    unassigned: Head,
    /// One queue for each channel, so that notifications of one do not wait for those of another.
    notices: [Head; Channel::ALL.len()],
}

/// Start of one queue: a key before which it has no rows, so that scans skip deleted ones.
#[derive(Debug)]
struct Head {
    kind: KeyKind,
    bound: Mutex<Bound>,
}

#[derive(Debug)]
struct Bound {
    /// There are no rows before this key.
    low: RowKey,
    /// The lowest key that was added during a scan.
    put_meanwhile: Option<RowKey>,
    scanning: bool,
}

/// A scan of a queue from the key `from`. Later scans can start at the first row that it finds, and
/// so skip deleted rows.
#[derive(Debug)]
pub(crate) struct Scan<'a> {
    head: &'a Head,
    pub(crate) from: RowKey,
    /// True if this scan may advance the key at which later scans of the queue start. Only one of
    /// several simultaneous scans may.
    moves: bool,
}

impl Queues {
    pub(crate) fn new() -> Self {
        Self {
            deadlines: Head::new(KeyKind::Deadline),
            works: Head::new(KeyKind::Work),
            unassigned: Head::new(KeyKind::UnassignedDelivery),
            notices: Channel::ALL.map(|channel| Head::new(notice::queue(channel))),
        }
    }

    /// Makes later scans of the row's queue start no later than at this new row. Must be called
    /// after the row's commit: otherwise, a scan that begins in between would miss both the row and
    /// this call.
    pub(crate) fn note(&self, row: &RowKey) {
        let others = [&self.deadlines, &self.works, &self.unassigned];
        for head in others.into_iter().chain(&self.notices) {
            if row.as_ref().first() == Some(&(head.kind as u8)) {
                head.note(*row);
            }
        }
    }

    pub(crate) fn deadlines(&self) -> Scan<'_> {
        self.deadlines.scan()
    }

    pub(crate) fn works(&self) -> Scan<'_> {
        self.works.scan()
    }

    pub(crate) fn unassigned(&self) -> Scan<'_> {
        self.unassigned.scan()
    }

    pub(crate) fn notices(&self, channel: Channel) -> Scan<'_> {
        self.notices[channel as usize].scan()
    }
}

impl Head {
    fn new(kind: KeyKind) -> Self {
        let bound = Bound { low: RowKey::new(kind), put_meanwhile: None, scanning: false };
        Self { kind, bound: Mutex::new(bound) }
    }

    fn note(&self, row: RowKey) {
        let mut bound = self.bound.lock();
        bound.low = bound.low.min(row);
        if bound.scanning {
            bound.put_meanwhile = Some(bound.put_meanwhile.map_or(row, |other| other.min(row)));
        }
    }

    /// Begins a scan of the queue. Call it before the database iterator is created, so that no new
    /// row is missed.
    fn scan(&self) -> Scan<'_> {
        let mut bound = self.bound.lock();
        let moves = !bound.scanning;
        if moves {
            bound.scanning = true;
            bound.put_meanwhile = None;
        }
        Scan { head: self, from: bound.low, moves }
    }
}

impl Scan<'_> {
    /// Lets later scans of the queue start at `first`, the first row that this scan has found, so
    /// that they skip deleted rows.
    pub(crate) fn raise_lower_bound(&self, first: &[u8]) {
        if !self.moves || first.len() > RowKey::LONGEST {
            return;
        }
        let first = RowKey::empty().bytes(first);
        let mut bound = self.head.bound.lock();
        bound.low = bound.put_meanwhile.map_or(first, |other| other.min(first));
    }
}

impl Drop for Scan<'_> {
    fn drop(&mut self) {
        if self.moves {
            self.head.bound.lock().scanning = false;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(number: u64) -> RowKey {
        RowKey::new(KeyKind::Work).number(number)
    }

    #[test]
    fn queue_scan_starts_at_the_first_row_of_the_previous_scan() {
        let queues = Queues::new();
        assert_eq!(queues.works().from, RowKey::new(KeyKind::Work));
        queues.works().raise_lower_bound(row(7).as_ref());
        assert_eq!(queues.works().from, row(7));
        queues.note(&row(3));
        assert_eq!(queues.works().from, row(3), "something earlier came");
        assert_eq!(queues.deadlines().from, RowKey::new(KeyKind::Deadline), "queues do not mix");
    }

    #[test]
    fn row_added_during_a_scan_is_found_by_the_next_one() {
        let queues = Queues::new();
        let scan = queues.works();
        queues.note(&row(4));
        let other = queues.works();
        other.raise_lower_bound(row(9).as_ref());
        scan.raise_lower_bound(row(8).as_ref());
        drop((scan, other));
        assert_eq!(queues.works().from, row(4));
    }
}
