//! Simulated disk of the databases in memory. It outlives the process that wrote to it, loses at a
//! crash what a real disk may lose, and fails on request.

use super::{Tables, file};
use crate::engine::RowChanges;
use crate::error::Error;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

/// File that marks the directory of a database in memory. If the directory is removed, the
/// database's rows are dropped too.
const MARKER: &str = "IN_MEMORY";
/// Shortest and longest duration of a simulated sync, by default.
const USUAL_SYNC: (Duration, Duration) = (Duration::from_micros(200), Duration::from_millis(2));

/// Disk of one simulated node. Cheap to clone. All clones are the same disk, which outlives the
/// node.
#[derive(Clone, Debug)]
pub struct MemoryDisk {
    inner: Arc<Mutex<Inner>>,
}

/// Error of the next sync of a log or flush of a state. The node must stop after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SyncFault {
    /// `EIO`: the kernel accepted the bytes, and it is unknown which of them are on disk.
    Io,
    /// `ENOSPC`: the kernel did not accept the bytes.
    NoSpace,
}

#[derive(Debug)]
struct Inner {
    databases: BTreeMap<PathBuf, DatabaseImage>,
    /// Number of crashes. Handles from before a crash cannot write any more.
    life: u64,
    next_fault: Option<SyncFault>,
    /// Whether the disk has an unreadable sector.
    bad_sector: bool,
    sync_takes: (Duration, Duration),
    random: Random,
}

/// Data of one database: durable, and not yet durable.
#[derive(Debug)]
struct DatabaseImage {
    kind: DatabaseKind,
    durable: Tables,
    /// Writes that the kernel has accepted but not synced. After a power failure, only an initial
    /// part of this list remains.
    written: Vec<RowChanges>,
    /// Number of writes at the start of `written` that the running sync makes durable.
    syncing: usize,
    /// Writes in the memory of the process, which are lost when it ends.
    buffered: Vec<RowChanges>,
    /// Whether an error has occurred. Nothing is written then until the database is opened again.
    broken: bool,
    open: bool,
}

/// Kind of a database, which decides when its writes are durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DatabaseKind {
    /// Every write is durable after the next sync.
    Log,
    /// All writes together are durable after the next flush.
    State,
}

impl MemoryDisk {
    /// Creates an empty disk. The seed determines the duration of each sync.
    pub fn new(seed: u64) -> Self {
        let inner = Inner {
            databases: BTreeMap::new(),
            life: 0,
            next_fault: None,
            bad_sector: false,
            sync_takes: USUAL_SYNC,
            random: Random(seed),
        };
        Self { inner: Arc::new(Mutex::new(inner)) }
    }

    /// Simulates a killed process. Data in its memory is lost, and data that the kernel has
    /// accepted remains. Existing handles cannot write any more. Returns the number of lost writes
    /// of the log.
    pub fn kill(&self) -> usize {
        self.crash(|written| written)
    }

    /// Simulates a power failure. Of the writes that the kernel has accepted but not synced, only
    /// the first ones remain. `random` determines their number. Existing handles cannot write any
    /// more. Returns the number of lost writes of the log.
    pub fn power_loss(&self, random: &mut impl FnMut() -> u64) -> usize {
        self.crash(|written| match written {
            0 => 0,
            some => (random() % (some as u64 + 1)) as usize,
        })
    }

    fn crash(&self, mut survive: impl FnMut(usize) -> usize) -> usize {
        let mut inner = self.inner.lock();
        inner.life += 1;
        let mut lost = 0;
        for stored in inner.databases.values_mut() {
            let kept = survive(stored.written.len());
            lost += stored.written.len() - kept + stored.buffered.len();
            stored.written.truncate(kept);
            stored.close();
        }
        lost
    }

    /// Makes the next sync of the log, or flush of the state, fail with this error. The one after
    /// it, which requires a restart of the node, succeeds.
    pub fn fail_next_sync(&self, fault: SyncFault) {
        self.inner.lock().next_fault = Some(fault);
    }

    /// Adds an unreadable sector. Only a complete read of the database finds it.
    pub fn lose_a_sector(&self) {
        self.inner.lock().bad_sector = true;
    }

    /// Whether a requested error has not occurred yet.
    pub fn fault_is_waiting(&self) -> bool {
        self.inner.lock().next_fault.is_some()
    }

    /// Sets the shortest and the longest duration of later syncs of the log.
    pub fn let_syncs_take(&self, shortest: Duration, longest: Duration) {
        self.inner.lock().sync_takes = (shortest, longest.max(shortest));
    }

    /// Returns the duration of the sync that begins now.
    pub(crate) fn sync_time(&self) -> Duration {
        let mut inner = self.inner.lock();
        let (shortest, longest) = inner.sync_takes;
        let micros = (longest - shortest).as_micros() as u64;
        shortest + Duration::from_micros(inner.random.next() % (micros + 1))
    }

    /// Opens a database for a new process. Returns its handle and the data that remains after a
    /// crash.
    pub(super) fn open(
        &self,
        dir: &Path,
        kind: DatabaseKind,
        create: bool,
    ) -> Result<(Handle, Tables), Error> {
        const DOING: &str = "open a database in memory";
        let mut inner = self.inner.lock();
        // Rows whose directory was removed are removed too.
        inner.databases.retain(|path, _| path.join(MARKER).is_file());
        if !inner.databases.contains_key(dir) {
            if !create {
                let source = io::Error::from(io::ErrorKind::NotFound);
                return Err(Error::Io { doing: DOING, source });
            }
            fs::create_dir_all(dir).map_err(Error::io(DOING))?;
            inner.add(dir, kind, Tables::default()).map_err(Error::io(DOING))?;
        }
        let life = inner.life;
        let stored = inner.databases.get_mut(dir).expect("it was added");
        if stored.open {
            let source = io::Error::other("another handle has it open");
            return Err(Error::Io { doing: DOING, source });
        }
        stored.recover();
        stored.open = true;
        let handle = Handle { disk: self.clone(), path: dir.to_owned(), life };
        Ok((handle, stored.durable.clone()))
    }
}

/// Copies a checkpoint to a new database.
pub(crate) fn copy_checkpoint(disk: &MemoryDisk, from: &Path, to: &Path) -> io::Result<()> {
    let tables = file::read(from)?;
    fs::create_dir(to)?;
    disk.inner.lock().add(to, DatabaseKind::State, tables)
}

impl Inner {
    fn add(&mut self, dir: &Path, kind: DatabaseKind, durable: Tables) -> io::Result<()> {
        fs::write(dir.join(MARKER), "the rows are in the memory of a simulation\n")?;
        let stored = DatabaseImage {
            kind,
            durable,
            written: Vec::new(),
            syncing: 0,
            buffered: Vec::new(),
            broken: false,
            open: false,
        };
        self.databases.insert(dir.to_owned(), stored);
        Ok(())
    }
}

impl DatabaseImage {
    /// Makes the remaining writes durable, as RocksDB does at its start: it writes them to a new
    /// table and syncs it.
    fn recover(&mut self) {
        for changes in self.written.drain(..) {
            self.durable.apply(&changes);
        }
        self.syncing = 0;
        self.broken = false;
    }

    /// Discards the data that is lost when the process ends.
    fn close(&mut self) {
        self.buffered.clear();
        self.open = false;
    }

    fn check(&self) -> io::Result<()> {
        if self.broken { Err(io::Error::other("an earlier sync failed")) } else { Ok(()) }
    }

    fn fail(&mut self, fault: SyncFault) -> io::Error {
        self.broken = true;
        match fault {
            SyncFault::Io => io::Error::other("input/output error"),
            SyncFault::NoSpace => io::Error::from(io::ErrorKind::StorageFull),
        }
    }
}

/// An open database, valid for one run of the process.
#[derive(Debug)]
pub(super) struct Handle {
    disk: MemoryDisk,
    path: PathBuf,
    life: u64,
}

impl Handle {
    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Returns an error if the disk has an unreadable sector. Called by complete reads.
    pub(super) fn check_sectors(&self) -> io::Result<()> {
        match self.disk.inner.lock().bad_sector {
            true => Err(io::Error::other("input/output error")),
            false => Ok(()),
        }
    }

    fn with<R>(
        &self,
        doing: &'static str,
        act: impl FnOnce(&mut DatabaseImage, &mut Option<SyncFault>) -> io::Result<R>,
    ) -> Result<R, Error> {
        let mut inner = self.disk.inner.lock();
        let Inner { databases, life, next_fault, .. } = &mut *inner;
        let stored = databases.get_mut(&self.path).filter(|_| *life == self.life);
        let Some(stored) = stored else {
            let source = io::Error::other("the process that opened it was killed");
            return Err(Error::Io { doing, source });
        };
        act(stored, next_fault).map_err(Error::io(doing))
    }

    pub(super) fn durable<R>(&self, look: impl FnOnce(&Tables) -> R) -> Result<R, Error> {
        self.with("read what is durable", |stored, _| Ok(look(&stored.durable)))
    }

    pub(super) fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        self.with("write rows", |stored, _| {
            stored.check()?;
            match stored.kind {
                DatabaseKind::Log => stored.buffered.push(changes.clone()),
                DatabaseKind::State => {}
            }
            Ok(())
        })
    }

    pub(super) fn begin_sync(&self) -> Result<(), Error> {
        self.with("sync the raft log", |stored, next_fault| {
            stored.check()?;
            match next_fault.take() {
                Some(SyncFault::NoSpace) => return Err(stored.fail(SyncFault::NoSpace)),
                Some(SyncFault::Io) => {
                    stored.written.append(&mut stored.buffered);
                    return Err(stored.fail(SyncFault::Io));
                }
                None => {}
            }
            stored.written.append(&mut stored.buffered);
            stored.syncing = stored.written.len();
            Ok(())
        })
    }

    pub(super) fn end_sync(&self) -> Result<(), Error> {
        self.with("sync the raft log", |stored, _| {
            let synced = std::mem::take(&mut stored.syncing);
            for changes in stored.written.drain(..synced) {
                stored.durable.apply(&changes);
            }
            Ok(())
        })
    }

    pub(super) fn flush(&self, tables: &Tables) -> Result<(), Error> {
        self.with("flush the state", |stored, next_fault| {
            stored.check()?;
            if let Some(fault) = next_fault.take() {
                return Err(stored.fail(fault));
            }
            stored.durable = tables.clone();
            Ok(())
        })
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        let mut inner = self.disk.inner.lock();
        if inner.life == self.life
            && let Some(stored) = inner.databases.get_mut(&self.path)
        {
            stored.close();
        }
    }
}

/// SplitMix64: returns the same numbers for the same seed on every machine.
#[derive(Debug)]
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }
}
