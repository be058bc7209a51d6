//! Storage engines: a database with columns, on RocksDB or in memory for simulations.
//!
//! The engine in memory does nothing in the background, loses data at a crash that was not made
//! durable, and fails on request. Both engines guarantee that a write is visible completely or not
//! at all, that an [`EngineSnapshot`] does not change, and that flushed data remains after a power
//! failure. A program that uses only one engine has no cost for the choice, since an enum with one
//! variant needs no branch.
//!
//! The rest of the crate uses an engine through a [`Database`], which encrypts its rows.

mod background;
mod changes;
mod cipher;
mod compression;
mod database;
#[cfg(all(test, feature = "memory"))]
mod equivalence;
#[cfg(feature = "memory")]
pub(crate) mod memory;
pub(crate) mod rocks;
pub(crate) mod tuning;

pub(crate) use changes::{RowChange, RowChanges};
pub(crate) use cipher::Cipher;
pub use cipher::Key;
pub(crate) use database::{Database, DatabaseSnapshot, DecryptedRows};

use crate::column::Column;
use crate::error::Error;
use std::io;
use std::path::Path;

/// A key and its value.
pub(crate) type KeyValue = (Box<[u8]>, Box<[u8]>);

/// Location of the databases, with the resources that all databases of one process share. Cheap to
/// clone.
#[derive(Clone)]
pub(crate) enum Disk {
    Rocks(rocks::BlockCache),
    #[cfg(feature = "memory")]
    Memory(memory::MemoryDisk),
}

impl Disk {
    /// Opens the raft log in `dir`. Creates it if it does not exist.
    pub(crate) fn open_log(&self, dir: &Path) -> Result<Engine, Error> {
        Ok(match self {
            Self::Rocks(cache) => {
                Engine::Rocks(rocks::RocksEngine::open_log(dir, cache.buffer_bytes)?)
            }
            #[cfg(feature = "memory")]
            Self::Memory(disk) => {
                let kind = memory::DatabaseKind::Log;
                Engine::Memory(memory::MemoryEngine::open(disk, dir, kind, true)?)
            }
        })
    }

    /// Opens the state in `dir`. Creates an empty one only if `create` is true.
    pub(crate) fn open_state(&self, dir: &Path, create: bool) -> Result<Engine, Error> {
        Ok(match self {
            Self::Rocks(cache) => {
                Engine::Rocks(rocks::RocksEngine::open_state(dir, create, cache)?)
            }
            #[cfg(feature = "memory")]
            Self::Memory(disk) => {
                let kind = memory::DatabaseKind::State;
                Engine::Memory(memory::MemoryEngine::open(disk, dir, kind, create)?)
            }
        })
    }

    /// Copies a checkpoint to a durable directory that can be opened for writing. The checkpoint is
    /// not changed.
    pub(crate) fn copy_checkpoint(&self, from: &Path, to: &Path) -> io::Result<()> {
        match self {
            Self::Rocks(_) => rocks::copy_checkpoint(from, to),
            #[cfg(feature = "memory")]
            Self::Memory(disk) => memory::copy_checkpoint(disk, from, to),
        }
    }
}

/// An open database. Its directory can be opened again after this is dropped.
#[derive(Debug)]
pub(crate) enum Engine {
    Rocks(rocks::RocksEngine),
    #[cfg(feature = "memory")]
    Memory(memory::MemoryEngine),
}

/// Calls a method of the engine that is in use.
macro_rules! ask {
    ($asked:expr, $engine:ident => $answer:expr) => {
        match $asked {
            Self::Rocks($engine) => $answer,
            #[cfg(feature = "memory")]
            Self::Memory($engine) => $answer,
        }
    };
}

impl Engine {
    /// Passes the newest value of a key to `with`, without a copy.
    fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        ask!(self, engine => engine.read(column, key, with))
    }

    /// Returns the value of a key of the state that would remain after a power failure.
    pub(crate) fn durable(&self, column: Column, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        ask!(self, engine => engine.durable(column, key))
    }

    /// Returns a consistent view of all current rows.
    fn moment(&self) -> EngineSnapshot<'_> {
        match self {
            Self::Rocks(engine) => EngineSnapshot::Rocks(engine.moment()),
            #[cfg(feature = "memory")]
            Self::Memory(engine) => EngineSnapshot::Memory(engine.moment()),
        }
    }

    /// Writes changes. They are visible at once, and durable after the next flush of a state or
    /// sync of a log. Waits while the engine is overloaded.
    fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        ask!(self, engine => engine.write(changes))
    }

    /// Writes changes if that is possible without waiting. Otherwise it writes nothing and returns
    /// false.
    fn write_at_once(&self, changes: &RowChanges) -> Result<bool, Error> {
        ask!(self, engine => engine.write_at_once(changes))
    }

    /// Passes all buffered writes of a log to the kernel.
    pub(crate) fn begin_sync(&self) -> Result<(), Error> {
        ask!(self, engine => engine.begin_sync())
    }

    /// Makes the writes durable that `begin_sync` has passed to the kernel. After an error, it must
    /// never be called again.
    pub(crate) fn end_sync(&self) -> Result<(), Error> {
        ask!(self, engine => engine.end_sync())
    }

    /// Makes the current data of all columns of a state durable, atomically.
    pub(crate) fn flush(&self) -> Result<(), Error> {
        ask!(self, engine => engine.flush())
    }

    /// Returns true if a checkpoint could have to wait for a compaction.
    pub(crate) fn is_compaction_behind(&self) -> bool {
        match self {
            Self::Rocks(engine) => engine.is_compaction_behind(),
            #[cfg(feature = "memory")]
            Self::Memory(_) => false,
        }
    }

    /// Flushes, and writes a checkpoint to `to`, which must not exist.
    pub(crate) fn checkpoint(&self, to: &Path) -> Result<(), Error> {
        ask!(self, engine => engine.checkpoint(to))
    }

    /// Returns the first damage that a read has found since the database was opened.
    pub(crate) fn damage(&self) -> Option<&str> {
        ask!(self, engine => engine.damage())
    }

    /// Returns RocksDB. `None` for the engine in memory, which has no files to compact.
    pub(crate) fn rocks(&self) -> Option<&rocks::RocksEngine> {
        match self {
            Self::Rocks(engine) => Some(engine),
            #[cfg(feature = "memory")]
            Self::Memory(_) => None,
        }
    }
}

/// Consistent view of all rows at one moment.
#[derive(Debug)]
enum EngineSnapshot<'a> {
    Rocks(rocks::RocksSnapshot<'a>),
    #[cfg(feature = "memory")]
    Memory(memory::MemorySnapshot<'a>),
}

impl EngineSnapshot<'_> {
    /// Passes the value of a key to `with`, without a copy.
    fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        ask!(self, moment => moment.read(column, key, with))
    }

    /// Returns the rows of a column from `from` up to but not including `end`. In a column with
    /// prefixes, a range within one prefix is faster.
    fn rows(&self, column: Column, from: &[u8], end: Option<Vec<u8>>) -> Rows<'_> {
        match self {
            Self::Rocks(moment) => Rows::Rocks(moment.rows(column, from, end)),
            #[cfg(feature = "memory")]
            Self::Memory(moment) => Rows::Memory(moment.rows(column, from, end)),
        }
    }

    /// Returns the rows of a column from `from` on, without keeping them in the cache.
    fn rows_once(&self, column: Column, from: &[u8]) -> Rows<'_> {
        match self {
            Self::Rocks(moment) => Rows::Rocks(moment.rows_once(column, from)),
            #[cfg(feature = "memory")]
            Self::Memory(moment) => Rows::MemoryOnce(Box::new(moment.rows_once(column, from))),
        }
    }

    /// Returns all rows of a column in reverse order.
    fn rows_backwards(&self, column: Column) -> Rows<'_> {
        match self {
            Self::Rocks(moment) => Rows::Rocks(moment.rows_backwards(column)),
            #[cfg(feature = "memory")]
            Self::Memory(moment) => Rows::Memory(moment.rows_backwards(column)),
        }
    }
}

/// Iterator over the rows of an [`EngineSnapshot`].
enum Rows<'a> {
    Rocks(rocks::RocksRows<'a>),
    #[cfg(feature = "memory")]
    Memory(memory::MemoryRows<'a>),
    #[cfg(feature = "memory")]
    MemoryOnce(Box<dyn Iterator<Item = Result<KeyValue, Error>> + 'a>),
}

impl Iterator for Rows<'_> {
    type Item = Result<KeyValue, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        match self {
            Self::Rocks(rows) => rows.next(),
            #[cfg(feature = "memory")]
            Self::Memory(rows) => rows.next().map(Ok),
            #[cfg(feature = "memory")]
            Self::MemoryOnce(rows) => rows.next(),
        }
    }
}
