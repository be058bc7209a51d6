//! Metrics of the city's time.

use super::Metrics;
use crate::time_check::TimeCheck;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Debug, Default)]
pub(super) struct TimeMetrics {
    ahead: Gauge,
    unconfirmed: Gauge,
}

impl TimeMetrics {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let it = Self::default();
        let help = "Time that the city's time is ahead of the clock, in seconds";
        registry.register("city_time_ahead_seconds", help, it.ahead.clone());
        let help = "1 while a large jump of the city's time waits for an operator";
        registry.register("city_time_unconfirmed", help, it.unconfirmed.clone());
        it
    }
}

impl Metrics {
    /// Sets the metrics of the city's time.
    pub fn city_time(&self, time: &TimeCheck) {
        self.parts.time.ahead.set(time.now.ms_since(time.clock) / 1_000);
        self.parts.time.unconfirmed.set(time.unconfirmed_since().is_some().into());
    }
}
