//! Metrics of the roads: whether they are loaded, and how many have live speeds.

use super::Metrics;
use api::metrics::Lines;
use parking_lot::Mutex;
use roads::TravelTimes;

/// Load state of the road map, and the number of road segments with a measured speed. `None` if
/// no roads are configured.
#[derive(Default)]
pub(super) struct RoadMetrics(Mutex<Option<(bool, usize)>>);

impl RoadMetrics {
    pub(super) fn write_to(&self, lines: &mut Lines) {
        let Some((is_loaded, measured)) = *self.0.lock() else { return };
        let help = "1 if the configured roads are in use, 0 if travel times are estimates";
        lines.gauge("fd_roads_loaded", help, i64::from(is_loaded));
        let help = "Pieces of road whose time comes from the positions of couriers";
        lines.gauge("fd_roads_measured", help, measured);
    }
}

impl Metrics {
    /// Updates the metrics of the road map from the travel times that the node now uses.
    pub fn roads_in_use(&self, times: &TravelTimes) {
        *self.parts.roads.0.lock() = Some((times.has_map(), times.measured_arcs()));
    }
}
