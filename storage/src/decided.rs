//! Encoded effects of the log entries in one batch, and a checksum of each entry's effects.
//!
//! Replicas cut the log into different batches, and a record that changes twice in a batch is
//! written once. So only the effects of single entries can be compared. A record is encoded when an
//! entry writes it, and the commit takes the same bytes from here.

use crate::codec;
use crate::error::Error;
use crate::record::Record;
use crate::row::RowKey;
use domain::Verdict;
use serde::Serialize;
use std::ops::Range;

/// Keys and values that the entries of a batch have produced, in their order.
#[derive(Debug, Default)]
pub(crate) struct Decided {
    bytes: Vec<u8>,
    /// Offset in `bytes` at which the effects of the newest log entry begin.
    entry: usize,
}

impl Decided {
    /// Removes all content, and keeps at most `bytes` of memory for the next batch.
    pub(crate) fn reset(&mut self, bytes: usize) {
        self.bytes.clear();
        self.bytes.shrink_to(bytes);
        self.entry = 0;
    }

    /// Starts the checksummed bytes of the next log entry with its whole encoded verdict, since the
    /// audit entry has only the verdict's name.
    pub(crate) fn begin(&mut self, verdict: &Verdict) -> Result<(), Error> {
        self.entry = self.bytes.len();
        codec::append(verdict, codec::FIRST_SCHEMA, &mut self.bytes)
    }

    /// Adds a key that is written or deleted.
    pub(crate) fn key(&mut self, row: RowKey, is_written: bool) {
        self.bytes.extend_from_slice(row.as_ref());
        self.bytes.push(u8::from(is_written));
    }

    /// Adds a record, or its deletion. Returns the byte range of the encoded record in the buffer.
    pub(crate) fn record<T: Record>(
        &mut self,
        key: T::Key,
        record: Option<&T>,
    ) -> Result<Range<usize>, Error> {
        self.key(T::row(key), record.is_some());
        let start = self.bytes.len();
        if let Some(record) = record {
            codec::append(record, T::SCHEMA, &mut self.bytes)?;
        }
        Ok(start..self.bytes.len())
    }

    /// Adds an event or an audit entry, and returns its encoding.
    pub(crate) fn value(&mut self, value: &impl Serialize, schema: u8) -> Result<&[u8], Error> {
        let start = self.bytes.len();
        codec::append(value, schema, &mut self.bytes)?;
        Ok(&self.bytes[start..])
    }

    /// Returns an encoded record by the byte range that [`Self::record`] has returned.
    pub(crate) fn at(&self, place: Range<usize>) -> &[u8] {
        &self.bytes[place]
    }

    /// Returns the CRC-32C of the newest entry.
    pub(crate) fn checksum(&self) -> u32 {
        crc32c::crc32c(&self.bytes[self.entry..])
    }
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
        let (writer, reader) = open(dir.path(), &Settings::default()).unwrap();
        let command = Command::TrimFeed(TrimFeed { upto: 0 });
        let proposal = Proposal { actor: Actor::System, request_id: String::new(), command };
        let mut sums = Vec::new();
        for chunk in outcomes.chunks(size) {
            let mut batch = writer.begin();
            for outcome in chunk {
                let stamp = Stamp::newest(10 + sums.len() as u64, Timestamp(5));
                batch.record(&stamp, b"proposal", &proposal, outcome.clone()).unwrap();
                sums.push(batch.last_checksum());
            }
            batch.commit().unwrap();
        }
        (sums, reader.view().fingerprint().unwrap().0)
    }

    #[test]
    fn checksums_and_state_do_not_depend_on_the_size_of_batches() {
        let dropped = writes(vec![Write::DropSession(samples::session().id)]);
        let outcomes = [session(1), session(2), dropped, session(3), session(4)];
        let one_by_one = recorded(&outcomes, 1);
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
