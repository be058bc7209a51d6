//! Settings of RocksDB, for a state without a WAL, and for a raft log, which consists mostly of a
//! WAL.

use super::background;
use crate::column::Column;
use domain::mutant::{Mutant, is_planted};
use rocksdb::{
    BlockBasedIndexType, BlockBasedOptions, BlockBasedTablePinningTier, Cache, DBCompressionType,
    DBRecoveryMode, Options, SliceTransform,
};
use rustix::process::{Resource, getrlimit};

/// Divisor of the size of all write buffers: one column's memtable may have a third of it.
const MEMTABLE_PART: usize = 3;
/// Upper limit for flushes and compactions, in bytes a second. RocksDB allows only what they need,
/// which leaves bandwidth for the log's fsync, but at least a twentieth of this. With less, a flush
/// takes several seconds.
const FASTEST_WRITES: i64 = 256 << 20;
/// Interval at which flushes and compactions may write their next share, in microseconds.
const WRITE_EVERY_US: i64 = 10_000;
/// Bytes of a file that are prepared before they are written. With more, a flush would keep a core
/// for many milliseconds at a time, and requests would queue up.
const WRITE_BYTES: u64 = 64 << 10;
/// Size of the blocks that are compressed together, in columns that grow with each order, in bytes.
/// Each record repeats the names of its fields, so a block of many records compresses better.
const LARGE_BLOCK: usize = 16 << 10;
/// Size of the blocks of the raft log, in bytes. They are larger, since it is read in sequence.
const LOG_BLOCK: usize = 64 << 10;
/// Number of new files of orders that are compacted together. Ids are random, so each compaction
/// rewrites the whole next level.
const ORDER_FILES: i32 = 8;
/// Upper limits for the number of files that stay open, for a state and for the log.
const STATE_FILES: u64 = 1024;
const LOG_FILES: u64 = 256;
/// Divisor of the process's limit of open files: a state's database may keep an eighth of them
/// open. The log may keep a thirty-second.
const STATE_PART: u64 = 8;
const LOG_PART: u64 = 32;
/// Additional open files: those that are being written, also by flushes and compactions.
const FILES_BEING_WRITTEN: u64 = 64;
/// Number of a column's files that wait for their first compaction, from which RocksDB slows down
/// writes and delays flushes. It stops writes at twice this number.
pub(super) const UNCOMPACTED_FILES: u8 = 64;
/// Length of the key prefix: kind and owner. Most scans of `menus` and `index` stay inside one
/// prefix.
pub(super) const PREFIX: usize = 1 + 16;
/// Length of the key prefix that the tasks of one queue share if they are due in the same 65
/// seconds: the kind, and the time in milliseconds without its last two bytes.
const QUEUE_MINUTE: usize = 1 + 6;
/// Age at which a file of events is rewritten, in seconds. By default, events are deleted sooner.
/// The rewrite frees the space of deleted events that a reader needed during their compaction.
const FEED_REWRITE_AFTER_S: u32 = 45 * 24 * 60 * 60;

/// Returns how many files may stay open: `most`, or less if the process may open few files.
fn files(most: u64, part: u64) -> i32 {
    let open = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
    i32::try_from(most.min(open / part)).unwrap_or(i32::MAX)
}

/// Returns the largest number of files that a store needs: the log, and two states while a snapshot
/// replaces one.
pub(crate) fn open_files() -> u64 {
    let files = |most, part| u64::try_from(files(most, part)).unwrap_or(0);
    2 * files(STATE_FILES, STATE_PART) + files(LOG_FILES, LOG_PART) + FILES_BEING_WRITTEN
}

/// Whether keys start with a kind and an owner. Files are filtered by this prefix.
pub(super) fn has_prefixes(column: Column) -> bool {
    match column {
        Column::Menus | Column::Index => true,
        Column::Orders | Column::Accounts | Column::Quotes | Column::Queues => false,
        Column::Images | Column::Feed | Column::Audit | Column::Meta => false,
        Column::Log | Column::LogMeta => false,
    }
}

/// Returns the options for the database of the state.
pub(crate) fn state(create: bool, buffer_bytes: usize) -> Options {
    background::start_threads();
    let mut o = Options::default();
    o.create_if_missing(create);
    o.create_missing_column_families(true);
    o.set_atomic_flush(true); // keeps the columns consistent without a WAL
    o.set_db_write_buffer_size(buffer_bytes);
    o.set_max_background_jobs(2);
    o.set_max_subcompactions(1);
    o.set_bytes_per_sync(1 << 20);
    o.set_avoid_unnecessary_blocking_io(true);
    o.set_allow_concurrent_memtable_write(false); // there is only one writer
    o.set_enable_write_thread_adaptive_yield(false);
    o.set_auto_tuned_ratelimiter(FASTEST_WRITES, WRITE_EVERY_US, 10);
    o.set_writable_file_max_buffer_size(WRITE_BYTES);
    o.set_keep_log_file_num(2);
    o.set_max_log_file_size(8 << 20);
    o.set_max_open_files(files(STATE_FILES, STATE_PART));
    o
}

/// Returns the option with which a memtable remembers, for each key prefix, where it inserted last.
/// New keys of a list are neighbours, and so are the versions of a record that changes often. So
/// the search for their place is short.
fn insert_hints(prefix: usize) -> String {
    format!("memtable_insert_with_hint_prefix_extractor=rocksdb.FixedPrefix.{prefix}")
}

/// Returns the option that delays the rewrite of files whose keys are in no older file. RocksDB
/// rewrites each of them at once otherwise, which gains nothing if keys are only appended.
fn rewrite_after(seconds: u32) -> String {
    format!("bottommost_file_compaction_delay={seconds}")
}

/// Returns default options, with those of a column that the Rust interface has no setter for. A
/// RocksDB that does not know them is only slower.
fn with_text_options(column: Column) -> Options {
    let option = match column {
        Column::Index | Column::Accounts => insert_hints(PREFIX),
        Column::Queues => insert_hints(QUEUE_MINUTE),
        Column::Feed => rewrite_after(FEED_REWRITE_AFTER_S),
        Column::Audit => rewrite_after(u32::MAX),
        Column::Orders | Column::Menus | Column::Quotes => return Options::default(),
        Column::Images | Column::Meta | Column::Log | Column::LogMeta => return Options::default(),
    };
    Options::default().get_options_from_string(option).unwrap_or_default()
}

/// Returns the options for a column of the state.
pub(crate) fn state_column(column: Column, cache: &Cache, buffer_bytes: usize) -> Options {
    let mut table = BlockBasedOptions::default();
    table.set_block_cache(cache);
    table.set_format_version(6);
    table.set_cache_index_and_filter_blocks(true);
    table.set_pin_l0_filter_and_index_blocks_in_cache(true);
    table.set_optimize_filters_for_memory(true);
    // The filter of a large file has megabytes. In one piece it would not stay in the cache, and
    // each lookup would read all of it again.
    table.set_index_type(BlockBasedIndexType::TwoLevelIndexSearch);
    table.set_partition_filters(true);
    // Files from version 0.4 and earlier have theirs in one piece, until RocksDB rewrites them.
    table.set_unpartitioned_pinning_tier(BlockBasedTablePinningTier::All);
    let mut o = with_text_options(column);
    o.set_write_buffer_size(buffer_bytes / MEMTABLE_PART);
    o.set_max_write_buffer_number(4);
    o.set_compression_type(DBCompressionType::Lz4);
    o.set_level_compaction_dynamic_level_bytes(true);
    // One compaction of a large state takes so long that dozens of small files arrive meanwhile.
    o.set_level_zero_slowdown_writes_trigger(UNCOMPACTED_FILES.into());
    o.set_level_zero_stop_writes_trigger(2 * i32::from(UNCOMPACTED_FILES));
    if matches!(column, Column::Orders | Column::Feed | Column::Audit) {
        table.set_block_size(LARGE_BLOCK);
    }
    if column == Column::Orders {
        o.set_level_zero_file_num_compaction_trigger(ORDER_FILES);
    }
    match column {
        Column::Orders | Column::Accounts | Column::Quotes => {
            table.set_bloom_filter(10.0, false);
            table.set_whole_key_filtering(true);
            o.set_memtable_whole_key_filtering(true);
            o.set_memtable_prefix_bloom_ratio(0.05);
        }
        Column::Images => {
            o.set_compression_type(DBCompressionType::None); // images are already compressed
            table.set_bloom_filter(10.0, false);
            table.set_whole_key_filtering(true);
        }
        Column::Menus | Column::Index => {
            o.set_prefix_extractor(SliceTransform::create_fixed_prefix(PREFIX));
            table.set_bloom_filter(10.0, false);
            o.set_memtable_prefix_bloom_ratio(0.1);
        }
        Column::Queues => {
            // Finished tasks leave tombstones, exactly where the next scan starts.
            o.add_compact_on_deletion_collector_factory(256, 128, 0.5);
        }
        Column::Feed | Column::Audit | Column::Meta | Column::Log | Column::LogMeta => {}
    }
    o.set_block_based_table_factory(&table);
    o
}

/// Returns the options for the database of the raft log.
pub(crate) fn log() -> Options {
    background::start_threads();
    let mut o = Options::default();
    o.create_if_missing(true);
    o.create_missing_column_families(true);
    o.set_manual_wal_flush(true); // the WAL stays in user space until flush_wal()
    // A reused file still has older records after its end. After a crash between two such files,
    // recovery can leave a gap. RocksDB's own crash tests do not cover recycling.
    o.set_recycle_log_file_num(0);
    o.set_wal_recovery_mode(match is_planted(Mutant::ChecksumIgnored) {
        true => DBRecoveryMode::SkipAnyCorruptedRecord,
        false => DBRecoveryMode::PointInTime, // unsynced data may end with a torn record
    });
    o.set_track_and_verify_wals_in_manifest(true); // a missing closed WAL is an error
    o.set_paranoid_checks(true);
    o.set_max_total_wal_size(256 << 20);
    o.set_max_background_jobs(2);
    o.set_bytes_per_sync(1 << 20);
    o.set_keep_log_file_num(2);
    o.set_max_log_file_size(8 << 20);
    o.set_max_open_files(files(LOG_FILES, LOG_PART));
    o
}

/// Returns the options for the column with the log entries.
pub(crate) fn log_column(buffer_bytes: usize) -> Options {
    let mut o = Options::default();
    o.set_write_buffer_size(buffer_bytes / MEMTABLE_PART);
    o.set_max_write_buffer_number(4);
    o.set_compression_type(DBCompressionType::Lz4);
    o.set_level_zero_file_num_compaction_trigger(8); // most entries are purged before that
    o.set_level_zero_slowdown_writes_trigger(64);
    o.set_level_zero_stop_writes_trigger(128);
    o.set_target_file_size_base(32 << 20);
    let mut table = BlockBasedOptions::default();
    table.set_block_size(LOG_BLOCK);
    table.set_block_cache(&Cache::new_lru_cache(buffer_bytes / MEMTABLE_PART));
    o.set_block_based_table_factory(&table);
    o
}

#[cfg(test)]
mod tests {
    use super::*;
    use rocksdb::perf::{PerfContext, PerfMetric, PerfStatsLevel, set_perf_stats};
    use rocksdb::{DB, WaitForCompactOptions};
    use std::path::{Path, PathBuf};

    #[test]
    fn raft_log_options_disable_wal_recycling_and_detect_missing_wal_files() {
        let dir = tempfile::tempdir().unwrap();
        drop(DB::open(&log(), dir.path()).unwrap());
        // RocksDB writes the options that it uses to a file.
        let files = std::fs::read_dir(dir.path()).unwrap().map(|file| file.unwrap());
        let used = files.filter(|file| file.file_name().to_string_lossy().starts_with("OPTIONS-"));
        let used: String = used.map(|file| std::fs::read_to_string(file.path()).unwrap()).collect();
        for option in [
            "recycle_log_file_num=0",
            "wal_recovery_mode=kPointInTimeRecovery",
            "track_and_verify_wals_in_manifest=true",
            "paranoid_checks=true",
        ] {
            assert!(used.lines().any(|line| line.trim() == option), "{option}: {used}");
        }
    }

    #[test]
    fn memtables_of_lists_and_queues_use_insert_hints() {
        for (column, prefix) in [(Column::Index, PREFIX), (Column::Queues, QUEUE_MINUTE)] {
            let dir = tempfile::tempdir().unwrap();
            let mut options =
                state_column(column, &Cache::new_lru_cache(1 << 20), crate::BUFFER_BYTES);
            options.create_if_missing(true);
            drop(DB::open(&options, dir.path()).unwrap());
            let files = std::fs::read_dir(dir.path()).unwrap().map(|file| file.unwrap());
            let used = files.filter(|it| it.file_name().to_string_lossy().starts_with("OPTIONS-"));
            let used: String = used.map(|it| std::fs::read_to_string(it.path()).unwrap()).collect();
            let mut hints = used.lines().filter(|line| line.contains("insert_with_hint_prefix"));
            assert!(hints.any(|it| it.contains(&format!("FixedPrefix.{prefix}"))), "{used}");
        }
    }

    #[test]
    fn new_files_of_events_and_audit_entries_are_not_rewritten() {
        let is_rewritten = |column| {
            let dir = tempfile::tempdir().unwrap();
            let mut options =
                state_column(column, &Cache::new_lru_cache(1 << 20), crate::BUFFER_BYTES);
            options.create_if_missing(true);
            let db = DB::open(&options, dir.path()).unwrap();
            let file = || db.live_files().unwrap().pop().unwrap().name;
            let reader = db.snapshot();
            db.put([1], [1]).unwrap();
            db.flush().unwrap();
            let flushed = file();
            db.put([2], [2]).unwrap();
            drop(reader); // RocksDB looks for such files when a reader ends
            db.wait_for_compact(&WaitForCompactOptions::default()).unwrap();
            file() != flushed
        };
        let columns = [Column::Feed, Column::Audit, Column::Orders];
        assert_eq!(columns.map(is_rewritten), [false, false, true]);
    }

    #[test]
    fn lookup_in_a_large_file_reads_only_a_part_of_its_filter_and_index() {
        let key = |number: u128| [&[1][..], &number.to_be_bytes(), &[0; 8]].concat();
        for column in [Column::Index, Column::Orders] {
            let dir = tempfile::tempdir().unwrap();
            let mut options = state_column(column, &Cache::new_lru_cache(1 << 16), 64 << 20);
            options.create_if_missing(true);
            let db = DB::open(&options, dir.path()).unwrap();
            let mut batch = rocksdb::WriteBatch::default();
            (0..100_000).for_each(|number| batch.put(key(number), [1]));
            db.write(batch).unwrap();
            db.compact_range(None::<&[u8]>, None::<&[u8]>); // new files keep their filter in memory
            set_perf_stats(PerfStatsLevel::EnableCount);
            let mut counts = PerfContext::default();
            counts.reset();
            assert_eq!(db.get(key(54_321)).unwrap(), Some(vec![1]));
            let read = counts.metric(PerfMetric::BlockReadByte);
            assert!((1..32 << 10).contains(&read), "{column:?}: {read} bytes");
        }
    }

    #[test]
    fn lookup_in_a_large_file_of_an_older_version_does_not_read_its_whole_filter_again() {
        let dir = tempfile::tempdir().unwrap();
        let mut table = BlockBasedOptions::default();
        table.set_bloom_filter(10.0, false);
        let mut old = Options::default();
        old.create_if_missing(true);
        old.set_block_based_table_factory(&table);
        let db = DB::open(&old, dir.path()).unwrap();
        let mut batch = rocksdb::WriteBatch::default();
        (0..100_000_u32).for_each(|number| batch.put(number.to_be_bytes(), [1]));
        db.write(batch).unwrap();
        db.compact_range(None::<&[u8]>, None::<&[u8]>);
        drop(db);
        let options = state_column(Column::Orders, &Cache::new_lru_cache(1 << 16), 64 << 20);
        let db = DB::open(&options, dir.path()).unwrap();
        db.get(1_u32.to_be_bytes()).unwrap();
        set_perf_stats(PerfStatsLevel::EnableCount);
        let mut counts = PerfContext::default();
        counts.reset();
        assert_eq!(db.get(54_321_u32.to_be_bytes()).unwrap(), Some(vec![1]));
        let read = counts.metric(PerfMetric::BlockReadByte);
        assert!((1..32 << 10).contains(&read), "{read} bytes");
    }

    fn newest_wal(dir: &Path) -> PathBuf {
        let files = std::fs::read_dir(dir).unwrap().map(|file| file.unwrap().path());
        files.filter(|file| file.extension().is_some_and(|it| it == "log")).max().unwrap()
    }

    #[test]
    fn new_file_of_the_raft_log_contains_no_records_of_an_older_one() {
        let dir = tempfile::tempdir().unwrap();
        let db = DB::open(&log(), dir.path()).unwrap();
        for round in 1..=4_u8 {
            let record = [round; 1_000];
            let is_in_wal = || {
                let bytes = std::fs::read(newest_wal(dir.path())).unwrap();
                (1..=round).any(|old| bytes.windows(100).any(|part| part == [old; 100]))
            };
            assert!(!is_in_wal(), "round {round}");
            db.put([round], record).unwrap();
            db.flush_wal(true).unwrap();
            assert!(is_in_wal(), "round {round}");
            db.flush().unwrap(); // begins another file
        }
    }

    #[test]
    fn recovery_of_the_raft_log_stops_at_the_first_damaged_record() {
        let recovered = |damage: fn(&mut Vec<u8>)| {
            let dir = tempfile::tempdir().unwrap();
            let db = DB::open(&log(), dir.path()).unwrap();
            (1..=3_u8).for_each(|key| db.put([key], [key; 1_000]).unwrap());
            db.flush_wal(true).unwrap();
            drop(db);
            let file = newest_wal(dir.path());
            let mut bytes = std::fs::read(&file).unwrap();
            damage(&mut bytes);
            std::fs::write(file, bytes).unwrap();
            let db = DB::open(&log(), dir.path()).unwrap();
            (1..=3_u8).filter(|key| db.get([*key]).unwrap().is_some()).collect::<Vec<_>>()
        };
        assert_eq!(recovered(|_| {}), [1, 2, 3]);
        assert_eq!(recovered(|bytes| bytes.truncate(2_500)), [1, 2], "a torn last record");
        assert_eq!(recovered(|bytes| bytes[1_500] ^= 1), [1], "nothing after a damaged record");
        assert_eq!(recovered(|bytes| bytes.extend([0; 500])), [1, 2, 3], "space that was not used");
    }
}
