//! Metrics of what this node concludes from the positions of couriers.

use super::Metrics;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct CommandLabels {
    command: &'static str,
    result: &'static str,
}

/// Metrics of trails, detected arrivals and spoofing.
#[derive(Default)]
pub(super) struct TrackingMetrics {
    trails: Gauge,
    suspected: Gauge,
    commands: Family<CommandLabels, Counter>,
}

impl TrackingMetrics {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let metrics = Self::default();
        let help = "Trails of deliveries in the memory of this node";
        registry.register("trails_in_memory", help, metrics.trails.clone());
        let help = "Working couriers whose positions seem faked, in quarantine or not";
        registry.register("couriers_suspected", help, metrics.suspected.clone());
        let help = "Arrivals, trails and quarantines that this node has proposed, by result";
        registry.register("tracking_commands", help, metrics.commands.clone());
        metrics
    }
}

impl Metrics {
    /// Records the numbers of trails in memory and of suspected couriers.
    pub fn tracked(&self, trails: usize, suspected: usize) {
        let metrics = &self.parts.tracking;
        metrics.trails.set(i64::try_from(trails).unwrap_or(i64::MAX));
        metrics.suspected.set(i64::try_from(suspected).unwrap_or(i64::MAX));
    }

    /// Counts a command that followed from positions, by its name and result.
    pub fn tracking_proposed(&self, command: &'static str, result: &'static str) {
        self.parts.tracking.commands.get_or_create(&CommandLabels { command, result }).inc();
    }
}
