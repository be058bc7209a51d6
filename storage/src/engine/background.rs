//! Starts RocksDB's threads for flushes and compactions with a lower priority than their caller.
//!
//! Requests wait for their work only during a checkpoint, or if it falls far behind. RocksDB's own
//! setting allows only the lowest priority, with which a busy node would run out of memtables.

use rocksdb::Env;
use std::sync::Once;

/// Increase of `nice`. On full cores, it gives a third of the CPU time of a normal thread.
const NICER: i32 = 5;

/// Starts one thread for flushes and one for compactions, which all databases of this process
/// share. Must be called before a database is opened, since that starts them otherwise.
pub(super) fn start_threads() {
    static STARTED: Once = Once::new();
    STARTED.call_once(|| {
        // A thread inherits the priority of its creator, which cannot raise its own again.
        let creator = std::thread::Builder::new().spawn(|| {
            rustix::process::nice(NICER).ok()?;
            let mut threads = Env::new().ok()?;
            threads.set_high_priority_background_threads(1);
            threads.set_low_priority_background_threads(1);
            Some(())
        });
        if creator.ok().and_then(|creator| creator.join().ok()?).is_none() {
            tracing::debug!("flushes and compactions run with the normal priority");
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::rocks::RocksEngine;
    use rustix::process::{Pid, getpriority_process};
    use std::fs;

    #[test]
    fn flushes_and_compactions_run_with_a_lower_priority() {
        let dir = tempfile::tempdir().unwrap();
        let _log = RocksEngine::open_log(dir.path(), crate::BUFFER_BYTES).unwrap();
        let mut found = Vec::new();
        for thread in fs::read_dir("/proc/self/task").unwrap().map(Result::unwrap) {
            let name = fs::read_to_string(thread.path().join("comm")).unwrap_or_default();
            if name.starts_with("rocksdb:") {
                let id = Pid::from_raw(thread.file_name().to_str().unwrap().parse().unwrap());
                found.push((name, getpriority_process(id).unwrap()));
            }
        }
        found.sort();
        let lower = (getpriority_process(None).unwrap() + NICER).min(19);
        assert_eq!(found, [("rocksdb:high\n".into(), lower), ("rocksdb:low\n".into(), lower)]);
    }
}
