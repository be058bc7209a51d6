//! Turns a chunk of log entries into one atomic write: records, their index keys, events, audit
//! entries, and the new position in the log.

use crate::column::{Column, meta};
use crate::committed::CommittedState;
use crate::decided::{Decided, empty};
use crate::engine::RowChanges;
use crate::error::Error;
use crate::feed::{self, FeedEvent};
use crate::live_state::LiveState;
use crate::recent_events::RecentEvents;
use crate::record::audit::AuditedProposal;
use crate::record::event::EventToStore;
use crate::record::{IndexRow, Record, audit, cold, deadline, event};
use crate::row::RowKey;
use crate::state::State;
use crate::view::{BatchRecords, Overlay, Visit};
use domain::account::Account;
use domain::cold::LedgerOwner;
use domain::deadline::Deadline;
use domain::sealed::Digest;
use domain::{Cursor, Event, Outcome, Proposal, Stamp, Verdict, Write};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Maximum memory that each buffer of a batch keeps for the next one, in bytes.
const SPARE_BYTES: usize = 1 << 20;

/// Effects of several log entries. Later entries see them, but readers do not until `commit`.
/// Entries are applied to this type as the [`domain::View`]. Only one batch may exist at a time,
/// since two would not see each other's changes.
#[derive(Debug)]
pub struct Batch {
    pub(crate) state: Arc<State>,
    pub(crate) overlay: Overlay,
    /// Changed deadlines. True if the deadline was added, false if it was removed.
    deadlines: BTreeMap<Deadline, bool>,
    /// Recorded decisions that are not encoded yet.
    pending: Vec<PendingEntry>,
    /// Checksum of each encoded decision.
    checksums: Vec<u32>,
    /// Buffers for the rows that the commit writes.
    store: Store,
    audit_head: Digest,
    /// The last entry whose events this batch deletes from the feed. `None` if it deletes none.
    trimmed: Option<u64>,
    /// New events, in the order of the feed.
    events: Vec<FeedEvent>,
    live: Arc<LiveState>,
    /// The state on which the batch is based.
    base: Arc<CommittedState>,
}

/// Decision about a log entry. Its writes are already in the batch.
#[derive(Debug)]
struct PendingEntry {
    stamp: Stamp,
    proposal: AuditedProposal,
    verdict: Verdict,
    events: Vec<Event>,
    /// Number of writes of this entry and all earlier ones.
    writes_end: usize,
}

impl Batch {
    pub(crate) fn begin(live: Arc<LiveState>) -> Self {
        let base = live.committed();
        let state = base.state().clone();
        let store = std::mem::take(&mut *state.spare.lock());
        Self {
            audit_head: state.audit_head(),
            state,
            overlay: Overlay::default(),
            deadlines: BTreeMap::new(),
            pending: Vec::new(),
            checksums: Vec::new(),
            store,
            trimmed: None,
            events: Vec::new(),
            live,
            base,
        }
    }

    /// Adds the decision of `domain::apply` about one entry, and its entry in the audit chain.
    ///
    /// # Errors
    /// The database could not be read, or a record of an earlier entry could not be encoded. The
    /// node stops, and the batch must not be committed.
    pub fn record(
        &mut self,
        stamp: &Stamp,
        proposal_bytes: &[u8],
        proposal: &Proposal,
        outcome: Outcome,
    ) -> Result<(), Error> {
        self.record_audited(stamp, AuditedProposal::of(proposal_bytes, proposal), outcome)
    }

    /// Adds a decision like [`Self::record`], for a caller that no longer has the whole proposal.
    ///
    /// # Errors
    /// As [`Self::record`].
    pub fn record_audited(
        &mut self,
        stamp: &Stamp,
        proposal: AuditedProposal,
        outcome: Outcome,
    ) -> Result<(), Error> {
        let Outcome { verdict, writes, events } = outcome;
        for write in writes {
            self.write(write)?;
        }
        let writes_end = self.store.decided.writes();
        self.pending.push(PendingEntry { stamp: *stamp, proposal, verdict, events, writes_end });
        Ok(())
    }

    /// Returns a checksum of each recorded decision: of its verdict, records, events and audit
    /// entry. It does not depend on the other entries of the batch, and is not stored.
    ///
    /// # Errors
    /// A record could not be encoded. The node stops, and the batch must not be committed.
    pub fn checksums(&mut self) -> Result<&[u32], Error> {
        self.encode_pending()?;
        Ok(&self.checksums)
    }

    /// Encodes the decisions that were recorded since the last call. Entries are decided faster
    /// without encoding in between, since the code of the rules stays in the processor's cache.
    fn encode_pending(&mut self) -> Result<(), Error> {
        let Store { rows, decided, .. } = &mut self.store;
        for pending in self.pending.drain(..) {
            let PendingEntry { stamp, proposal, verdict, events, writes_end } = pending;
            decided.encode_entry(&verdict, writes_end)?;
            for (number, event) in (0u32..).zip(events) {
                let cursor = Cursor { index: stamp.index, number };
                let stored = EventToStore { at: stamp.at, event: &event };
                rows.put(Column::Feed, event::row(cursor), decided.value(&stored, event::SCHEMA)?);
                self.events.push(FeedEvent { cursor, at: stamp.at, event });
            }
            let entry = audit::entry(self.audit_head, &stamp, proposal, &verdict);
            self.audit_head = entry.hash;
            rows.put(Column::Audit, audit::row(stamp.index), decided.value(&entry, audit::SCHEMA)?);
            self.checksums.push(decided.checksum());
        }
        Ok(())
    }

    /// Writes an account, and updates the keys that find it by its logins.
    fn account(&mut self, account: Arc<Account>) -> Result<(), Error> {
        let (state, overlay) = (&self.state, &mut self.overlay);
        let (logins, id, anybody) = (account.logins(), account.id, account.is_anybody());
        let before = overlay.accounts.put(state, &mut self.store.decided, id, Some(account))?;
        overlay.logins.extend(before.iter().flat_map(|it| it.logins()).map(|login| (login, None)));
        if anybody {
            overlay.logins.extend(logins.map(|login| (login, Some(id))));
        }
        Ok(())
    }

    /// Adds a deadline, or removes it.
    fn deadline(&mut self, deadline: Deadline, is_added: bool) {
        self.store.decided.key(deadline::row(&deadline), is_added);
        self.deadlines.insert(deadline, is_added);
    }

    /// Sets the position in the log that this batch reaches, in raft's own encoding.
    pub fn set_position(&mut self, bytes: Vec<u8>) {
        self.store.rows.put(Column::Meta, meta::POSITION, bytes);
    }

    /// Sets the members of the city after this batch, in raft's own encoding.
    pub fn set_membership(&mut self, bytes: Vec<u8>) {
        self.store.rows.put(Column::Meta, meta::MEMBERSHIP, bytes);
    }

    /// Deletes the events of all log entries up to and including `upto`. Readers that ask for them
    /// later get an error.
    fn trim_feed(&mut self, upto: u64) -> Result<(), Error> {
        // Events of earlier entries must be written first, since the deletion may include them.
        self.encode_pending()?;
        // Starts after the last trim, so that deleted events are not deleted again.
        let start = Cursor::after_entry(self.trimmed()?);
        let end = Cursor::after_entry(upto);
        self.store.rows.delete_range(Column::Feed, event::row(start), event::row(end.successor()));
        self.store.rows.put(Column::Meta, meta::FEED_TRIMMED, event::row(end));
        self.store.decided.key(event::row(end), false);
        self.trimmed = Some(upto);
        Ok(())
    }

    /// Deletes the audit entries with the log indexes `first..end`.
    fn cut_audit(&mut self, first: u64, end: u64) -> Result<(), Error> {
        // Earlier entries of this batch must be written first, since the deletion may include them.
        self.encode_pending()?;
        self.store.rows.delete_range(Column::Audit, audit::row(first), audit::row(end));
        self.store.decided.key(audit::row(first).number(end), false);
        Ok(())
    }

    /// Adds a moved block of the ledger to the list of an owner, or removes it.
    fn ledger_block(&mut self, owner: LedgerOwner, last_index: u64, is_added: bool) {
        let row = cold::ledger_blocks(owner).number(last_index);
        self.store.decided.key(row, is_added);
        if is_added {
            self.store.rows.put(Column::Index, row, b"");
        } else {
            self.store.rows.delete(Column::Index, row);
        }
    }

    /// Returns the last log entry whose events are deleted, including deletions by this batch.
    pub(crate) fn trimmed(&self) -> Result<u64, Error> {
        match self.trimmed {
            Some(upto) => Ok(upto),
            None => feed::oldest(self.state.meta(meta::FEED_TRIMMED)?).map(|oldest| oldest.index),
        }
    }

    /// Writes everything atomically, without a WAL. Readers see it at once. It is durable after the
    /// next flush, and until then it can be restored from the raft log.
    ///
    /// # Errors
    /// The engine returned an error, or a record could not be encoded. Nothing was written, and the
    /// node stops.
    ///
    /// # Panics
    /// If the state has changed since this batch began. Nothing was written.
    pub fn commit(mut self) -> Result<(), Error> {
        let is_current = Arc::ptr_eq(&self.live.committed(), &self.base);
        assert!(is_current, "the state changed after this batch began");
        self.encode_pending()?;
        let recent = self.recent_events()?;
        self.state.follow_level(self.overlay.level.get(&self.state, ())?.as_deref());
        let Self { state, mut overlay, deadlines, mut store, audit_head, live, .. } = self;
        store.rows.put(Column::Meta, meta::AUDIT_HEAD, audit_head.0);
        store.deadlines(&deadlines);
        overlay.visit(&mut store)?;
        store.put_leads();

        state.write(&store.rows)?;
        state.set_audit_head(audit_head);
        // The cache is updated first: a reader of the new version must find no older record there.
        overlay.visit(&mut CacheUpdate { state: &state, version: state.next_version() })?;
        live.publish(state.clone(), recent);
        store.queued.iter().for_each(|row| state.queues.note(row));
        store.reset();
        *state.spare.lock() = store;
        Ok(())
    }

    /// Takes the events of this batch, and returns the end of the feed after its commit. `None` if
    /// readers must use the database until a later commit has events.
    fn recent_events(&mut self) -> Result<Option<RecentEvents>, Error> {
        let events = std::mem::take(&mut self.events);
        if self.trimmed.is_some() {
            return Ok(None);
        }
        let before_first = events.first().and_then(|first| first.cursor.predecessor());
        let mut recent = match (&self.base.recent, before_first) {
            (Some(recent), _) => recent.clone(),
            (None, Some(end)) => {
                RecentEvents::new(feed::oldest(self.state.meta(meta::FEED_TRIMMED)?)?, end)
            }
            (None, None) => return Ok(None),
        };
        recent.push(events);
        Ok(Some(recent))
    }
}

macro_rules! writes {
    ($($(#[$doc:meta])* $field:ident: $name:ident $args:tt -> $record:ty = $key:expr,
        [$($put:ident($it:ident) = $own:expr $(, $drop:ident $gone:tt)?)?];)*) => {
        impl Batch {
            fn write(&mut self, write: Write) -> Result<(), Error> {
                let Self { state, overlay: kept, store: Store { decided, .. }, .. } = self;
                match write {
                    $($(
                        Write::$put($it) => {
                            drop(kept.$field.put(state, decided, $own, Some($it))?);
                        }
                        $(Write::$drop $gone => {
                            drop(kept.$field.put(state, decided, $key, None)?);
                        })?
                    )?)*
                    Write::Account(it) => self.account(it)?,
                    Write::Ledger(it) => {
                        drop(kept.ledger.put(state, decided, (it.index, it.number), Some(it))?);
                    }
                    Write::Deadline(deadline) => self.deadline(deadline, true),
                    Write::DropDeadline(deadline) => self.deadline(deadline, false),
                    Write::Work(id, it) => {
                        drop(kept.works.put(state, decided, id, Some(Arc::new(it)))?);
                    }
                    Write::DropWork(id) => drop(kept.works.put(state, decided, id, None)?),
                    Write::TrimFeed(upto) => self.trim_feed(upto)?,
                    Write::DropLedger(place) => drop(kept.ledger.put(state, decided, place, None)?),
                    Write::LedgerBlock(owner, last) => self.ledger_block(owner, last, true),
                    Write::DropLedgerBlock(owner, last) => self.ledger_block(owner, last, false),
                    Write::CutAudit(first, end) => self.cut_audit(first, end)?,
                }
                Ok(())
            }
        }
    };
}

domain::records!(writes);

/// Converts changed records and their index keys to rows. Its buffers are reused by the next batch.
#[derive(Debug, Default)]
pub(crate) struct Store {
    rows: RowChanges,
    /// New rows of the queues.
    queued: Vec<RowKey>,
    /// New index keys. They are written after all deletions, since one record may take over a key
    /// that another record had.
    leads: Vec<IndexRow>,
    before: Vec<IndexRow>,
    now: Vec<IndexRow>,
    /// Encoded records, events and verdicts that the log entries of the batch have produced.
    decided: Decided,
}

impl Store {
    /// Empties the buffers that grow with a batch. Each keeps at most [`SPARE_BYTES`] of memory.
    fn reset(&mut self) {
        self.rows.reset(SPARE_BYTES);
        self.decided.reset(SPARE_BYTES);
        empty(&mut self.queued, SPARE_BYTES);
        empty(&mut self.leads, SPARE_BYTES);
    }

    fn deadlines(&mut self, deadlines: &BTreeMap<Deadline, bool>) {
        for (deadline, awaited) in deadlines {
            let row = deadline::row(deadline);
            if *awaited {
                self.rows.put(Column::Queues, row, b"");
                self.queued.push(row);
            } else {
                self.rows.delete(Column::Queues, row);
            }
        }
    }

    fn index_keys<T: Record>(&mut self, before: Option<&T>, now: Option<&T>) {
        self.before.clear();
        self.now.clear();
        if let Some(record) = before {
            record.index(&mut self.before);
        }
        if let Some(record) = now {
            record.index(&mut self.now);
        }
        for old in &self.before {
            let stays = self.now.iter().any(|new| new.column == old.column && new.row == old.row);
            if !stays {
                self.rows.delete(old.column, old.row);
            }
        }
        let before = &self.before;
        self.leads.extend(self.now.iter().filter(|new| !before.contains(new)));
    }

    fn put_leads(&mut self) {
        for lead in &self.leads {
            self.rows.put(lead.column, lead.row, lead.value);
            if lead.column == Column::Queues {
                self.queued.push(lead.row);
            }
        }
    }
}

impl Visit for Store {
    fn kind<T: Record>(&mut self, kept: &mut BatchRecords<T>) -> Result<(), Error> {
        for (key, seen) in kept.changed() {
            let row = T::row(key);
            match &seen.now {
                Some(_) => {
                    self.rows.put(T::COLUMN, row, self.decided.at(seen.write));
                    if T::COLUMN == Column::Queues {
                        self.queued.push(row);
                    }
                }
                None => self.rows.delete(T::COLUMN, row),
            }
            if T::INDEXED {
                self.index_keys(seen.before.as_deref(), seen.now.as_deref());
            }
        }
        Ok(())
    }
}

/// Puts the written records into the cache.
struct CacheUpdate<'a> {
    state: &'a State,
    version: u64,
}

impl Visit for CacheUpdate<'_> {
    fn kind<T: Record>(&mut self, kept: &mut BatchRecords<T>) -> Result<(), Error> {
        let shelf = T::shelf(&self.state.hot);
        for (key, seen) in kept.changed() {
            match &seen.now {
                Some(record) => shelf.keep(key, self.version, Some(record.clone())),
                None => shelf.forget(key),
            }
        }
        Ok(())
    }
}
