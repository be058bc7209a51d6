//! Metrics of the planner: how long its rounds take, and what they decide.

use super::Metrics;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Registry, Unit};
use std::time::Duration;

/// Figures of one round of planning.
#[derive(Debug, Default)]
pub struct PlanningRound {
    /// Time for reading the city and planning.
    pub took: Duration,
    /// Deliveries without a courier and without an offer.
    pub open: usize,
    /// Open deliveries that no courier can take.
    pub unplanned: usize,
    /// Couriers who were considered.
    pub couriers: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct CommandLabels {
    command: &'static str,
    result: &'static str,
}

/// Metrics of the planner. Only those of the leader change.
pub(super) struct Planning {
    seconds: Histogram,
    commands: Family<CommandLabels, Counter>,
    /// Open deliveries, unplanned deliveries and couriers of the last round.
    sizes: [Gauge; 3],
}

impl Planning {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let seconds = Histogram::new(exponential_buckets(0.000_5, 2.0, 14));
        let help = "Time of one round of the planner, on the leader";
        registry.register_with_unit("dispatch_round", help, Unit::Seconds, seconds.clone());
        let commands = Family::<CommandLabels, Counter>::default();
        let help = "Commands that the planner has proposed, by name and result";
        registry.register("dispatch_commands", help, commands.clone());
        let sizes = [
            ("dispatch_open", "Deliveries without an offer in the planner's last round"),
            ("dispatch_unplanned", "Deliveries that no courier could take in the last round"),
            ("dispatch_couriers", "Couriers who were considered in the planner's last round"),
        ];
        let sizes = sizes.map(|(name, help)| {
            let gauge = Gauge::default();
            registry.register(name, help, gauge.clone());
            gauge
        });
        Self { seconds, commands, sizes }
    }
}

impl Metrics {
    /// Records a round of planning.
    pub fn planned(&self, round: &PlanningRound) {
        let Planning { seconds, sizes, .. } = &self.parts.planning;
        seconds.observe(round.took.as_secs_f64());
        for (gauge, size) in sizes.iter().zip([round.open, round.unplanned, round.couriers]) {
            gauge.set(i64::try_from(size).unwrap_or(i64::MAX));
        }
    }

    /// Resets the gauges of deliveries and couriers in planning to zero, because this node no
    /// longer plans.
    pub fn planning_ended(&self) {
        for gauge in &self.parts.planning.sizes {
            gauge.set(0);
        }
    }

    /// Counts a command that the delivery planner proposed, by its kind and result.
    pub fn dispatched(&self, command: &'static str, result: &'static str) {
        self.parts.planning.commands.get_or_create(&CommandLabels { command, result }).inc();
    }
}
