//! Metrics of cold storage.

use super::Metrics;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Default)]
pub(super) struct Cold {
    due_age: Gauge,
    bytes: Gauge,
    failures: Counter,
    reads: Counter,
    recalls: Counter,
}

impl Cold {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let it = Self::default();
        let help = "Time for which the oldest order has been due for cold storage";
        registry.register("cold_due_age_seconds", help, it.due_age.clone());
        registry.register("cold_bytes", "Size of the files in cold storage", it.bytes.clone());
        let help = "Failed attempts to read or write cold storage";
        registry.register("cold_failures", help, it.failures.clone());
        registry.register("cold_reads", "Blocks read from cold storage", it.reads.clone());
        let help = "Orders and papers that have come back from cold storage, in the whole city";
        registry.register("cold_recalls", help, it.recalls.clone());
        it
    }
}

impl Metrics {
    /// Sets the figures of cold storage that come from the city's state.
    pub fn cold_storage(&self, due_age_s: i64, bytes: u64, recalls: u64) {
        let cold = &self.parts.cold;
        cold.due_age.set(due_age_s);
        cold.bytes.set(i64::try_from(bytes).unwrap_or(i64::MAX));
        cold.recalls.inner().fetch_max(recalls, std::sync::atomic::Ordering::Relaxed);
    }

    /// Counts a failed attempt to read or write cold storage.
    pub fn cold_failed(&self) {
        self.parts.cold.failures.inc();
    }

    /// Counts a block that was read from cold storage.
    pub fn cold_read(&self) {
        self.parts.cold.reads.inc();
    }
}
