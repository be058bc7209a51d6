//! Metrics of the backup: its age, and how often it fails.

use super::Metrics;
use crate::backup_state::BackupState;
use api::metrics::Lines;
use parking_lot::Mutex;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

/// Metrics of the backup. Unknown timestamps are left out: all of them if the city has no backup,
/// and that of the log's backup on nodes other than the leader.
pub(super) struct Backup {
    failures: Counter,
    gaps: Counter,
    losses: Counter,
    without_key: Gauge,
    state: Mutex<BackupState>,
}

impl Backup {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let (failures, gaps) = (Counter::default(), Counter::default());
        let help = "Failed attempts to write to the backup";
        registry.register("backup_failures", help, failures.clone());
        let help = "Times that log entries were deleted before they were backed up";
        registry.register("backup_gaps", help, gaps.clone());
        let (losses, without_key) = (Counter::default(), Gauge::default());
        let help = "Times that this node found that objects have vanished from the backup";
        registry.register("backup_losses", help, losses.clone());
        let help = "People whose encryption key this node lacks and did not get from other nodes";
        registry.register("people_without_key", help, without_key.clone());
        Self { failures, gaps, losses, without_key, state: Mutex::default() }
    }

    /// Sets the backup state from which the metrics read their timestamps.
    pub(super) fn follow(&self, state: &BackupState) {
        *self.state.lock() = state.clone();
    }

    pub(super) fn write_to(&self, lines: &mut Lines) {
        let known = self.state.lock().known();
        let shipped = "Unix time up to which all changes are in the backup, on the leader";
        let base = "Unix time of the newest copy of the whole state in the backup";
        let keys = "Unix time of this node's last backup of the keys of people";
        for (name, help, at_ms) in [
            ("fd_backup_shipped_time_seconds", shipped, known.shipped_ms.or(known.failed_ms)),
            ("fd_backup_base_time_seconds", base, known.base.map(|(_, made_ms)| made_ms)),
            ("fd_backup_keys_time_seconds", keys, known.keys_ms),
        ] {
            if let Some(at_ms) = at_ms {
                lines.gauge(name, help, at_ms / 1_000);
            }
        }
    }
}

impl Metrics {
    /// Sets the backup state from which the metrics read their timestamps.
    pub fn follow_backup(&self, state: &BackupState) {
        self.parts.backup.follow(state);
    }

    /// Counts a failed attempt to write to the backup.
    pub fn backup_failed(&self) {
        self.parts.backup.failures.inc();
    }

    /// Counts that objects have vanished from the backup.
    pub fn backup_lost(&self) {
        self.parts.backup.losses.inc();
    }

    /// Sets the number of people whose encryption key this node cannot get.
    pub fn people_without_key(&self, count: usize) {
        self.parts.backup.without_key.set(i64::try_from(count).unwrap_or(i64::MAX));
    }

    /// Counts log entries that were deleted before they were backed up.
    pub fn backup_gap(&self) {
        self.parts.backup.gaps.inc();
    }
}
