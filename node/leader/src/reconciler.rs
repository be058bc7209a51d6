//! Compares the city's payments with the records of the payment gateway: recent ones at the
//! configured interval, and those of a whole week once a day and after each change of leader.

use super::LeaderContext;
use domain::time::Timestamp;
use node_payments::reconcile::{ReconcileOptions, Reconciler};
use std::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

/// Interval for checking whether a comparison is due.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Time in milliseconds by which a comparison overlaps with the one before. An authorization that
/// belongs to no payment is released only when it is 15 minutes old, so a later comparison must
/// find it again.
const BACK_MS: i64 = 20 * 60_000;
/// Longest time for which a bank keeps an authorized amount reserved, in milliseconds.
const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// Time between two comparisons of all payments of a week, in milliseconds.
const NIGHT_MS: i64 = 24 * 3_600_000;
/// Timeout of a comparison. One that is not complete by then is repeated.
const WITHIN: Duration = Duration::from_secs(600);

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    if !desk.gateway.can_be_compared() {
        return;
    }
    let every_ms = i64::from(desk.reconcile_s) * 1_000;
    let reconciler = Reconciler {
        gateway: desk.gateway.clone(),
        city: desk.city.clone(),
        reader: desk.reader.clone(),
        clock: desk.clock.clone(),
        metrics: desk.metrics.clone(),
    };
    let mut ticks = tokio::time::interval(LOOK_EVERY);
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let (mut tried, mut done, mut done_full) = (None::<Timestamp>, None::<Timestamp>, None);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = ticks.tick() => {}
        }
        let now = desk.clock.outside();
        let passed = |since: Option<Timestamp>, ms| since.is_none_or(|at| now.ms_since(at) >= ms);
        if !passed(tried, every_ms) {
            continue;
        }
        tried = Some(now);
        let full = passed(done_full, NIGHT_MS);
        let since = match done {
            Some(done) if !full => done.plus_ms(-BACK_MS),
            Some(_) | None => now.plus_ms(-WEEK_MS),
        };
        let look = ReconcileOptions { since, dry_run: false, until: Instant::now() + WITHIN };
        let looked = tokio::select! {
            () = stop.cancelled() => return,
            looked = reconciler.reconcile(look) => looked,
        };
        match looked {
            Ok(report) => {
                if report.complete {
                    done = Some(now);
                    done_full = if full { done } else { done_full };
                }
                tell(&report);
            }
            Err(error) => {
                tracing::info!(
                    %error,
                    "payments could not be compared with the gateway; the comparison will be \
                     repeated"
                )
            }
        }
    }
}

fn tell(report: &node_payments::reconcile::Report) {
    let (repaired, let_go) = (report.repaired.len(), report.let_go.len());
    let (differences, left) = (report.differences.len(), report.left);
    if repaired + let_go + differences > 0 || left > 0 {
        tracing::warn!(
            repaired,
            let_go,
            differences,
            left,
            checked = report.checked,
            "payments differ from the gateway's records: see `fdctl payments reconcile`"
        );
    }
}
