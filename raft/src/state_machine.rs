//! Applies the log to the state. Every replica does this in the order of the log, in chunks of
//! entries.
//!
//! The domain decides, then the result is stored, and only then are callers informed. An entry that
//! cannot be read or decided stops this node. If it were skipped, this replica would silently
//! differ from the others. A rejection by the domain is a normal answer.

use crate::clock::Clock;
use crate::levels::check_entry;
use crate::membership::members::highest_node;
use crate::progress::Progress;
use crate::recovery::checkpoint::{SnapshotBuilder, as_openraft};
use crate::recovery::compare::data;
use crate::recovery::snapshot::{SnapshotDir, SnapshotStore};
use crate::settings::APPLY_CHUNK;
use crate::types::{EntryAnswer, LogId, SnapshotMeta, StoredMembership, TypeConfig};
use crate::wire::{self, proto};
use crate::world::blocking;
use domain::mutant::{Mutant, is_planted};
use domain::time::Timestamp;
use domain::{Level, Proposal, Rule, Stamp, Verdict};
use futures_util::{Stream, StreamExt};
use openraft::alias::{SnapshotOf, StoredMembershipOf};
use openraft::entry::RaftEntry;
use openraft::storage::{ApplyResponder, EntryResponder, RaftStateMachine};
use openraft::{EntryPayload, OptionalSend};
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use storage::{AuditedProposal, Batch, Writer};

/// Answers to applied entries, each with the caller that waits for it.
type Answers = Vec<(ApplyResponder<TypeConfig>, EntryAnswer)>;
/// A proposal, and the parts of it that its audit entry needs.
type DecodedProposal = (AuditedProposal, Proposal);

/// The replicated state of this node. openraft owns it and calls it from one task.
#[derive(Clone, Debug)]
pub(crate) struct StateMachine {
    pub(crate) writer: Arc<Writer>,
    pub(crate) shelf: Arc<SnapshotStore>,
    pub(crate) progress: Arc<Progress>,
    pub(crate) clock: Arc<Clock>,
    pub(crate) free_disk_percent: u64,
    /// The newest feature level that this node supports.
    pub(crate) supported: Level,
}

impl StateMachine {
    /// Applies consecutive entries in one batch, and updates the readers. Returns the answers that
    /// the callers must get now.
    pub(crate) fn apply_chunk(
        &self,
        chunk: Vec<EntryResponder<TypeConfig>>,
    ) -> io::Result<Answers> {
        let mut batch = self.writer.begin();
        let mut position = self.position()?;
        let (mut answers, mut bytes) = (Vec::with_capacity(chunk.len()), 0);
        let (entries, mut members) = (chunk.len() as u64, None);
        let mut indexes = Vec::with_capacity(chunk.len());
        let mut was_set_back = false;
        let mut proposals = decode_all(&chunk).into_iter();
        for (entry, responder) in chunk {
            let id = entry.log_id();
            let answer = match entry.payload {
                EntryPayload::Blank => EntryAnswer::Internal,
                EntryPayload::Normal(command) => {
                    // A leader with a slow clock must not set the city's time back.
                    position.at_ms = position.at_ms.max(command.at_ms);
                    if is_planted(Mutant::LocalClock) {
                        position.at_ms = position.at_ms.max(self.clock.stamp());
                    }
                    bytes += command.proposal.len() as u64;
                    let at = Timestamp(position.at_ms);
                    let proposal = proposals.next().expect("one for each command")?;
                    let back_to = proposal.1.command.sets_time_back();
                    let verdict = self.decide(&mut batch, id.index(), at, proposal)?;
                    if let (Some(to), Verdict::Yes { changed: true, .. }) = (back_to, &verdict) {
                        (position.at_ms, was_set_back) = (to.0, true);
                    }
                    EntryAnswer::Verdict(verdict)
                }
                EntryPayload::Membership(membership) => {
                    let stored = StoredMembershipOf::<TypeConfig>::new(Some(id), membership);
                    members = Some(self.members_from(&batch, members, &stored)?);
                    EntryAnswer::Internal
                }
            };
            indexes.push((id.index(), answer != EntryAnswer::Internal));
            position.log_id = wire::log_id(Some(&id));
            answers.extend(responder.map(|r| (r, answer)));
        }
        if let Some(members) = &members {
            batch.set_membership(wire::to_bytes(members));
        }
        batch.set_position(wire::to_bytes(&position));
        let checksums = checksums_of(&mut batch, indexes)?;
        batch.commit().map_err(io::Error::other)?;
        self.progress.checksums.decisions.add(checksums);
        if was_set_back {
            self.clock.reset(position.at_ms);
        }
        self.clock.observe(position.at_ms);
        self.progress.entries_since_snapshot.fetch_add(entries, Ordering::Relaxed);
        self.progress.bytes_since_snapshot.fetch_add(bytes, Ordering::Relaxed);
        self.progress.advance(position.log_id.map_or(0, |id| id.index));
        Ok(answers)
    }

    /// Returns the members of the city after a membership entry, as stored in the state. `before`
    /// is the result of earlier entries in the same chunk.
    fn members_from(
        &self,
        batch: &Batch,
        before: Option<proto::StoredMembership>,
        now: &StoredMembership,
    ) -> io::Result<proto::StoredMembership> {
        let mut members = wire::stored(now);
        // The first release does not store the highest id. Below level 2, all nodes must have the
        // same state as it.
        if Level::of(batch).map_err(io::Error::other)?.has(Rule::HighestNodeId) {
            let before = before.map_or_else(|| self.members(), Ok)?;
            members.highest_node = highest_node(&before).max(highest_node(&members));
        }
        Ok(members)
    }

    /// Passes one entry to the domain and writes the result to the batch.
    fn decide(
        &self,
        batch: &mut Batch,
        index: u64,
        at: Timestamp,
        (audited, proposal): DecodedProposal,
    ) -> io::Result<Verdict> {
        check_entry(&proposal.command, self.supported)?;
        // Read for each entry, since the previous one may have raised the level.
        let level = Level::of(batch).map_err(io::Error::other)?;
        let stamp = Stamp { index, at, level };
        let outcome = domain::apply(batch, &stamp, proposal).map_err(io::Error::other)?;
        let verdict = outcome.verdict.clone();
        batch.record_audited(&stamp, audited, outcome).map_err(io::Error::other)?;
        Ok(verdict)
    }
}

/// Decodes and hashes the proposals of a chunk. Doing this for all of them at once keeps the code
/// in the processor's cache. Each entry has its own result, so that the error of an earlier entry,
/// such as a level that this node does not support, is reported first.
fn decode_all(chunk: &[EntryResponder<TypeConfig>]) -> Vec<io::Result<DecodedProposal>> {
    let mut all = Vec::with_capacity(chunk.len());
    for (entry, _) in chunk {
        let EntryPayload::Normal(command) = &entry.payload else { continue };
        let bytes = &command.proposal;
        let proposal = storage::codec::decode_proposal(bytes).map_err(io::Error::other);
        all.push(proposal.map(|proposal| (AuditedProposal::of(bytes, &proposal), proposal)));
    }
    all
}

/// Returns the index and checksum of each entry. `entries` says for each index whether it is a
/// command. Other entries have the checksum 0.
fn checksums_of(batch: &mut Batch, entries: Vec<(u64, bool)>) -> io::Result<Vec<(u64, u32)>> {
    let mut of_commands = batch.checksums().map_err(io::Error::other)?.iter();
    let mut next = || *of_commands.next().expect("one for each command");
    let with_checksum = |(index, is_command)| (index, if is_command { next() } else { 0 });
    Ok(entries.into_iter().map(with_checksum).collect())
}

impl RaftStateMachine<TypeConfig> for StateMachine {
    type SnapshotData = SnapshotDir;
    type SnapshotBuilder = SnapshotBuilder;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        self.applied()
    }

    async fn apply<S>(&mut self, entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        let mut chunks = entries.ready_chunks(APPLY_CHUNK);
        while let Some(chunk) = chunks.next().await {
            let chunk = chunk.into_iter().collect::<io::Result<Vec<_>>>()?;
            let parts = data::cut(chunk).into_iter().flat_map(|it| self.progress.awaited.cut(it));
            for (part, show) in parts.collect::<Vec<_>>() {
                let this = self.clone();
                let applied = blocking(move || {
                    let is_hashed = part.last().is_some_and(data::is_request);
                    let answers = this.apply_chunk(part)?;
                    if is_hashed {
                        let (index, view) = (this.progress.applied(), this.writer.reader().view());
                        this.progress.checksums.data.begin(index, view);
                    }
                    if let Some(show) = show {
                        let _ = show.send(this.writer.reader().view()); // may be dropped
                    }
                    io::Result::Ok(answers)
                });
                // Sent from here, since on the other thread each answer would wake this one.
                for (responder, answer) in applied.await?? {
                    responder.send(answer); // each caller needs exactly one answer
                }
            }
        }
        Ok(())
    }

    /// Makes a checkpoint for a snapshot. Never runs during an apply, so the checkpoint is exactly
    /// at the last applied entry.
    async fn try_create_snapshot_builder(&mut self, force: bool) -> Option<SnapshotBuilder> {
        let this = self.clone();
        let taken = blocking(move || this.checkpoint(force)).await;
        match taken.and_then(|taken| taken) {
            Ok(builder) => Some(builder),
            Err(error) if force => Some(SnapshotBuilder::Failed(error.to_string())),
            Err(error) => {
                tracing::warn!(%error, "no snapshot could be taken; it will be tried again");
                None
            }
        }
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder {
        self.try_create_snapshot_builder(true).await.expect("a forced one is never put off")
    }

    /// Replaces the state with a received snapshot. The new state is durable and in use on return,
    /// since openraft removes the log next.
    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        received: SnapshotDir,
    ) -> Result<(), io::Error> {
        let (this, meta) = (self.clone(), meta.clone());
        blocking(move || {
            this.install(&meta, received)?;
            this.check_installed()
        })
        .await?
    }

    async fn get_current_snapshot(
        &mut self,
    ) -> Result<Option<SnapshotOf<TypeConfig, SnapshotDir>>, io::Error> {
        Ok(self.shelf.current().map(as_openraft))
    }
}
