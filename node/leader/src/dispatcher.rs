//! Finds a courier for each delivery that needs one, by the configured method.
//!
//! A plan may be outdated. Every node rejects a command whose delivery or courier has changed in
//! the meantime, and the next plan uses newer data.

mod candidates;
mod holders;
mod late_kitchens;
mod one_at_a_time;
mod planning;
mod roster;
mod watch;

use super::LeaderContext;
use cluster_config::DispatchMethod;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Shortest time between two plans.
const TICK: Duration = Duration::from_millis(250);
/// Distance from a restaurant within which couriers are compared, in metres. See
/// [`candidates::nearest_idle`] for those beyond it.
const REACH_M: f64 = 7_000.0;
/// Maximum age of the position of a courier who gets an offer, unless a push message can wake them.
const FRESH_MS: i64 = 15_000;
/// Longest time that a new leader waits to apply the log entries of earlier leaders. Then it works
/// with the data that it has.
const CAUGHT_UP_WITHIN: Duration = Duration::from_secs(5);

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    tokio::join!(Box::pin(watch::run(desk.clone(), stop.clone())), Box::pin(offer(desk, stop)));
}

async fn offer(desk: LeaderContext, stop: CancellationToken) {
    if desk.plans.settings.method == DispatchMethod::Planner {
        let ended = planning::run(&desk, &stop).await;
        desk.plans.clear().await;
        desk.metrics.planning_ended();
        let Err(error) = ended else { return };
        tracing::error!(%error, "the planner has failed: deliveries are offered one at a time");
    }
    one_at_a_time::run(desk, stop).await;
}
