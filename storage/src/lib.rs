//! Storage of a node: the raft log, the replicated state, and reads of the state. Only this crate
//! uses RocksDB.
//!
//! There are two engines (engine/): RocksDB, and one in memory (feature `memory`), which loses
//! unsynced data at a crash and is used for simulations.
//!
//! [`open`] returns the only [`Writer`], which is passed to `raft`, and a [`Reader`] for all other
//! code. A reader cannot write, so a change that bypasses the log does not compile.
//!
//! ```text
//! <dir>/raft-log/        the raft log, with a WAL: one fsync for all waiting writes   log/
//! <dir>/raft-log.mark    the length that the log must have at least                  mark.rs
//! <dir>/CURRENT_STATE    the name of the current state                       live_state.rs
//! <dir>/state-<number>/  the state, without a WAL: the raft log replaces it          state.rs
//! ```
//!
//! The values of all rows are encrypted with a key of the city (engine/cipher.rs).
//!
//! A chunk of log entries is applied through a [`Batch`] (view.rs, commit.rs). Each kind of record
//! has a file in `record/`, and column.rs lists where it is stored.

mod audit;
mod books;
mod cache;
mod checkpoint;
pub mod codec;
mod cold;
mod column;
mod commit;
mod committed;
mod compaction;
mod decided;
mod engine;
mod error;
mod feed;
mod fingerprint;
mod folder;
mod leader_reads;
mod lists;
mod live_state;
mod log;
mod mark;
mod money;
mod notices;
mod orders;
mod query;
mod queue;
mod recent_events;
mod record;
mod row;
mod scrub;
mod state;
mod view;

pub use audit::ChainChecked;
pub use books::{HolderGroup, NewestPage};
pub use cold::{BatchBlock, BlockSource, ColdFailure, ColdRows, DatedPicture, PictureClass};
pub use commit::Batch;
pub use compaction::{CompactionStep, OldFiles};
pub use domain::Cursor;
pub use engine::Key;
#[cfg(feature = "memory")]
pub use engine::memory::{MemoryDisk, SyncFault};
#[cfg(feature = "search-files")]
pub use engine::rocks::stored_bytes;
pub use error::Error;
pub use feed::{FEED_PAGE, FeedEvent, FeedPage};
pub use fingerprint::{Fingerprinting, KindPrint};
pub use folder::private_folder;
pub use leader_reads::TASKS;
pub use lists::{
    BanCursor, BanPage, CaseCursor, CasePage, ClaimCursor, ClaimPage, DecisionList, DecisionPage,
    QualityCursor, QualityPage, RatingCursor, RatingPage,
};
pub use log::{LogDb, SyncCallback};
pub use money::{LedgerPlace, UnsettledWork};
pub use notices::{NoticeCursor, NoticePage};
pub use orders::OrderFilter;
pub use query::{Assignments, CityView, ListPosition, MenuGraph, OrderCursor, OrderPage, PAGE};
pub use record::audit::AuditedProposal;
pub use scrub::Scrub;

use column::meta;
use engine::{Cipher, Disk};
use live_state::LiveState;
use std::path::Path;
use std::sync::Arc;

/// Usual size of the state's write buffers, in bytes.
pub const BUFFER_BYTES: usize = 96 << 20;

/// Key and memory limits of storage. RocksDB's write buffers need up to about 250 MiB in addition.
#[derive(Clone, Debug)]
pub struct Settings {
    pub key: Key,
    /// Bytes of cached file blocks.
    pub block_cache_bytes: usize,
    /// Number of cached decoded records of all kinds, about 1 KiB each. Small records count less.
    pub cached_records: usize,
}

impl Settings {
    /// Returns the usual limits.
    pub fn with_key(key: Key) -> Self {
        Self { key, block_cache_bytes: 96 << 20, cached_records: 100_000 }
    }

    /// Returns the usual limits, with the key of a city whose secret is all zeros.
    pub fn for_tests() -> Self {
        Self::with_key(Key::of_city(&[0; 32]))
    }
}

/// Opens the databases in `dir`, or creates them.
///
/// # Errors
/// `Quarantined` if the raft log has lost data that this node had confirmed. `NewerFormat` if a
/// newer release has written the data, `WrongKey` if it has another key. `Corrupt` or `Io` if it
/// cannot be read or another process has opened it.
pub fn open(dir: &Path, settings: &Settings) -> Result<(Writer, Reader), Error> {
    open_with_buffers(dir, settings, BUFFER_BYTES)
}

/// Opens the databases with another size than [`BUFFER_BYTES`]. The buffers of the log and the
/// cache of cold storage change in proportion.
///
/// # Errors
/// As [`open`].
pub fn open_with_buffers(
    dir: &Path,
    settings: &Settings,
    buffer_bytes: usize,
) -> Result<(Writer, Reader), Error> {
    let mut cache = engine::rocks::BlockCache::new(settings.block_cache_bytes);
    cache.buffer_bytes = buffer_bytes;
    open_on(Disk::Rocks(cache), dir, settings, buffer_bytes)
}

/// Returns the largest number of files that an open store needs, for the process's current limit of
/// open files. Raise that limit before the call, since a store takes its share of it when it is
/// opened.
pub fn open_files() -> u64 {
    engine::tuning::open_files()
}

/// Opens the databases on a simulated disk in memory. `dir` contains only checkpoints and two small
/// files (`raft-log.mark` and `CURRENT_STATE`), so it is best on a file system in memory. Dropping
/// the handles makes nothing durable: it is the same as killing the process.
///
/// # Errors
/// As [`open`]. Also `Io` if the databases of `dir` on `disk` are already open.
#[cfg(feature = "memory")]
pub fn open_in_memory(
    disk: &MemoryDisk,
    dir: &Path,
    settings: &Settings,
) -> Result<(Writer, Reader), Error> {
    open_on(Disk::Memory(disk.clone()), dir, settings, BUFFER_BYTES)
}

fn open_on(
    disk: Disk,
    dir: &Path,
    settings: &Settings,
    buffer_bytes: usize,
) -> Result<(Writer, Reader), Error> {
    private_folder(dir).map_err(Error::io("make the data directory"))?;
    let cipher = Arc::new(Cipher::new(settings.key.clone())?);
    let log = LogDb::open(&disk, &cipher, &dir.join("raft-log"), &dir.join("raft-log.mark"))?;
    let live = Arc::new(LiveState::open(dir, disk, cipher, settings.cached_records)?);
    let cold = cold::ColdBlocks::new(buffer_bytes as u64 / 3 * 2);
    let reader = Reader { live, cold: Some(Arc::new(cold)) };
    Ok((Writer { log, reader: reader.clone() }, reader))
}

/// The only handle that can write to the databases. It is passed to `raft`.
#[derive(Debug)]
pub struct Writer {
    log: LogDb,
    reader: Reader,
}

impl Writer {
    /// Returns the raft log.
    pub fn log(&self) -> LogDb {
        self.log.clone()
    }

    /// Returns the key that encrypts the databases.
    pub fn key(&self) -> &Key {
        self.log.database().cipher().key()
    }

    /// Returns a handle for reading.
    pub fn reader(&self) -> Reader {
        self.reader.clone()
    }

    /// Returns the last applied position in the log, in raft's own encoding.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn position(&self) -> Result<Option<Vec<u8>>, Error> {
        self.reader.live.state().meta(meta::POSITION)
    }

    /// Returns the members of the city at the last applied position, in raft's own encoding.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn membership(&self) -> Result<Option<Vec<u8>>, Error> {
        self.reader.live.state().meta(meta::MEMBERSHIP)
    }

    /// Returns the position that would remain after a power failure. The log after it must be kept.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn durable_position(&self) -> Result<Option<Vec<u8>>, Error> {
        self.reader.live.state().durable_meta(meta::POSITION)
    }

    /// Begins to apply a chunk of log entries. Only one batch may exist at a time.
    pub fn begin(&self) -> Batch {
        Batch::begin(self.reader.live.clone())
    }

    /// Makes all committed data durable. Blocks until the disk has finished, so do not call it in
    /// async code.
    ///
    /// # Errors
    /// The disk returned an error, and the node must stop.
    pub fn flush(&self) -> Result<(), Error> {
        self.reader.live.state().flush()
    }

    /// Returns true if a checkpoint could have to wait for a compaction, which can take minutes.
    pub fn is_compaction_behind(&self) -> bool {
        self.reader.live.state().engine().is_compaction_behind()
    }

    /// Writes a durable checkpoint of all committed data to `to`, which must not exist. Blocks for
    /// some milliseconds after a flush, and longer without one.
    ///
    /// # Errors
    /// The disk returned an error. The content of `to` is no valid checkpoint.
    pub fn checkpoint(&self, to: &Path) -> Result<(), Error> {
        checkpoint::checkpoint(&self.reader.live.state(), to)
    }

    /// Replaces the state with the one in `snapshot`, a checkpoint that is not changed. Durable on
    /// return. Open views continue to read the old state, which is deleted after the last of them
    /// is dropped.
    ///
    /// # Errors
    /// The disk returned an error, or the snapshot cannot be opened. The old state stays in use.
    pub fn install(&self, snapshot: &Path) -> Result<(), Error> {
        self.reader.live.install(snapshot)
    }

    /// Returns the directory of the databases. raft stores its snapshots there too.
    pub fn data_dir(&self) -> &Path {
        self.reader.live.root()
    }
}

/// Handle that can only read the databases. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Reader {
    live: Arc<LiveState>,
    /// `None` if its views are only [recent](CityView::recent).
    cold: Option<Arc<cold::ColdBlocks>>,
}

impl Reader {
    /// Returns a consistent view of the current state. Take one for each request, after any read
    /// barrier.
    pub fn view(&self) -> CityView {
        CityView { committed: self.live.committed(), cold: self.cold.clone() }
    }

    /// Returns a reader whose views are [recent](CityView::recent) and never wait for cold storage.
    #[must_use]
    pub fn recent(&self) -> Self {
        Self { live: Arc::clone(&self.live), cold: None }
    }

    /// Lets all readers of this store read cold storage. Only the first call has an effect.
    pub fn attach_cold(&self, source: BlockSource) {
        if let Some(cold) = &self.cold {
            cold.attach(source);
        }
    }

    /// Returns the last applied position in the log, in raft's own encoding.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn applied_bytes(&self) -> Result<Option<Vec<u8>>, Error> {
        self.view().applied_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn writer_reader_and_views_can_be_sent_between_threads() {
        fn shared<T: Send + Sync>() {}
        fn moved<T: Send>() {}
        shared::<Writer>();
        shared::<Reader>();
        shared::<LogDb>();
        shared::<CityView>();
        moved::<Batch>();
    }
}
