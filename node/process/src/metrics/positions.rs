//! Metrics of the positions of couriers: how many arrive, and what it costs to keep them.

use super::{EventLabels, Metrics};
use crate::ping_counts::PingCounts;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Registry, Unit};
use std::time::Duration;

/// Metrics of the positions of couriers.
pub(super) struct PositionMetrics {
    /// Counters of taken, stale and refused positions. They are kept, because finding one by its
    /// label takes a lock.
    received: [Counter; 3],
    gossiped: Counter,
    rebuilds: Histogram,
    strays: Gauge,
}

impl PositionMetrics {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let family = Family::<EventLabels, Counter>::default();
        let received = ["taken", "stale", "refused"]
            .map(|result| Counter::clone(&family.get_or_create(&EventLabels { result })));
        let help = "Courier positions that apps and fleets sent to this node, by result";
        registry.register("positions_received", help, family);
        let gossiped = Counter::default();
        let help = "Size of the messages with positions that this node sent to each other node";
        registry.register_with_unit("positions_gossiped", help, Unit::Bytes, gossiped.clone());
        let rebuilds = Histogram::new(exponential_buckets(0.001, 4.0, 6));
        let help = "Time for building the index of courier positions again";
        registry.register_with_unit("positions_rebuild", help, Unit::Seconds, rebuilds.clone());
        let strays = Gauge::default();
        let help = "Couriers who were far from their place in the index when it was last replaced";
        registry.register("positions_strays", help, strays.clone());
        Self { received, gossiped, rebuilds, strays }
    }
}

impl Metrics {
    /// Counts the positions of one frame or request of an app or a fleet.
    pub fn positions_received(&self, counts: PingCounts) {
        let PingCounts { taken, stale, refused } = counts;
        self.pings_taken((taken + stale) as usize);
        for (counter, count) in self.parts.positions.received.iter().zip([taken, stale, refused]) {
            if count > 0 {
                counter.inc_by(count.into());
            }
        }
    }

    /// Counts the bytes of a message with positions for the other nodes.
    pub fn positions_gossiped(&self, bytes: usize) {
        self.parts.positions.gossiped.inc_by(bytes as u64);
    }

    /// Records a rebuild of the index of positions, and the number of couriers who were far from
    /// their place in the old index.
    pub fn position_index_built(&self, took: Duration, strays: usize) {
        self.parts.positions.rebuilds.observe(took.as_secs_f64());
        self.parts.positions.strays.set(super::signed(strays as u64));
    }
}
