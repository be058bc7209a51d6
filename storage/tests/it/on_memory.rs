//! Runs the tests on the engine in memory.

use std::path::Path;
use std::sync::LazyLock;
use storage::{Error, MemoryDisk, Reader, Settings, Writer};

/// Disk of all tests in a process. Each test has its own directory.
static DISK: LazyLock<MemoryDisk> = LazyLock::new(|| MemoryDisk::new(1));

pub(crate) fn settings() -> Settings {
    Settings { block_cache_bytes: 0, cached_records: 1_000, ..Settings::for_tests() }
}

pub(crate) fn open(dir: &Path) -> Result<(Writer, Reader), Error> {
    storage::open_in_memory(&DISK, dir, &settings())
}

/// Flushes before closing, since dropping the handles is a crash.
pub(crate) fn close(writer: Writer, reader: Reader) {
    writer.flush().unwrap();
    drop((writer, reader));
}
