//! Storage engine on RocksDB. Only this file, background.rs and tuning.rs use types of RocksDB.

use super::tuning::{self, PREFIX, UNCOMPACTED_FILES, has_prefixes};
use crate::column::Column;
use crate::engine::{KeyValue, RowChange, RowChanges};
use crate::error::Error;
use crate::live_state::sync_dir;
use rocksdb::checkpoint::Checkpoint;
use rocksdb::{
    ColumnFamily, ColumnFamilyDescriptor, DB, DBIteratorWithThreadMode, DEFAULT_COLUMN_FAMILY_NAME,
    Direction, ErrorKind, FlushOptions, IteratorMode, Options, ReadOptions, ReadTier,
    SnapshotWithThreadMode, WriteBatch, WriteOptions,
};
use std::collections::BTreeSet;
use std::fmt;
use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::sync::OnceLock;

/// Size of the header that RocksDB adds to a batch, in bytes. It also adds some bytes per row.
const BATCH_HEAD: usize = 12;
const ROW_HEAD: usize = 12;
/// Bytes that are read ahead during a complete read.
const READAHEAD: usize = 1 << 20;
/// Property with the number of a column's files that wait for their first compaction.
const UNCOMPACTED: &str = "rocksdb.num-files-at-level0";
/// Number of flushes that may come between the decision for a checkpoint and its end.
const NEXT_FLUSHES: u64 = 4;
/// Texts of the system errors EMFILE, ENFILE and ENOMEM, since RocksDB returns no error numbers.
const OUT_OF_MEANS: [&str; 2] = ["Too many open files", "Cannot allocate memory"];

/// Cache of file blocks for all states of this process, and the size of their write buffers.
#[derive(Clone)]
pub(crate) struct BlockCache {
    blocks: rocksdb::Cache,
    /// Size of a state's memtables at which they are flushed.
    pub(crate) buffer_bytes: usize,
}

impl BlockCache {
    pub(crate) fn new(bytes: usize) -> Self {
        Self { blocks: rocksdb::Cache::new_lru_cache(bytes), buffer_bytes: crate::BUFFER_BYTES }
    }
}

/// Texts with which RocksDB reports that the folder is open already, in another process or in this
/// one.
const IN_USE: [&str; 2] = ["While lock file", "lock hold by current process"];

/// An open database.
pub(crate) struct RocksEngine {
    db: DB,
    columns: &'static [Column],
    /// Options of writes that may wait for the engine.
    patient: WriteOptions,
    /// Description of the first data corruption that a read has found.
    damage: OnceLock<String>,
}

impl fmt::Debug for RocksEngine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RocksDB in {}", self.db.path().display())
    }
}

impl RocksEngine {
    pub(crate) fn open_log(dir: &Path, buffer_bytes: usize) -> Result<Self, Error> {
        check_columns("the raft log", dir, &Column::OF_LOG)?;
        let families = [
            ColumnFamilyDescriptor::new(Column::Log.name(), tuning::log_column(buffer_bytes)),
            ColumnFamilyDescriptor::new(Column::LogMeta.name(), Options::default()),
        ];
        let db = DB::open_cf_descriptors(&tuning::log(), dir, families)
            .map_err(refused("open the raft log"))?;
        let patient = WriteOptions::default();
        Ok(Self { db, columns: &Column::OF_LOG, patient, damage: OnceLock::new() })
    }

    pub(crate) fn open_state(dir: &Path, create: bool, cache: &BlockCache) -> Result<Self, Error> {
        check_columns("the state", dir, &Column::ALL)?;
        let families = Column::ALL.map(|column| {
            let options = tuning::state_column(column, &cache.blocks, cache.buffer_bytes);
            ColumnFamilyDescriptor::new(column.name(), options)
        });
        let db = DB::open_cf_descriptors(&tuning::state(create, cache.buffer_bytes), dir, families)
            .map_err(refused("open the state"))?;
        let mut patient = WriteOptions::default();
        patient.disable_wal(true); // until the next flush, the raft log has the data
        Ok(Self { db, columns: &Column::ALL, patient, damage: OnceLock::new() })
    }

    fn family(&self, column: Column) -> &ColumnFamily {
        self.db.cf_handle(column.name()).expect("opened with all of its columns")
    }

    /// Returns the first damage that a read has found since the database was opened.
    pub(crate) fn damage(&self) -> Option<&str> {
        self.damage.get().map(String::as_str)
    }

    /// Converts the error of a failed read like [`refused`]. Also records data corruption, since a
    /// separate task reacts to it.
    fn unread(&self, doing: &'static str) -> impl FnOnce(rocksdb::Error) -> Error {
        move |e| {
            let damage = is_of_the_disk(&e.kind(), e.as_ref()).then(|| e.to_string());
            let error = refused(doing)(e);
            if let Some(said) = damage {
                let is_corrupt = matches!(error, Error::Corrupt { .. });
                let what = if is_corrupt { error.to_string() } else { format!("{doing}: {said}") };
                let _ = self.damage.set(what);
            }
            error
        }
    }

    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        let found = self.db.get_pinned_cf(self.family(column), key);
        Ok(found.map_err(self.unread("read the newest rows"))?.map(|bytes| with(&bytes)))
    }

    /// Returns the value of a key that would remain after a power failure. Reads only files and no
    /// memtables, since a state has no WAL.
    pub(crate) fn durable(&self, column: Column, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let mut options = ReadOptions::default();
        options.set_read_tier(ReadTier::Persisted);
        let found = self.db.get_cf_opt(self.family(column), key, &options);
        found.map_err(self.unread("read what is durable"))
    }

    pub(crate) fn moment(&self) -> RocksSnapshot<'_> {
        RocksSnapshot { engine: self, snapshot: self.db.snapshot() }
    }

    pub(crate) fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        self.db.write_opt(self.batch(changes), &self.patient).map_err(refused("write rows"))
    }

    pub(crate) fn write_at_once(&self, changes: &RowChanges) -> Result<bool, Error> {
        let mut options = WriteOptions::default();
        options.set_no_slowdown(true);
        match self.db.write_opt(self.batch(changes), &options) {
            Ok(()) => Ok(true),
            Err(e) if e.kind() == ErrorKind::Incomplete => Ok(false),
            Err(e) => Err(refused("write rows")(e)),
        }
    }

    fn batch(&self, changes: &RowChanges) -> WriteBatch {
        let mut families = [None; Column::COUNT];
        for column in self.columns {
            families[*column as usize] = Some(self.family(*column));
        }
        let family = |column: Column| families[column as usize].expect("a column of this database");
        let bytes = BATCH_HEAD + changes.bytes() + changes.len() * ROW_HEAD;
        let mut batch = WriteBatch::with_capacity_bytes(bytes);
        for change in changes.iter() {
            match change {
                RowChange::Put { column, key, value } => batch.put_cf(family(column), key, value),
                RowChange::Delete { column, key } => batch.delete_cf(family(column), key),
                RowChange::DeleteRange { column, from, end } => {
                    batch.delete_range_cf(family(column), from, end);
                }
            }
        }
        batch
    }

    /// Does nothing, since RocksDB writes and syncs in one call.
    pub(crate) fn begin_sync(&self) -> Result<(), Error> {
        Ok(())
    }

    pub(crate) fn end_sync(&self) -> Result<(), Error> {
        self.db.flush_wal(true).map_err(refused("sync the raft log"))
    }

    pub(crate) fn flush(&self) -> Result<(), Error> {
        let families: Vec<_> = self.columns.iter().map(|column| self.family(*column)).collect();
        let mut options = FlushOptions::default();
        options.set_wait(true);
        self.db.flush_cfs_opt(&families, &options).map_err(refused("flush the state"))
    }

    /// Returns true if one of the next flushes would have to wait for a compaction.
    pub(crate) fn is_compaction_behind(&self) -> bool {
        self.columns.iter().any(|column| {
            let files = self.db.property_int_value_cf(self.family(*column), UNCOMPACTED);
            files.ok().flatten().unwrap_or(0) + NEXT_FLUSHES >= u64::from(UNCOMPACTED_FILES)
        })
    }

    /// Returns the bytes in the cache of blocks, in write buffers, and in the indexes of files.
    pub(crate) fn memory(&self) -> [u64; 3] {
        let of_columns = |name: &'static str| {
            let value = move |it: &Column| self.db.property_int_value_cf(self.family(*it), name);
            self.columns.iter().filter_map(move |column| value(column).ok().flatten())
        };
        [
            // The columns share one cache.
            of_columns("rocksdb.block-cache-usage").max().unwrap_or(0),
            of_columns("rocksdb.size-all-mem-tables").sum(),
            of_columns("rocksdb.estimate-table-readers-mem").sum(),
        ]
    }

    /// Returns the size of all files with rows, in bytes.
    pub(crate) fn file_bytes(&self) -> u64 {
        self.db.live_files().unwrap_or_default().iter().map(|file| file.size as u64).sum()
    }

    /// Returns the names of all files with rows.
    pub(crate) fn file_names(&self) -> Result<BTreeSet<String>, Error> {
        let files = self.db.live_files().map_err(refused("list the files of a database"))?;
        Ok(files.into_iter().map(|file| file.name).collect())
    }

    /// Returns a number that grows with each written row.
    pub(crate) fn sequence(&self) -> u64 {
        self.db.latest_sequence_number()
    }

    /// Returns true if an open view began before a [`Self::sequence`]. Compactions keep its rows.
    pub(crate) fn has_view_before(&self, sequence: u64) -> Result<bool, Error> {
        let number = |name| self.db.property_int_value(name).map_err(refused("find open views"));
        let has_views = number("rocksdb.num-snapshots")? > Some(0);
        Ok(has_views && number("rocksdb.oldest-snapshot-sequence")? < Some(sequence))
    }

    /// Returns the first keys of the files in a column's deepest level, in order.
    pub(crate) fn file_starts(&self, column: Column) -> Vec<Vec<u8>> {
        let mut files = self.db.live_files().unwrap_or_default();
        files.retain(|file| file.column_family_name == column.name() && file.level > 0);
        let deepest = files.iter().map(|file| file.level).max();
        let files = files.into_iter().filter(|file| Some(file.level) == deepest);
        let mut starts: Vec<_> = files.filter_map(|file| file.start_key).collect();
        starts.sort_unstable();
        starts
    }

    /// Compacts a range of a column, beside the automatic compactions.
    pub(crate) fn compact(&self, column: Column, from: Option<&[u8]>, to: Option<&[u8]>) {
        let mut options = rocksdb::CompactOptions::default();
        options.set_exclusive_manual_compaction(false);
        options.set_bottommost_level_compaction(rocksdb::BottommostLevelCompaction::ForceOptimized);
        self.db.compact_range_cf_opt(self.family(column), from, to, &options);
    }

    pub(crate) fn end_background_work(&self) {
        self.db.cancel_all_background_work(false);
    }

    /// Creates hard links to the SST files. Never use `create_checkpoint_with_log_size(> 0)`:
    /// without a WAL, it would omit writes.
    pub(crate) fn checkpoint(&self, to: &Path) -> Result<(), Error> {
        let checkpoint = Checkpoint::new(&self.db).map_err(refused("begin a checkpoint"))?;
        checkpoint.create_checkpoint(to).map_err(refused("make a checkpoint"))
    }
}

/// Returns a clear error if the database has an unknown column. RocksDB opens a database only with
/// all its columns, and its own error does not say what to do. Other problems are reported when it
/// is opened.
fn check_columns(what: &'static str, dir: &Path, columns: &[Column]) -> Result<(), Error> {
    let found = DB::list_cf(&Options::default(), dir).unwrap_or_default();
    let is_known = |name: &String| {
        name == DEFAULT_COLUMN_FAMILY_NAME || columns.iter().any(|it| it.name() == name)
    };
    match found.into_iter().find(|name| !is_known(name)) {
        Some(name) => Err(Error::UnknownColumn { what, name }),
        None => Ok(()),
    }
}

/// A snapshot of RocksDB, and its database.
pub(crate) struct RocksSnapshot<'a> {
    engine: &'a RocksEngine,
    snapshot: SnapshotWithThreadMode<'a, DB>,
}

impl fmt::Debug for RocksSnapshot<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "sequence {}", self.snapshot.sequence_number())
    }
}

/// Whether all keys from `from` up to but not including `end` have the same prefix.
fn has_one_prefix(from: &[u8], end: &[u8]) -> bool {
    let Some(prefix) = from.get(..PREFIX) else { return false };
    let Some(last) = prefix.iter().rposition(|byte| *byte < u8::MAX) else { return true };
    let behind = [&prefix[..last], &[prefix[last] + 1]].concat();
    end <= behind.as_slice()
}

impl RocksSnapshot<'_> {
    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        let found = self.snapshot.get_pinned_cf(self.engine.family(column), key);
        Ok(found.map_err(self.engine.unread("read rows"))?.map(|bytes| with(&bytes)))
    }

    pub(crate) fn rows(&self, column: Column, from: &[u8], end: Option<Vec<u8>>) -> RocksRows<'_> {
        let mut options = ReadOptions::default();
        if has_prefixes(column) && end.as_deref().is_some_and(|end| has_one_prefix(from, end)) {
            options.set_prefix_same_as_start(true); // skips files without this prefix
        } else {
            options.set_total_order_seek(true);
        }
        if let Some(end) = end {
            options.set_iterate_upper_bound(end);
        }
        self.iterate(column, options, IteratorMode::From(from, Direction::Forward))
    }

    /// Returns rows without adding them to the cache.
    pub(crate) fn rows_once(&self, column: Column, from: &[u8]) -> RocksRows<'_> {
        let mut options = ReadOptions::default();
        options.set_total_order_seek(true);
        options.fill_cache(false);
        options.set_readahead_size(READAHEAD);
        self.iterate(column, options, IteratorMode::From(from, Direction::Forward))
    }

    pub(crate) fn rows_backwards(&self, column: Column) -> RocksRows<'_> {
        let mut options = ReadOptions::default();
        options.set_total_order_seek(true);
        self.iterate(column, options, IteratorMode::End)
    }

    fn iterate(
        &self,
        column: Column,
        options: ReadOptions,
        mode: IteratorMode<'_>,
    ) -> RocksRows<'_> {
        let family = self.engine.family(column);
        let rows = self.snapshot.iterator_cf_opt(family, options, mode);
        RocksRows { engine: self.engine, rows }
    }
}

/// Iterator that converts RocksDB's errors to those of this crate.
pub(crate) struct RocksRows<'a> {
    engine: &'a RocksEngine,
    rows: DBIteratorWithThreadMode<'a, DB>,
}

impl Iterator for RocksRows<'_> {
    type Item = Result<KeyValue, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        self.rows.next().map(|row| row.map_err(self.engine.unread("scan rows")))
    }
}

/// Returns the keys and values of any database as they are stored, after RocksDB has decompressed
/// them. For tests that search files.
///
/// # Errors
/// The folder has no database.
#[cfg(feature = "search-files")]
pub fn stored_bytes(dir: &Path) -> Result<Vec<u8>, Error> {
    let options = Options::default();
    let names = DB::list_cf(&options, dir).map_err(refused("list the columns"))?;
    let db = DB::open_cf_for_read_only(&options, dir, &names, false).map_err(refused("open"))?;
    let mut bytes = Vec::new();
    for family in names.iter().filter_map(|name| db.cf_handle(name)) {
        for row in db.iterator_cf(family, IteratorMode::Start) {
            let (key, value) = row.map_err(refused("scan rows"))?;
            bytes.extend_from_slice(&key);
            bytes.extend_from_slice(&value);
        }
    }
    Ok(bytes)
}

/// Links SST files, which are immutable. Copies the other files of RocksDB, which it rewrites when
/// it opens the database. Omits all files that do not belong to RocksDB.
pub(crate) fn copy_checkpoint(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir(to)?;
    for file in fs::read_dir(from)? {
        let file = file?;
        let name = file.file_name();
        let target = to.join(&name);
        match name.to_str() {
            Some(name) if name.ends_with(".sst") => fs::hard_link(file.path(), &target)?,
            Some(name) if is_rocksdb(name) => drop(fs::copy(file.path(), &target)?),
            _ => continue,
        }
        File::open(&target)?.sync_all()?;
    }
    sync_dir(to)?;
    to.parent().map_or(Ok(()), sync_dir)
}

fn is_rocksdb(name: &str) -> bool {
    name == "CURRENT" || name.starts_with("MANIFEST-") || name.starts_with("OPTIONS-")
}

/// Whether a read has failed because of damage on the disk: changed bytes, or an unreadable sector,
/// which a scrub could never pass. A lack of file handles or memory is only temporary.
fn is_of_the_disk(kind: &ErrorKind, said: &str) -> bool {
    let passes = |why: &str| said.contains(why);
    let is_refused = *kind == ErrorKind::IOError && !OUT_OF_MEANS.into_iter().any(passes);
    *kind == ErrorKind::Corruption || is_refused
}

/// Converts errors of RocksDB. Damage is separated from other errors, and no type of RocksDB is
/// exposed.
fn refused(doing: &'static str) -> impl FnOnce(rocksdb::Error) -> Error {
    move |e| {
        if e.kind() == ErrorKind::Corruption {
            let detail = format!("cannot {doing}: {}", e.into_string());
            Error::Corrupt { what: "the database", detail }
        } else {
            Error::Io { doing, source: in_words(e.into_string()) }
        }
    }
}

/// Returns a clear error for a folder that is in use. RocksDB says "While lock file: /d/LOCK:
/// Resource temporarily unavailable", which names the file and not the cause.
fn in_words(said: String) -> io::Error {
    if IN_USE.into_iter().any(|lock| said.contains(lock)) {
        let what = "another process uses this data folder. Is this node running already? Stop it, \
                    or give this node a data_dir of its own";
        return io::Error::new(io::ErrorKind::ResourceBusy, what);
    }
    io::Error::other(said)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_column_of_a_newer_release_is_named_in_the_error() {
        let dir = tempfile::tempdir().unwrap();
        let cache = BlockCache::new(1 << 20);
        drop(RocksEngine::open_state(dir.path(), true, &cache).unwrap());
        let names = Column::ALL.map(Column::name);
        let mut db = DB::open_cf(&Options::default(), dir.path(), names).unwrap();
        db.create_cf("weather", &Options::default()).unwrap();
        drop(db);
        let error = RocksEngine::open_state(dir.path(), false, &cache).unwrap_err().to_string();
        assert!(error.contains("the state has a column `weather`"), "{error}");
        assert!(error.contains("start the newer release"), "{error}");
    }

    #[test]
    fn compaction_counts_as_behind_before_a_checkpoint_would_wait_for_it() {
        let dir = tempfile::tempdir().unwrap();
        let engine = RocksEngine::open_state(dir.path(), true, &BlockCache::new(1 << 20)).unwrap();
        let orders = engine.family(Column::Orders);
        // Without compactions, RocksDB would not delay anything. So they are only never due.
        let never = [("level0_file_num_compaction_trigger", &*UNCOMPACTED_FILES.to_string())];
        engine.db.set_options_cf(orders, &never).unwrap();
        let mut changes = RowChanges::default();
        changes.put(Column::Orders, b"key", b"value");
        let mut files = 0;
        while !engine.is_compaction_behind() && files < 100 {
            engine.write(&changes).unwrap();
            engine.flush().unwrap();
            files += 1;
        }
        assert_eq!(files + NEXT_FLUSHES, u64::from(UNCOMPACTED_FILES));
        engine.write(&changes).unwrap();
        engine.checkpoint(&dir.path().join("checkpoint")).unwrap();
        engine.db.compact_range_cf(orders, None::<&[u8]>, None::<&[u8]>);
        assert!(!engine.is_compaction_behind());
    }

    #[test]
    fn opening_a_folder_in_use_reports_that_another_process_uses_it() {
        let dir = tempfile::tempdir().unwrap();
        let cache = BlockCache::new(1 << 20);
        let _first = RocksEngine::open_state(dir.path(), true, &cache).unwrap();
        let second = RocksEngine::open_state(dir.path(), false, &cache).unwrap_err();
        let Error::Io { source, .. } = second else { panic!("{second}") };
        assert!(source.to_string().contains("another process uses this data folder"), "{source}");
        let other = "IO error: While lock file: /d/LOCK: Resource temporarily unavailable";
        assert_eq!(in_words(other.to_owned()).kind(), io::ErrorKind::ResourceBusy);
        let full = "IO error: No space left on device: While appending to file: /d/000012.log";
        assert_eq!(in_words(full.to_owned()).to_string(), full);
    }

    #[test]
    fn unreadable_sector_counts_as_damage() {
        let io = |said: &str| is_of_the_disk(&ErrorKind::IOError, said);
        let at = "IO error: While pread offset 4096 len 4096: /d/state-1/000012.sst";
        assert!(io(&format!("{at}: Input/output error")));
        assert!(io("IO error: No such file or directory: While open a file for random read: /d/1"));
        assert!(!io("IO error: While open a file for random read: /d/1: Too many open files"));
        assert!(!io("IO error: While mmap: /d/1: Cannot allocate memory"));
        let corrupt = "Corruption: block checksum mismatch: stored = 1, computed = 2";
        assert!(is_of_the_disk(&ErrorKind::Corruption, corrupt));
        assert!(!is_of_the_disk(&ErrorKind::Incomplete, "Result incomplete: Write stall"));
    }
}
