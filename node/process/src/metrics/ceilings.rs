//! Metrics that show when a city outgrows the work that one round of a task can do.

use super::{Metrics, signed};
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct TaskLabels {
    task: &'static str,
}

#[derive(Default)]
pub(super) struct Ceilings {
    reached: Family<TaskLabels, Gauge>,
    notices_at: Gauge,
    notices_delay: Gauge,
}

impl Ceilings {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let ceilings = Self::default();
        let help = "1 if a task leaves out orders, since there are more than its limit";
        registry.register("limit_reached", help, ceilings.reached.clone());
        let help = "Last log entry with messages sent, on the leader";
        registry.register("notices_index", help, ceilings.notices_at.clone());
        let help = "Age of the oldest event whose messages are not planned, on the leader";
        registry.register("notices_delay_seconds", help, ceilings.notices_delay.clone());
        ceilings
    }
}

impl Metrics {
    /// Records whether the last round of a task has left out orders.
    pub fn limit_reached(&self, task: &'static str, is_reached: bool) {
        self.parts.ceilings.reached.get_or_create(&TaskLabels { task }).set(is_reached.into());
    }

    /// Sets the index of the last log entry whose messages were sent to people.
    pub fn notices_at(&self, index: u64) {
        self.parts.ceilings.notices_at.set(signed(index));
    }

    /// Sets the age of the oldest event whose messages are not planned yet.
    pub fn notices_delay(&self, seconds: i64) {
        self.parts.ceilings.notices_delay.set(seconds.max(0));
    }
}
