//! Raises the city's feature level automatically. The level decides which commands and stored
//! formats the city uses. It is raised after every node has supported the next one for the
//! configured time.

use super::{LeaderContext, VERDICT_WITHIN};
use domain::level::RaiseLevel;
use domain::{Actor, Command, Level, Proposal, Verdict};
use raft::{CityHandle, NextLevel};
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};
use tokio_util::sync::CancellationToken;

/// Interval for checking whether the feature level can be raised.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// Maximum time that a new city waits for nodes that do not answer yet, before its first feature
/// level is decided.
const FOUNDERS_WITHIN: Duration = Duration::from_secs(10);
/// Delay before nodes are asked again which feature levels they support.
const ASK_AGAIN: Duration = Duration::from_millis(100);

/// Raises the feature level whenever all nodes support the next one, until `stop`.
pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let mut ticks = interval(LOOK_EVERY);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = ticks.tick() => {}
        }
        match desk.city.levels() {
            Ok(levels) if levels.next == NextLevel::Now => {
                raise(&desk.city, levels.city.next()).await;
            }
            Ok(_) => {}
            Err(error) => tracing::error!(%error, "the city's feature level cannot be read"),
        }
    }
}

/// Raises the feature level of a new city to the newest one that all its first nodes support. From
/// then on none of them can return to an older release. The level of an existing city stays as it
/// is.
pub async fn begin_at_newest(city: &CityHandle) {
    let until = Instant::now() + FOUNDERS_WITHIN;
    while let Ok(levels) = city.ask_levels().await {
        let silent = levels.members.iter().any(|member| !member.answers);
        if levels.founded {
            return;
        }
        let is_due = levels.next == NextLevel::Now;
        if is_due && raise(city, levels.city.next()).await {
            continue;
        }
        // A raise asks all members again, and fails if one of them answers late.
        if !(is_due || silent) || Instant::now() >= until {
            return;
        }
        sleep(ASK_AGAIN).await;
    }
}

/// Proposes a new feature level. Returns whether it was accepted.
async fn raise(city: &CityHandle, to: Level) -> bool {
    let command = Command::RaiseLevel(RaiseLevel { to });
    let proposal = Proposal { actor: Actor::System, request_id: "levels".to_owned(), command };
    match city.propose(&proposal, VERDICT_WITHIN).await.map(|applied| applied.verdict) {
        Ok(Verdict::Yes { .. }) => {
            tracing::info!(level = to.0, "the city's feature level was raised");
            true
        }
        Ok(Verdict::No(why)) => {
            tracing::error!(level = to.0, %why, "the city's feature level could not be raised");
            false
        }
        Err(error) => {
            tracing::info!(level = to.0, %error, "the city's feature level could not be raised");
            false
        }
    }
}
