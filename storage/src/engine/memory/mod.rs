//! Storage engine in memory, for simulations. It is deterministic: it has no threads and no clock,
//! and its rows are ordered by key. Data that was not made durable is lost at a crash.
//!
//! ```text
//! state:  a write ──> rows of the process ──flush──> durable rows
//! log:    a write ──> buffered, user space ──sync begins──> written, kernel ──sync ends──> durable
//! ```
//!
//! Same behaviour as RocksDB:
//!
//! - A killed process loses the buffer of its log, because the WAL is flushed manually.
//! - After a power failure, the first writes that the kernel has accepted remain, in order. Records
//!   are complete, since recovery stops at the first torn one.
//! - Opening a database makes the remaining data durable.
//! - After a failed sync, nothing more is written.
//!
//! Unlike RocksDB, it never flushes a state by itself, neither in the background nor on closing.
//! Dropping a handle is the same as killing the process.

mod disk;
mod file;

pub(crate) use disk::{DatabaseKind, copy_checkpoint};
pub use disk::{MemoryDisk, SyncFault};

use crate::column::Column;
use crate::engine::{KeyValue, RowChange, RowChanges};
use crate::error::Error;
use disk::Handle;
use parking_lot::Mutex;
use rpds::RedBlackTreeMapSync;
use std::fmt;
use std::ops::{Bound, RangeBounds};
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// Rows of one column. A copy is cheap and independent of the original.
type ColumnRows = RedBlackTreeMapSync<Box<[u8]>, Box<[u8]>>;

/// Rows of all columns. A copy is cheap and independent of the original.
#[derive(Clone)]
pub(crate) struct Tables(Arc<[ColumnRows; Column::COUNT]>);

impl Default for Tables {
    fn default() -> Self {
        Self(Arc::new(std::array::from_fn(|_| ColumnRows::new_sync())))
    }
}

impl fmt::Debug for Tables {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} rows", self.0.iter().map(ColumnRows::size).sum::<usize>())
    }
}

impl Tables {
    fn of(&self, column: Column) -> &ColumnRows {
        &self.0[column as usize]
    }

    fn of_mut(&mut self, column: Column) -> &mut ColumnRows {
        &mut Arc::make_mut(&mut self.0)[column as usize]
    }

    fn put(&mut self, column: Column, key: &[u8], value: &[u8]) {
        self.of_mut(column).insert_mut(key.into(), value.into());
    }

    fn apply(&mut self, changes: &RowChanges) {
        for change in changes.iter() {
            match change {
                RowChange::Put { column, key, value } => self.put(column, key, value),
                RowChange::Delete { column, key } => {
                    self.of_mut(column).remove_mut(key);
                }
                RowChange::DeleteRange { column, from, end } => {
                    let gone = rows(self.of(column), from, Some(end.to_vec()));
                    let gone: Vec<_> = gone.map(|(key, _)| key).collect();
                    for key in gone {
                        self.of_mut(column).remove_mut(&*key);
                    }
                }
            }
        }
    }
}

/// A range of keys: from `from` up to but not including `end`.
struct Stretch {
    from: Vec<u8>,
    end: Option<Vec<u8>>,
}

impl RangeBounds<[u8]> for Stretch {
    fn start_bound(&self) -> Bound<&[u8]> {
        Bound::Included(&self.from)
    }

    fn end_bound(&self) -> Bound<&[u8]> {
        self.end.as_deref().map_or(Bound::Unbounded, Bound::Excluded)
    }
}

fn rows<'a>(table: &'a ColumnRows, from: &[u8], end: Option<Vec<u8>>) -> MemoryRows<'a> {
    if end.as_ref().is_some_and(|end| end.as_slice() <= from) {
        return MemoryRows(Box::new(std::iter::empty()));
    }
    MemoryRows(Box::new(table.range(Stretch { from: from.to_vec(), end })))
}

/// An open database in memory.
pub(crate) struct MemoryEngine {
    handle: Handle,
    /// Rows as this process sees them. Those on the simulated disk can be older.
    tables: Mutex<Tables>,
    /// Description of the first data corruption that a read has found.
    damage: OnceLock<String>,
}

impl fmt::Debug for MemoryEngine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} in memory, of {}", *self.tables.lock(), self.handle.path().display())
    }
}

impl MemoryEngine {
    /// Opens the database in `dir` with the data that remains after a crash, and makes that data
    /// durable. It is an error if there is none, unless `create` is true.
    pub(crate) fn open(
        disk: &MemoryDisk,
        dir: &Path,
        kind: DatabaseKind,
        create: bool,
    ) -> Result<Self, Error> {
        let (handle, tables) = disk.open(dir, kind, create)?;
        Ok(Self { handle, tables: Mutex::new(tables), damage: OnceLock::new() })
    }

    /// Returns the first damage that a read has found since the database was opened.
    pub(crate) fn damage(&self) -> Option<&str> {
        self.damage.get().map(String::as_str)
    }

    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        let tables = self.tables.lock().clone();
        Ok(tables.of(column).get(key).map(|value| with(value)))
    }

    pub(crate) fn durable(&self, column: Column, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        self.handle.durable(|tables| tables.of(column).get(key).map(|value| value.to_vec()))
    }

    pub(crate) fn moment(&self) -> MemorySnapshot<'_> {
        MemorySnapshot { engine: self, tables: self.tables.lock().clone() }
    }

    pub(crate) fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        let mut tables = self.tables.lock();
        self.handle.write(changes)?;
        tables.apply(changes);
        Ok(())
    }

    /// Always writes, since this engine never has to wait.
    pub(crate) fn write_at_once(&self, changes: &RowChanges) -> Result<bool, Error> {
        self.write(changes).map(|()| true)
    }

    /// Passes the buffer of a log to the kernel. [`MemoryEngine::end_sync`] completes the sync some
    /// time later. Only one sync may run at a time.
    pub(crate) fn begin_sync(&self) -> Result<(), Error> {
        self.handle.begin_sync()
    }

    /// Makes everything durable that the kernel had accepted when the sync began.
    pub(crate) fn end_sync(&self) -> Result<(), Error> {
        self.handle.end_sync()
    }

    pub(crate) fn flush(&self) -> Result<(), Error> {
        let tables = self.tables.lock();
        self.handle.flush(&tables)
    }

    /// Writes a checkpoint with one file, which raft sends like any other.
    pub(crate) fn checkpoint(&self, to: &Path) -> Result<(), Error> {
        self.flush()?;
        file::write(to, &self.tables.lock()).map_err(Error::io("make a checkpoint"))
    }
}

/// All rows at one moment.
pub(crate) struct MemorySnapshot<'a> {
    engine: &'a MemoryEngine,
    tables: Tables,
}

impl fmt::Debug for MemorySnapshot<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} of {}", self.tables, self.engine.handle.path().display())
    }
}

impl MemorySnapshot<'_> {
    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        Ok(self.tables.of(column).get(key).map(|value| with(value)))
    }

    pub(crate) fn rows(&self, column: Column, from: &[u8], end: Option<Vec<u8>>) -> MemoryRows<'_> {
        rows(self.tables.of(column), from, end)
    }

    /// Returns rows for a scrub, the background check of all data. Only this method finds a
    /// simulated unreadable sector.
    pub(crate) fn rows_once(
        &self,
        column: Column,
        from: &[u8],
    ) -> impl Iterator<Item = Result<KeyValue, Error>> + use<'_> {
        let refused = self.engine.handle.check_sectors().err().map(|source| {
            let path = self.engine.handle.path().display();
            let _ = self.engine.damage.set(format!("scan rows: {source}: {path}"));
            Err(Error::Io { doing: "scan rows", source })
        });
        let readable = if refused.is_none() { usize::MAX } else { 0 };
        let rows = self.rows(column, from, None).take(readable).map(Ok);
        refused.into_iter().chain(rows)
    }

    pub(crate) fn rows_backwards(&self, column: Column) -> MemoryRows<'_> {
        MemoryRows(Box::new(self.tables.of(column).iter().rev()))
    }
}

/// Iterator over rows.
pub(crate) struct MemoryRows<'a>(Box<dyn Iterator<Item = RowRef<'a>> + 'a>);

/// Reference to a key and its value.
type RowRef<'a> = (&'a Box<[u8]>, &'a Box<[u8]>);

impl Iterator for MemoryRows<'_> {
    type Item = KeyValue;

    fn next(&mut self) -> Option<KeyValue> {
        self.0.next().map(|(key, value)| (key.clone(), value.clone()))
    }
}
