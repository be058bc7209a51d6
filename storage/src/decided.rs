//! Encoded effects of the log entries in one batch, and a checksum of each entry's effects.
//!
//! Replicas cut the log into different batches, and a record that changes twice in a batch is
//! written once. So only the effects of single entries can be compared. Each version of a record is
//! encoded, and the commit takes the bytes of the last one from here.

use crate::codec;
use crate::error::Error;
use crate::record::Record;
use crate::row::RowKey;
use domain::Verdict;
use serde::Serialize;
use std::fmt::Debug;
use std::ops::Range;
use std::sync::Arc;

/// Keys and values that the entries of a batch have produced, in their order.
#[derive(Debug, Default)]
pub(crate) struct Decided {
    writes: Vec<RowWrite>,
    /// Place in `bytes` of the record of each write that is already encoded.
    places: Vec<Range<usize>>,
    bytes: Vec<u8>,
    /// Offset in `bytes` at which the effects of the newest log entry begin.
    entry: usize,
}

/// A key that is written or deleted, with its record if it has one.
#[derive(Debug)]
struct RowWrite {
    row: RowKey,
    is_written: bool,
    record: Option<Arc<dyn AnyRecord>>,
}

/// A record of any kind.
trait AnyRecord: Debug + Send + Sync {
    fn append_to(&self, bytes: &mut Vec<u8>) -> Result<(), Error>;
}

impl<T: Record> AnyRecord for T {
    fn append_to(&self, bytes: &mut Vec<u8>) -> Result<(), Error> {
        codec::append(self, T::SCHEMA, bytes)
    }
}

impl Decided {
    /// Removes all content. Each buffer keeps at most `bytes` of memory for the next batch.
    pub(crate) fn reset(&mut self, bytes: usize) {
        empty(&mut self.writes, bytes);
        empty(&mut self.places, bytes);
        empty(&mut self.bytes, bytes);
        self.entry = 0;
    }

    /// Adds a key that is written or deleted.
    pub(crate) fn key(&mut self, row: RowKey, is_written: bool) {
        self.writes.push(RowWrite { row, is_written, record: None });
    }

    /// Adds a record, or its deletion. Returns the number of this write.
    pub(crate) fn record<T: Record>(&mut self, key: T::Key, record: Option<Arc<T>>) -> usize {
        let record = record.map(|record| record as Arc<dyn AnyRecord>);
        self.writes.push(RowWrite { row: T::row(key), is_written: record.is_some(), record });
        self.writes.len() - 1
    }

    /// Returns the number of keys and records that were added.
    pub(crate) fn writes(&self) -> usize {
        self.writes.len()
    }

    /// Encodes the next log entry: its whole verdict, since the audit entry has only the verdict's
    /// name, and its writes, which end before the number `end`.
    pub(crate) fn encode_entry(&mut self, verdict: &Verdict, end: usize) -> Result<(), Error> {
        self.entry = self.bytes.len();
        codec::append(verdict, codec::FIRST_SCHEMA, &mut self.bytes)?;
        for RowWrite { row, is_written, record } in &self.writes[self.places.len()..end] {
            self.bytes.extend_from_slice(row.as_ref());
            self.bytes.push(u8::from(*is_written));
            let start = self.bytes.len();
            if let Some(record) = record {
                record.append_to(&mut self.bytes)?;
            }
            self.places.push(start..self.bytes.len());
        }
        Ok(())
    }

    /// Adds an event or an audit entry to the entry that was encoded last. Returns its encoding.
    pub(crate) fn value(&mut self, value: &impl Serialize, schema: u8) -> Result<&[u8], Error> {
        let start = self.bytes.len();
        codec::append(value, schema, &mut self.bytes)?;
        Ok(&self.bytes[start..])
    }

    /// Returns an encoded record by the number that [`Self::record`] has returned.
    pub(crate) fn at(&self, write: usize) -> &[u8] {
        &self.bytes[self.places[write].clone()]
    }

    /// Returns the CRC-32C of the entry that was encoded last.
    pub(crate) fn checksum(&self) -> u32 {
        crc32c::crc32c(&self.bytes[self.entry..])
    }
}

/// Removes the content of a buffer, and keeps at most `bytes` of its memory.
pub(crate) fn empty<T>(buffer: &mut Vec<T>, bytes: usize) {
    buffer.clear();
    buffer.shrink_to(bytes / size_of::<T>());
}

#[cfg(test)]
mod tests {
    use crate::record::samples;
    use crate::{Settings, open};
    use domain::account::Session;
    use domain::city::TrimFeed;
    use domain::deadline::{Deadline, Due};
    use domain::ids::AccountId;
    use domain::time::Timestamp;
    use domain::{Actor, Command, Outcome, Proposal, Stamp, Verdict, Write};
    use std::collections::BTreeSet;
    use std::sync::Arc;

    fn writes(writes: Vec<Write>) -> Outcome {
        Outcome { verdict: Verdict::Yes { changed: true, index: 1 }, writes, events: Vec::new() }
    }

    fn session(revision: u64) -> Outcome {
        writes(vec![Write::Session(Arc::new(Session { revision, ..samples::session() }))])
    }

    /// Records outcomes in batches of this size. Returns their checksums and the hash of the state.
    fn recorded(outcomes: &[Outcome], size: usize) -> (Vec<u32>, [u8; 32]) {
        let dir = tempfile::tempdir().unwrap();
        let (writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        let command = Command::TrimFeed(TrimFeed { upto: 0 });
        let proposal = Proposal { actor: Actor::System, request_id: String::new(), command };
        let mut sums = Vec::new();
        for chunk in outcomes.chunks(size) {
            let mut batch = writer.begin();
            for (index, outcome) in (10 + sums.len() as u64..).zip(chunk) {
                let stamp = Stamp::newest(index, Timestamp(5));
                batch.record(&stamp, b"proposal", &proposal, outcome.clone()).unwrap();
            }
            sums.extend(batch.checksums().unwrap());
            batch.commit().unwrap();
        }
        (sums, reader.view().fingerprint().unwrap().0)
    }

    #[test]
    fn checksums_and_state_do_not_depend_on_the_size_of_batches() {
        let dropped = writes(vec![Write::DropSession(samples::session().id)]);
        let mut trims = session(3);
        trims.writes.push(Write::TrimFeed(11));
        let mut outcomes = [session(1), session(2), dropped, trims, session(4)];
        outcomes.iter_mut().for_each(|outcome| outcome.events.push(samples::event()));
        let one_by_one = recorded(&outcomes, 1);
        assert_eq!(one_by_one.0.len(), outcomes.len());
        for size in 2..=5 {
            assert_eq!(recorded(&outcomes, size), one_by_one, "{size}");
        }
    }

    /// The outcomes in this test all have the same audit entry, so only the checksum can tell them
    /// apart.
    #[test]
    fn checksum_changes_with_each_record_deadline_event_and_verdict() {
        let due = Due::ErasureGoesOn(AccountId([1; 16]), 1);
        let deadline = Deadline { due_at: Timestamp(9), due };
        let outcomes = [
            writes(Vec::new()),
            session(1),
            session(2),
            writes(vec![Write::DropSession(samples::session().id)]),
            writes(vec![Write::Deadline(deadline)]),
            writes(vec![Write::DropDeadline(deadline)]),
            writes(vec![Write::TrimFeed(3)]),
            Outcome { events: vec![samples::event()], ..writes(Vec::new()) },
            Outcome { verdict: Verdict::Yes { changed: true, index: 2 }, ..writes(Vec::new()) },
        ];
        let sums: BTreeSet<_> = outcomes.chunks(1).map(|one| recorded(one, 1).0).collect();
        assert_eq!(sums.len(), outcomes.len());
    }
}
