//! Metrics that show what takes the memory of a node.

use super::{Metrics, signed};
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct PartLabels {
    part: &'static str,
}

#[derive(Default)]
pub(super) struct MemoryParts(Family<PartLabels, Gauge>);

impl MemoryParts {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let parts = Self::default();
        let help = "Memory of the node's caches and buffers, partly estimated";
        registry.register("memory_bytes", help, parts.0.clone());
        parts
    }
}

impl Metrics {
    /// Records the memory that one part of the node uses.
    pub fn memory(&self, part: &'static str, bytes: u64) {
        self.parts.memory.0.get_or_create(&PartLabels { part }).set(signed(bytes));
    }
}
