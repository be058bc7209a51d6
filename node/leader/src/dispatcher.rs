//! Finds a courier for each delivery that needs one, by the configured method.
//!
//! A plan may be outdated. Every node rejects a command whose delivery or courier has changed in
//! the meantime, and the next plan uses newer data.

mod one_at_a_time;
mod planning;
mod roster;

use super::LeaderContext;
use cluster_config::DispatchMethod;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Shortest time between two plans.
const TICK: Duration = Duration::from_millis(250);
/// Maximum distance between a restaurant and the couriers who are considered for it, in metres.
const REACH_M: f64 = 7_000.0;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    if desk.plans.settings.method == DispatchMethod::Planner {
        let ended = planning::run(&desk, &stop).await;
        desk.plans.clear().await;
        desk.metrics.planning_ended();
        let Err(error) = ended else { return };
        tracing::error!(%error, "the planner has failed: deliveries are offered one at a time");
    }
    one_at_a_time::run(desk, stop).await;
}
