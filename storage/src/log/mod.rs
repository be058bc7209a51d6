//! The raft log: column `log` (index, big-endian -> entry) and `meta` (vote, purged, ...).
//!
//! Writes go to the memtable and to the WAL buffer in user space. All waiting writes become durable
//! with a single `write` and a single `fdatasync` (group commit). There is no additional delay,
//! since the next group forms while the disk is busy. Votes and entries share one WAL, so they
//! become durable in the order of the calls. For RocksDB, a thread does this (thread.rs). For the
//! engine in memory, it is a task that takes simulated time (task.rs).

mod durable;
#[cfg(feature = "memory")]
mod task;
mod thread;

use crate::column::Column;
use crate::engine::{Cipher, Database, Disk, RowChanges};
use crate::error::Error;
use crate::mark::{LogExtent, MarkFile};
use durable::{DurableLog, WrittenExtent};
use parking_lot::Mutex;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Key of raft's vote in the column `meta`. The storage does not interpret the keys there, except
/// this one and [`VOTES`], with which it detects a lost vote.
const VOTE: &str = "vote";
const PURGED: &str = "purged";
/// Key of the number of votes that were ever stored.
const VOTES: &str = "storage.votes";
/// Key of the last purged index. With it, the end of an empty log is known without reading raft's
/// marker.
const PURGED_INDEX: &str = "storage.purged_index";
const FORMAT_KEY: &str = "storage.format";
/// Format of a log whose entries are all plain.
const PLAIN_FORMAT: u8 = 1;
/// Format of a log from its first encrypted entry on.
const FORMAT: u8 = 2;
const DOING: &str = "the raft log";

/// Called once, after the `fdatasync` that includes the write, or with its error.
pub type SyncCallback = Box<dyn FnOnce(io::Result<()>) + Send>;

/// The raft log of this node. Cheap to clone.
#[derive(Clone, Debug)]
pub struct LogDb {
    shared: Arc<SharedLog>,
}

#[derive(Debug)]
struct SharedLog {
    // Must be the first field: it has to end, and the database be closed, when the last handle is
    // dropped.
    syncs: Syncs,
    durable: Arc<DurableLog>,
    /// True once this process has stored [`FORMAT`].
    has_stored_format: AtomicBool,
}

/// Background thread or task that syncs the raft log and informs the waiting callers.
#[derive(Debug)]
enum Syncs {
    Thread(thread::SyncThread),
    #[cfg(feature = "memory")]
    Task(Arc<task::SyncTask>),
}

impl Syncs {
    fn start(disk: &Disk, durable: &Arc<DurableLog>) -> Result<Self, Error> {
        Ok(match disk {
            Disk::Rocks(_) => Self::Thread(thread::SyncThread::start(durable.clone())?),
            #[cfg(feature = "memory")]
            Disk::Memory(disk) => Self::Task(task::SyncTask::new(disk.clone(), durable.clone())),
        })
    }
}

impl LogDb {
    /// Opens the log in `dir`. Compares it with the extent that was recorded in the file `mark`, to
    /// find lost data.
    pub(crate) fn open(
        disk: &Disk,
        cipher: &Arc<Cipher>,
        dir: &Path,
        mark: &Path,
    ) -> Result<Self, Error> {
        let database = Database::new(disk.open_log(dir)?, cipher);
        check_format(&database)?;
        let reach = reach_of(&database)?;
        let (mark, promised) = MarkFile::open(mark, reach)?;
        let written = Mutex::new(WrittenExtent { reach, promised, truncations: 0 });
        let durable = Arc::new(DurableLog { database, written, mark });
        let syncs = Syncs::start(disk, &durable)?;
        let has_stored_format = AtomicBool::new(false);
        Ok(Self { shared: Arc::new(SharedLog { syncs, durable, has_stored_format }) })
    }

    /// Returns true if new entries and rows of the state are encrypted.
    pub fn is_encrypted(&self) -> bool {
        self.database().cipher().is_on()
    }

    /// Encrypts from now on, because the next entries belong to a level that the state has not
    /// reached yet.
    pub fn begin_encryption(&self) {
        self.database().cipher().switch_on();
    }

    /// Appends entries. They can be read on return. They are durable only after a later call of
    /// `sync` has completed.
    ///
    /// # Errors
    /// The engine returned an error, or the entries do not directly follow the last one. The node
    /// stops.
    pub async fn append(&self, entries: Vec<(u64, Vec<u8>)>) -> io::Result<()> {
        let Some(end) = entries.last().map(|(index, _)| index + 1) else { return Ok(()) };
        let reach = self.shared.durable.written.lock().reach.end;
        let first = entries[0].0;
        // An empty log can begin at any index.
        let behind = reach > 0 && first > reach;
        if behind || (first..).zip(&entries).any(|(next, (index, _))| *index != next) {
            let what = format!("entries {first}..{end} leave a hole behind {reach}");
            return Err(io::Error::new(io::ErrorKind::InvalidData, what));
        }
        let bytes = entries.iter().map(|(_, value)| size_of::<u64>() + value.len()).sum();
        let mut changes = RowChanges::with_capacity(entries.len(), bytes);
        for (index, value) in &entries {
            changes.put(Column::Log, index.to_be_bytes(), value);
        }
        drop(entries);
        if self.is_encrypted() && !self.shared.has_stored_format.swap(true, Ordering::Relaxed) {
            changes.put(Column::LogMeta, FORMAT_KEY, [FORMAT]);
        }
        self.write(changes).await?;
        self.shared.durable.written.lock().reach.end = end;
        Ok(())
    }

    /// Calls `done` as soon as everything written so far is durable. The engine in memory requires
    /// a tokio runtime with time.
    ///
    /// # Errors
    /// An earlier fsync failed, and the node stops. `done` is then dropped without a call.
    pub fn sync(&self, done: SyncCallback) -> io::Result<()> {
        match &self.shared.syncs {
            Syncs::Thread(thread) => thread.sync(done),
            #[cfg(feature = "memory")]
            Syncs::Task(task) => task.sync(done),
        }
    }

    /// Stores a value in the same WAL as the entries, so that votes and entries become durable in
    /// the order of the calls. Raft's vote must use the key `vote`, since writes of it are counted
    /// to detect a lost vote.
    ///
    /// # Errors
    /// The engine returned an error, and the node stops.
    pub async fn put_meta(&self, key: &'static str, value: Vec<u8>) -> io::Result<()> {
        let votes = self.shared.durable.written.lock().reach.votes + u64::from(key == VOTE);
        let mut changes = RowChanges::default();
        changes.put(Column::LogMeta, key, value);
        if key == VOTE {
            changes.put(Column::LogMeta, VOTES, votes.to_be_bytes());
        }
        self.write(changes).await?;
        if key == VOTE {
            self.shared.durable.written.lock().reach.votes = votes;
        }
        Ok(())
    }

    /// Returns the value that `put_meta` or `purge` has stored under this key.
    ///
    /// # Errors
    /// The engine could not read, and the node stops.
    pub fn get_meta(&self, key: &'static str) -> io::Result<Option<Vec<u8>>> {
        let found = self.database().read(Column::LogMeta, key.as_bytes(), <[u8]>::to_vec);
        found.map_err(told)
    }

    /// Returns the newest entry.
    ///
    /// # Errors
    /// The engine could not read, and the node stops.
    pub fn last(&self) -> io::Result<Option<(u64, Vec<u8>)>> {
        self.newest(1).map(|mut entries| entries.pop())
    }

    /// Returns the newest `count` entries, newest first.
    ///
    /// # Errors
    /// The engine could not read, and the node stops.
    pub fn newest(&self, count: usize) -> io::Result<Vec<(u64, Vec<u8>)>> {
        let moment = self.database().moment();
        let rows = moment.rows_backwards(Column::Log).take(count);
        rows.map(|row| {
            let (key, value) = row.map_err(told)?;
            Ok((index_of(&key)?, value.into_vec()))
        })
        .collect()
    }

    /// Returns the entries of `start..end`, but ends after the one that reaches `max_bytes`.
    ///
    /// # Errors
    /// The engine could not read, and the node stops.
    pub fn read(&self, start: u64, end: u64, max_bytes: usize) -> io::Result<Vec<Vec<u8>>> {
        let (mut out, mut bytes) = (Vec::new(), 0);
        let moment = self.database().moment();
        let end = Some(end.to_be_bytes().to_vec());
        for row in moment.rows(Column::Log, &start.to_be_bytes(), end) {
            let (_, value) = row.map_err(told)?;
            bytes += value.len();
            out.push(value.into_vec());
            if bytes >= max_bytes {
                break;
            }
        }
        Ok(out)
    }

    /// Removes the entry `from` and all after it. Needs no fsync, since the next append uses the
    /// same WAL.
    ///
    /// # Errors
    /// The engine or the mark returned an error, and the node stops.
    pub async fn truncate_from(&self, from: u64) -> io::Result<()> {
        let Some((last, _)) = self.last()? else { return Ok(()) };
        if from > last {
            return Ok(());
        }
        self.shared.durable.lower_mark(from)?;
        let mut changes = RowChanges::default();
        changes.delete_range(Column::Log, from.to_be_bytes(), (last + 1).to_be_bytes());
        self.write(changes).await
    }

    /// Removes the entries `from..=upto`, and in the same batch stores `marker`, raft's record of
    /// the last purged entry. `from` is the index after the previous purge, since range tombstones
    /// that all start at 0 would accumulate.
    ///
    /// # Errors
    /// The engine returned an error, and the node stops.
    pub async fn purge(&self, from: u64, upto: u64, marker: Vec<u8>) -> io::Result<()> {
        let mut changes = RowChanges::default();
        changes.put(Column::LogMeta, PURGED, marker);
        changes.put(Column::LogMeta, PURGED_INDEX, upto.to_be_bytes());
        if from <= upto {
            changes.delete_range(Column::Log, from.to_be_bytes(), (upto + 1).to_be_bytes());
        }
        self.write(changes).await?;
        let mut written = self.shared.durable.written.lock();
        written.reach.end = written.reach.end.max(upto + 1);
        Ok(())
    }

    pub(crate) fn database(&self) -> &Database {
        &self.shared.durable.database
    }

    /// Writes without waiting if possible, and on the blocking pool otherwise. A write stall must
    /// never block a tokio worker.
    async fn write(&self, changes: RowChanges) -> io::Result<()> {
        if self.database().write_at_once(&changes).map_err(told)? {
            return Ok(());
        }
        let durable = self.shared.durable.clone();
        tokio::task::spawn_blocking(move || durable.database.write(&changes))
            .await
            .map_err(io::Error::other)?
            .map_err(told)
    }
}

fn check_format(database: &Database) -> Result<(), Error> {
    let found = database.read(Column::LogMeta, FORMAT_KEY.as_bytes(), <[u8]>::to_vec)?;
    match found.as_deref() {
        None => {
            let mut changes = RowChanges::default();
            changes.put(Column::LogMeta, FORMAT_KEY, [PLAIN_FORMAT]);
            database.write(&changes)
        }
        Some(&[found]) if found > FORMAT => {
            Err(Error::NewerFormat { what: DOING, found, supported: FORMAT })
        }
        Some(&[PLAIN_FORMAT]) => Ok(()),
        Some(&[FORMAT]) => {
            database.cipher().switch_on();
            Ok(())
        }
        Some(other) => {
            Err(Error::Corrupt { what: DOING, detail: format!("its format is {other:?}") })
        }
    }
}

fn reach_of(database: &Database) -> Result<LogExtent, Error> {
    let number = |key: &str| -> Result<Option<u64>, Error> {
        let index = database.read(Column::LogMeta, key.as_bytes(), index_of)?;
        index.transpose().map_err(Error::io(DOING))
    };
    let last = database.moment().rows_backwards(Column::Log).next().transpose()?;
    let last = last.map(|(key, _)| index_of(&key).map_err(Error::io(DOING))).transpose()?;
    let behind = |index: Option<u64>| index.map_or(0, |index| index + 1);
    let end = behind(last).max(behind(number(PURGED_INDEX)?));
    Ok(LogExtent { end, votes: number(VOTES)?.unwrap_or(0) })
}

fn index_of(key: &[u8]) -> io::Result<u64> {
    let index = key.try_into().map(u64::from_be_bytes);
    index.map_err(|_| io::Error::other("a log index is not 8 bytes"))
}

/// Converts an error for openraft, which supports only I/O errors. The text contains the cause.
fn told(error: Error) -> io::Error {
    match error {
        Error::Io { doing, source } => {
            io::Error::new(source.kind(), format!("{doing} failed: {source}"))
        }
        Error::Corrupt { .. }
        | Error::Quarantined { .. }
        | Error::NewerFormat { .. }
        | Error::UnknownColumn { .. }
        | Error::WrongKey
        | Error::LogStopped
        | Error::BehindRetention { .. }
        | Error::Cold(_)
        | Error::Unencodable { .. } => io::Error::other(error),
    }
}
