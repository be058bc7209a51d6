//! Disk of a simulated node: the in-memory disk of the storage crate, which can lose unsynced data.

use crate::random::Random;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use storage::{Error, MemoryDisk, Reader, Settings, SyncFault, Writer};

/// A disk that is cheap to clone and outlives its node.
#[derive(Clone, Debug)]
pub(super) struct Disk {
    memory: MemoryDisk,
    /// Whether an error was injected. A node that stops because of it is correct.
    told_to_fail: Arc<AtomicBool>,
    /// True if an error has struck the running node before the next one was injected.
    failed_before: Arc<AtomicBool>,
}

impl Disk {
    pub(super) fn new(seed: u64) -> Self {
        let memory = MemoryDisk::new(seed);
        Self { memory, told_to_fail: Arc::default(), failed_before: Arc::default() }
    }

    pub(super) fn open(&self, dir: &Path) -> Result<(Writer, Reader), Error> {
        // An error that struck the previous process is no reason for this one to stop.
        self.take_injected_error();
        let settings = Settings { cached_records: 500, ..Settings::for_tests() };
        storage::open_in_memory(&self.memory, dir, &settings)
    }

    /// Simulates a killed process, which loses data that it had not yet passed to the operating
    /// system.
    pub(super) fn kill(&self) -> usize {
        self.memory.kill()
    }

    /// Simulates a power loss. Returns the number of lost log writes.
    pub(super) fn lose_power(&self, random: &mut Random) -> usize {
        self.memory.power_loss(&mut || random.below(usize::MAX) as u64)
    }

    pub(super) fn fail_next_sync(&self, fault: SyncFault) {
        // After a failed flush of its state, a node stops only at its next write.
        self.failed_before.store(self.take_injected_error(), Ordering::Relaxed);
        self.told_to_fail.store(true, Ordering::Relaxed);
        self.memory.fail_next_sync(fault);
    }

    /// Whether an injected error has occurred. Resets the flag.
    pub(super) fn take_injected_error(&self) -> bool {
        let is_latest =
            !self.memory.fault_is_waiting() && self.told_to_fail.swap(false, Ordering::Relaxed);
        self.failed_before.swap(false, Ordering::Relaxed) || is_latest
    }

    pub(super) fn slow_down(&self, longest: Duration) {
        self.memory.let_syncs_take(longest / 4, longest);
    }

    pub(super) fn at_usual_speed(&self) {
        self.memory.let_syncs_take(Duration::from_micros(200), Duration::from_millis(2));
    }
}
