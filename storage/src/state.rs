//! A database with the replicated state. It has no WAL, since the raft log replaces it. All columns
//! are flushed together, and each batch contains the applied position together with its effects.

use crate::cache::RecordCache;
use crate::column::{Column, meta};
use crate::commit::Store;
use crate::engine::{Cipher, Database, Disk, Engine, RowChanges};
use crate::error::Error;
use crate::queue::Queues;
use crate::record::Record;
use domain::Rule;
use domain::audit::GENESIS;
use domain::level::CityLevel;
use domain::sealed::Digest;
use parking_lot::Mutex;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

/// Version of the columns and the form of their keys. Increased with a new level of the city when a
/// key changes its form, but not for a new [`KeyKind`](crate::column::KeyKind). An older release
/// rejects a state with a newer layout.
const LAYOUT: u8 = 1;
const WHAT: &str = "the state";

#[derive(Debug)]
pub(crate) struct State {
    database: Database,
    pub(crate) hot: RecordCache,
    pub(crate) queues: Queues,
    /// Hash of the last entry in the audit chain.
    audit_head: Mutex<Digest>,
    /// Number of commits since the database was opened. Readers use it to decide which cached
    /// records match their view.
    version: AtomicU64,
    /// Emptied buffers of the last batch, for the next one.
    pub(crate) spare: Mutex<Store>,
    // Must be the last field, so that the database is closed before the directory is removed.
    dir: StateDir,
}

/// Directory of a database. It is removed after a snapshot has replaced the database and the last
/// reader has ended.
#[derive(Debug)]
struct StateDir {
    path: PathBuf,
    superseded: AtomicBool,
}

impl State {
    /// Opens the state. Creates an empty one only if `create` is true, since a lost state must not
    /// become an empty city.
    pub(crate) fn open(
        dir: &Path,
        create: bool,
        disk: &Disk,
        cipher: &Arc<Cipher>,
        cached_records: usize,
    ) -> Result<Self, Error> {
        let state = Self {
            database: Database::new(disk.open_state(dir, create)?, cipher),
            hot: RecordCache::new(cached_records),
            queues: Queues::new(),
            audit_head: Mutex::new(GENESIS),
            version: AtomicU64::new(0),
            spare: Mutex::default(),
            dir: StateDir { path: dir.to_owned(), superseded: AtomicBool::new(false) },
        };
        state.check_layout()?;
        state.follow_level(state.load::<CityLevel>(())?.as_deref());
        if let Some(bytes) = state.meta(meta::AUDIT_HEAD)? {
            state.set_audit_head(digest(&bytes)?);
        }
        Ok(state)
    }

    fn check_layout(&self) -> Result<(), Error> {
        match self.meta(meta::FORMAT)?.as_deref() {
            None => {
                let mut changes = RowChanges::default();
                changes.put(Column::Meta, meta::FORMAT, [LAYOUT]);
                self.write(&changes)
            }
            Some(&[LAYOUT]) => Ok(()),
            Some(&[found]) if found > LAYOUT => {
                Err(Error::NewerFormat { what: WHAT, found, supported: LAYOUT })
            }
            Some(other) => {
                Err(Error::Corrupt { what: WHAT, detail: format!("its layout is {other:?}") })
            }
        }
    }

    /// Encrypts all later writes if the city has this level. Below it, nodes of the release before
    /// must be able to read the files.
    pub(crate) fn follow_level(&self, raised: Option<&CityLevel>) {
        if raised.is_some_and(|raised| raised.level.has(Rule::EncryptedStorage)) {
            self.database.cipher().switch_on();
        }
    }

    /// Returns the name of the directory, which differs after a snapshot has replaced the state.
    pub(crate) fn name(&self) -> String {
        self.dir.path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    }

    pub(crate) fn audit_head(&self) -> Digest {
        *self.audit_head.lock()
    }

    pub(crate) fn set_audit_head(&self, head: Digest) {
        *self.audit_head.lock() = head;
    }

    pub(crate) fn engine(&self) -> &Engine {
        self.database.engine()
    }

    pub(crate) fn database(&self) -> &Database {
        &self.database
    }

    /// Returns the current record. Only the writer may call this, since it fills the cache.
    pub(crate) fn load<T: Record>(&self, key: T::Key) -> Result<Option<Arc<T>>, Error> {
        let shelf = T::shelf(&self.hot);
        if let Some(cached) = shelf.now(key) {
            return Ok(cached);
        }
        let found = self.database.read(T::COLUMN, T::row(key).as_ref(), T::of_bytes)?;
        let found = found.transpose()?.map(Arc::new);
        if found.is_some() || T::USUALLY_ABSENT {
            shelf.keep(key, self.version(), found.clone());
        }
        Ok(found)
    }

    pub(crate) fn get(
        &self,
        column: Column,
        key: impl AsRef<[u8]>,
    ) -> Result<Option<Vec<u8>>, Error> {
        self.database.read(column, key.as_ref(), <[u8]>::to_vec)
    }

    pub(crate) fn meta(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        self.get(Column::Meta, name)
    }

    /// Reads the key `name` of the `meta` column as it is on disk, without writes that a power
    /// failure would lose.
    pub(crate) fn durable_meta(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        self.engine().durable(Column::Meta, name.as_bytes())
    }

    /// Writes changes. Readers see them at once. They are durable after the next flush, and until
    /// then they can be restored from the raft log.
    pub(crate) fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        self.database.write(changes)
    }

    /// Counts a commit, and returns the new version.
    pub(crate) fn next_version(&self) -> u64 {
        self.version.fetch_add(1, Ordering::SeqCst) + 1
    }

    pub(crate) fn version(&self) -> u64 {
        self.version.load(Ordering::SeqCst)
    }

    /// Flushes all columns atomically, so that a restart continues from the applied index.
    pub(crate) fn flush(&self) -> Result<(), Error> {
        self.engine().flush()
    }

    /// Removes the directory of this state as soon as its last reader has ended.
    pub(crate) fn supersede(&self) {
        self.dir.superseded.store(true, Ordering::Relaxed);
    }
}

fn digest(bytes: &[u8]) -> Result<Digest, Error> {
    bytes.try_into().map(Digest).map_err(|_| Error::Corrupt {
        what: "the head of the audit chain",
        detail: format!("{} bytes", bytes.len()),
    })
}

impl Drop for StateDir {
    fn drop(&mut self) {
        if !*self.superseded.get_mut() {
            return;
        }
        if let Err(error) = std::fs::remove_dir_all(&self.path) {
            // The next start removes the remaining files.
            tracing::warn!(
                %error, dir = %self.path.display(),
                "an old copy of the data could not be deleted; the next start will try again"
            );
        }
    }
}
