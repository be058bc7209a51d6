//! Runs the planner in rounds, on a thread outside of the async runtime, and proposes its commands.

use super::roster::Roster;
use super::{CAUGHT_UP_WITHIN, TICK};
use crate::LeaderContext;
use dispatch::fleet::Fleet;
use domain::time::{SECOND_MS, Timestamp};
use domain::{Command, Verdict};
use futures_util::future::join_all;
use node_process::metrics::PlanningRound;
use std::time::{Duration, Instant};
use tokio::task::JoinError;
use tokio_util::sync::CancellationToken;

/// Time between two rounds of planning while no new log entries arrive. Planning must go on, since
/// couriers move and planned offers become due.
const QUIET_TICK_MS: i64 = SECOND_MS;
/// Longest search for a better plan in one round.
const SEARCH_FOR: Duration = Duration::from_millis(50);
/// The pause after a round is at least this many times as long as the round, so that planning takes
/// at most a quarter of one core.
const REST_FACTOR: u32 = 3;
/// Longest pause for a slow round, even beyond the share of a core: couriers wait for offers.
const LONGEST_REST: Duration = Duration::from_secs(1);
/// Pause for each delivery that waits for its offer. A busy city always has news, and a round reads
/// all its work again, while offers are planned with at least 25 seconds to spare.
const REST_A_DELIVERY: Duration = Duration::from_millis(4);
/// Longest such pause. The next round can still withdraw an offer.
const BUSY_REST: Duration = Duration::from_secs(2);

/// Plans deliveries in repeated rounds until `stop` is cancelled.
///
/// # Errors
/// If a round has panicked.
pub(super) async fn run(desk: &LeaderContext, stop: &CancellationToken) -> Result<(), JoinError> {
    // The first round looks for couriers with work, so it needs the entries of earlier leaders.
    stop.run_until_cancelled(desk.city.read_barrier(CAUGHT_UP_WITHIN)).await;
    let seed = desk.city.leadership().borrow().term;
    *desk.plans.fleet().await = Some(Fleet::new(seed, desk.plans.timing()));
    let mut roster = Roster::default();
    let (mut pause, mut last) = (Duration::ZERO, None::<(u64, Timestamp)>);
    let (mut pacer, mut ticks, mut is_idle) = (desk.clock.pacer(), desk.clock.ticks(TICK), false);
    loop {
        let rest = tokio::time::sleep(pause);
        let rest = async { if is_idle { ticks.changed().await } else { rest.await } };
        tokio::select! {
            () = stop.cancelled() => return Ok(()),
            () = pacer.wait(rest) => pause = TICK,
        }
        let (applied, now) = (desk.city.applied(), desk.clock.outside());
        let is_recent = |at| (0..QUIET_TICK_MS).contains(&now.ms_since(at));
        if last.is_some_and(|(index, at)| index == applied && is_recent(at)) {
            continue;
        }
        let began = Instant::now();
        last = Some((applied, now));
        let mut fleet = desk.plans.fleet().await;
        is_idle = fleet.as_ref().is_some_and(|fleet| roster.is_idle(desk, fleet));
        if is_idle {
            continue;
        }
        let context = desk.clone();
        let planned = tokio::task::spawn_blocking(move || {
            let commands = fleet.as_mut().map(|fleet| round(&context, &mut roster, fleet));
            (roster, commands.unwrap_or_default())
        });
        let commands;
        (roster, commands) = planned.await?;
        pause =
            rest_after(began.elapsed(), roster.open_count(), desk.plans.settings.simulated_speed);
        join_all(commands.into_iter().map(|command| propose(desk, command))).await;
    }
}

/// Returns the pause after a round with this many open deliveries. `speed` is 1 in a real city.
fn rest_after(took: Duration, open: usize, speed: u32) -> Duration {
    let busy = (REST_A_DELIVERY * open as u32).min(BUSY_REST) / speed;
    (took * REST_FACTOR).clamp(TICK, LONGEST_REST).max(busy)
}

/// Reads open deliveries and couriers, and runs the planner once. Returns the commands that are
/// due.
fn round(desk: &LeaderContext, roster: &mut Roster, fleet: &mut Fleet) -> Vec<Command> {
    let began = Instant::now();
    let snapshot = match roster.snapshot(desk, fleet) {
        Ok(snapshot) => snapshot,
        Err(error) => {
            tracing::error!(%error, "deliveries cannot be read");
            return Vec::new();
        }
    };
    let (open, couriers) = (snapshot.open.len(), snapshot.couriers.len());
    let mut searches_since = None;
    let has_time = || searches_since.get_or_insert_with(Instant::now).elapsed() < SEARCH_FOR;
    let commands = fleet.plan(snapshot, desk.plans.timing(), has_time);
    desk.plans.suggest(fleet.suggestions().clone());
    let (took, unplanned) = (began.elapsed(), fleet.unplanned().count());
    desk.metrics.planned(&PlanningRound { took, open, unplanned, couriers });
    commands
}

pub(super) async fn propose(desk: &LeaderContext, command: Command) {
    let name = command.name();
    let result = match desk.propose("dispatcher", command).await {
        Some(Verdict::Yes { .. }) => "accepted",
        Some(Verdict::No(_)) => "rejected",
        None => "unknown",
    };
    desk.metrics.dispatched(name, result);
    if result == "accepted" && matches!(name, "offer_delivery" | "offer_planned_delivery") {
        desk.metrics.offers_made(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_city_plans_less_often_than_a_town_unless_it_is_simulated() {
        let rest = |(ms, open, speed)| rest_after(Duration::from_millis(ms), open, speed);
        let rounds = [(5, 60, 1), (900, 60, 1), (60, 300, 1), (300, 10_000, 1), (60, 1_000, 20)];
        assert_eq!(rounds.map(|it| rest(it).as_millis()), [250, 1_000, 1_200, 2_000, 250]);
    }
}
