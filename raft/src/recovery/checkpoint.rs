//! Position of the state in the log, checkpoints of the state, and its replacement by a snapshot of
//! another node.

use crate::log_store::LogStore;
use crate::recovery::snapshot::{SnapshotDir, SnapshotStore, StoredSnapshot};
use crate::recovery::snapshot_turns::BuildGuard;
use crate::settings::FREE_DISK_BYTES;
use crate::state_machine::StateMachine;
use crate::types::{LogId, SnapshotMeta, StoredMembership, TypeConfig};
use crate::wire::{self, proto};
use crate::{disk, world};
use openraft::RaftSnapshotBuilder;
use openraft::alias::SnapshotOf;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;

impl StateMachine {
    /// Returns the last applied entry and the latest time of any entry.
    pub(crate) fn position(&self) -> io::Result<proto::Position> {
        let bytes = self.writer.position().map_err(io::Error::other)?;
        wire::from_bytes(bytes.unwrap_or_default().as_slice())
    }

    /// Returns the members of the city as stored in the state. Empty on a new node.
    pub(crate) fn members(&self) -> io::Result<proto::StoredMembership> {
        let bytes = self.writer.membership().map_err(io::Error::other)?;
        wire::from_bytes(bytes.unwrap_or_default().as_slice())
    }

    pub(crate) fn applied(&self) -> io::Result<(Option<LogId>, StoredMembership)> {
        let bytes = self.writer.membership().map_err(io::Error::other)?;
        let membership = match bytes {
            Some(bytes) => wire::to_stored(wire::from_bytes(bytes.as_slice())?)?,
            None => StoredMembership::default(),
        };
        let applied = wire::to_log_id(self.position()?.log_id.as_ref());
        Ok((applied, membership))
    }

    /// Makes a checkpoint of the applied state. Its manifest is written later, while further
    /// entries are applied.
    pub(crate) fn checkpoint(&self, force: bool) -> io::Result<SnapshotBuilder> {
        let (dir, percent) = (self.writer.data_dir(), self.free_disk_percent / 2);
        if !force && disk::look_at(dir, percent, FREE_DISK_BYTES)?.is_full() {
            return Err(io::Error::other("the disk is almost full"));
        }
        // No entry is applied while a checkpoint waits.
        if !force && self.writer.is_compaction_behind() {
            return Err(io::Error::other("the disk is busy with compactions"));
        }
        let turn = self.shelf.turns.make();
        if turn.is_none() && !force {
            return Err(io::Error::other("one is on its way to another node"));
        }
        let (last_log_id, last_membership) = self.applied()?;
        let meta = SnapshotMeta { last_log_id, last_membership };
        let part = self.shelf.part(&meta)?;
        self.writer.checkpoint(&part).map_err(io::Error::other)?;
        self.progress.entries_since_snapshot.store(0, Ordering::Relaxed);
        self.progress.bytes_since_snapshot.store(0, Ordering::Relaxed);
        Ok(SnapshotBuilder::Taken { machine: self.clone(), part, meta, _turn: turn })
    }

    /// Stores a received snapshot and replaces the state of this node with a copy of it.
    pub(crate) fn install(&self, meta: &SnapshotMeta, received: SnapshotDir) -> io::Result<()> {
        let (_, dir) = self.shelf.adopt(received, meta)?;
        self.writer.install(&dir.path).map_err(io::Error::other)?;
        self.progress.checksums.forget();
        let position = self.position()?;
        let installed = wire::to_log_id(position.log_id.as_ref());
        if installed != meta.last_log_id {
            let what = format!("a snapshot of {:?} holds {installed:?}", meta.last_log_id);
            return Err(io::Error::new(io::ErrorKind::InvalidData, what));
        }
        self.clock.reset(position.at_ms);
        self.progress.entries_since_snapshot.store(0, Ordering::Relaxed);
        self.progress.bytes_since_snapshot.store(0, Ordering::Relaxed);
        self.progress.advance(installed.map_or(0, |id| id.index()));
        Ok(())
    }

    /// If the raft log lacks the last applied entry, as after a power failure, replaces the log up
    /// to that entry with a snapshot.
    ///
    /// Every node applies entries that a majority has on disk, and may flush its state before its
    /// own log is synced. After a power failure the state can then be ahead of the log. The log
    /// ends too early, or it still has entries of a replaced leader, because their removal was not
    /// synced either. The log is removed up to the position of the state, and a snapshot takes its
    /// place. openraft does this only if the log is shorter, and otherwise rejects the log
    /// permanently.
    pub(crate) async fn stand_for_the_log(&self, log: &LogStore) -> io::Result<()> {
        let Some(applied) = self.applied()?.0 else { return Ok(()) };
        if !log.lacks(&applied)? {
            return Ok(());
        }
        let covered = self.shelf.current().and_then(|(meta, _)| meta.last_log_id);
        if covered.map(|id| id.index()) < Some(applied.index()) {
            self.checkpoint(true)?.build_snapshot().await?;
        }
        log.give_way_to(applied).await
    }

    /// Checks that the state on disk is at least as new as the snapshot. Otherwise a power failure
    /// after the log is cut would lose entries.
    fn check_durable(&self, meta: &SnapshotMeta) -> io::Result<()> {
        let bytes = self.writer.durable_position().map_err(io::Error::other)?;
        let position: proto::Position = wire::from_bytes(bytes.unwrap_or_default().as_slice())?;
        let durable = wire::to_log_id(position.log_id.as_ref());
        if durable < meta.last_log_id {
            let what = format!("a snapshot of {:?} with {durable:?} durable", meta.last_log_id);
            return Err(io::Error::other(what));
        }
        Ok(())
    }
}

/// Finishes a snapshot while further entries are applied.
#[derive(Debug)]
pub(crate) enum SnapshotBuilder {
    /// The copy of the state (checkpoint) exists. Its list of files (manifest) must still be
    /// written.
    Taken { machine: StateMachine, part: PathBuf, meta: SnapshotMeta, _turn: Option<BuildGuard> },
    /// The checkpoint was required and could not be made.
    Failed(String),
}

impl RaftSnapshotBuilder<TypeConfig> for SnapshotBuilder {
    type SnapshotData = SnapshotDir;

    /// Stores the snapshot. An error stops the node.
    async fn build_snapshot(&mut self) -> Result<SnapshotOf<TypeConfig, SnapshotDir>, io::Error> {
        let (machine, part, meta) = match self {
            Self::Taken { machine, part, meta, .. } => {
                (machine.clone(), part.clone(), meta.clone())
            }
            Self::Failed(why) => return Err(io::Error::other(why.clone())),
        };
        let done = world::blocking(move || {
            machine.check_durable(&meta)?;
            machine.shelf.put_checkpoint(&part, &meta)
        });
        done.await?.map(as_openraft)
    }
}

pub(crate) fn as_openraft((meta, snapshot): StoredSnapshot) -> SnapshotOf<TypeConfig, SnapshotDir> {
    SnapshotOf::<TypeConfig, SnapshotDir> { meta, snapshot }
}

impl StateMachine {
    /// Opens the stored log and state.
    pub(crate) fn open(
        writer: Arc<storage::Writer>,
        free_disk_percent: u64,
        wall_clock: crate::settings::WallClock,
    ) -> Result<Self, io::Error> {
        use crate::clock::Clock;
        use crate::progress::Progress;
        let bytes = writer.position().map_err(io::Error::other)?;
        let position: proto::Position = wire::from_bytes(bytes.unwrap_or_default().as_slice())?;
        Ok(Self {
            shelf: Arc::new(SnapshotStore::open(writer.data_dir())?),
            progress: Arc::new(Progress::new(position.log_id.map_or(0, |id| id.index))),
            clock: Arc::new(Clock::new(wall_clock, position.at_ms)),
            free_disk_percent,
            supported: domain::Level::NEWEST,
            writer,
        })
    }
}

#[cfg(test)]
mod released;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::WallClock;
    use crate::types::Entry;
    use openraft::StorageHelper;
    use openraft::alias::{EntryOf, LogIdOf};
    use openraft::entry::RaftEntry;
    use openraft::impls::leader_id_adv::LeaderId;
    use openraft::storage::{RaftLogStorage, RaftStateMachine};
    use storage::LogDb;

    fn entry(term: u64, index: u64) -> Entry {
        let leader = LeaderId { term, node_id: 1 };
        EntryOf::<TypeConfig>::new_blank(LogIdOf::<TypeConfig>::new(leader, index))
    }

    async fn append(log: &LogDb, entries: &[Entry]) {
        let rows = entries.iter().map(|entry| (entry.index(), wire::to_bytes(&wire::entry(entry))));
        log.append(rows.collect()).await.unwrap();
        let (done, synced) = tokio::sync::oneshot::channel();
        log.sync(Box::new(move |result| done.send(result).unwrap())).unwrap();
        synced.await.unwrap().unwrap();
    }

    /// Simulates a start after a power failure with this log and a state that has applied these
    /// entries.
    async fn starts(log: &[Entry], applied: &[Entry]) -> (Option<u64>, Option<u64>) {
        let dir = tempfile::tempdir().unwrap();
        let (writer, _reader) = storage::open(dir.path(), &storage::Settings::for_tests()).unwrap();
        let writer = Arc::new(writer);
        append(&writer.log(), log).await;
        let mut machine = StateMachine::open(writer.clone(), 0, WallClock::default()).unwrap();
        let entries = applied.iter().cloned().map(|entry| Ok((entry, None)));
        machine.apply(futures_util::stream::iter(entries)).await.unwrap();
        writer.flush().unwrap();

        // Twice, since the power can fail again during the start.
        for _ in 0..2 {
            let log = LogStore::open(writer.log()).unwrap();
            machine.stand_for_the_log(&log).await.unwrap();
        }
        let mut log = LogStore::open(writer.log()).unwrap();
        // openraft starts with this state and finds nothing to repair.
        StorageHelper::new(&mut log, &mut machine).with_id(1).get_initial_state().await.unwrap();
        let state = log.get_log_state().await.unwrap();
        let index = |id: Option<LogId>| id.map(|id| id.index());
        (index(state.last_log_id), index(state.last_purged_log_id))
    }

    fn run(term: u64, indexes: std::ops::Range<u64>) -> Vec<Entry> {
        indexes.map(|index| entry(term, index)).collect()
    }

    fn then(mut first: Vec<Entry>, rest: Vec<Entry>) -> Vec<Entry> {
        first.extend(rest);
        first
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn start_keeps_a_log_that_contains_all_entries_of_the_state() {
        assert_eq!(starts(&run(1, 0..13), &run(1, 0..8)).await, (Some(12), None));
        assert_eq!(starts(&run(1, 0..13), &[]).await, (Some(12), None));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn start_replaces_a_log_that_ends_before_the_last_applied_entry() {
        assert_eq!(starts(&run(1, 0..8), &run(1, 0..11)).await, (Some(10), Some(10)));
    }

    /// The log on disk still has entries 8 to 12 of a former leader. The entries that replaced them
    /// were applied to the state, but neither they nor the removal was synced.
    #[tokio::test(flavor = "multi_thread")]
    async fn start_replaces_a_log_that_still_has_outdated_entries_of_a_former_leader() {
        let old = run(1, 0..13);
        let applied = then(run(1, 0..8), run(2, 8..11));
        assert_eq!(starts(&old, &applied).await, (Some(10), Some(10)));
        // The log is as long as the state.
        assert_eq!(starts(&old[..11], &applied).await, (Some(10), Some(10)));
        // The replaced leader had the higher term. The next leader was elected without it and
        // committed these entries with an entry of its own term after 10.
        let old = then(run(1, 0..8), run(5, 8..13));
        let applied = then(run(1, 0..8), run(4, 8..11));
        assert_eq!(starts(&old, &applied).await, (Some(10), Some(10)));
    }
}
