//! Compares the city's payments with the records of the payment gateway: recent ones, unfinished
//! ones and disputes at the configured interval, and those of a week once a day and after each
//! change of leader. The four run side by side, and each continues where it was interrupted.

use super::LeaderContext;
use domain::time::Timestamp;
use futures_util::future::join_all;
use node_payments::reconcile::{ReconcileOptions, ReconcilePart, ReconcileProgress, Reconciler};
use parking_lot::Mutex;
use std::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

/// Interval for checking whether a comparison is due.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Time in milliseconds by which a comparison overlaps with the one before. An authorization that
/// belongs to no payment is released only when it is 15 minutes old, so a later comparison must
/// find it again.
const BACK_MS: i64 = 20 * 60_000;
/// Time between two comparisons while the gateway is quiet, in milliseconds.
const QUIET_MS: i64 = 3_600_000;
/// Longest time for which a bank keeps an authorized amount reserved, in milliseconds.
const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// Time between two comparisons of all payments of a week, in milliseconds.
const NIGHT_MS: i64 = 24 * 3_600_000;
/// Time after which a comparison logs its findings, before it continues.
const WITHIN: Duration = Duration::from_secs(600);

/// A comparison that is repeated.
struct RegularComparison {
    /// Label in metrics and logs.
    name: &'static str,
    part: ReconcilePart,
    every_ms: i64,
    /// Time in milliseconds by which it reaches back before the start of the last complete one.
    back_ms: i64,
    /// End of the last complete comparison, or else the time since which this node leads.
    completed: Mutex<Timestamp>,
}

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    if !desk.gateway.can_be_compared() {
        return;
    }
    // Before the founding every comparison fails, and all would be repeated at the same moment.
    let mut applied = desk.city.applied_watch();
    let founded = applied.wait_for(|_| !matches!(desk.reader.view().city(), Ok(None)));
    if stop.run_until_cancelled(founded).await.is_none_or(|waited| waited.is_err()) {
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
    let all = [
        ("recent", ReconcilePart::Listed, every_ms, BACK_MS),
        ("unfinished", ReconcilePart::Unfinished, every_ms, BACK_MS),
        ("disputes", ReconcilePart::Disputes, every_ms, BACK_MS),
        ("week", ReconcilePart::Listed, NIGHT_MS, WEEK_MS),
    ];
    let all = all.map(|(name, part, every_ms, back_ms)| {
        let completed = Mutex::new(desk.clock.outside());
        RegularComparison { name, part, every_ms, back_ms, completed }
    });
    // Counters that begin at 0 show their first increase.
    desk.metrics.reconciled(0, 0);
    let show_ages = async {
        let mut ticks = desk.clock.ticks(LOOK_EVERY);
        loop {
            for one in &all {
                let age_ms = desk.clock.outside().ms_since(*one.completed.lock());
                desk.metrics.reconcile_age(one.name, age_ms, one.every_ms);
            }
            ticks.changed().await;
        }
    };
    let repeats: Vec<_> = all.iter().map(|one| one.repeat(&reconciler, every_ms)).collect();
    tokio::select! {
        () = stop.cancelled() => {}
        () = show_ages => {}
        _ = join_all(repeats) => {}
    }
    for one in &all {
        desk.metrics.reconcile_age(one.name, 0, one.every_ms);
    }
}

impl RegularComparison {
    /// Compares again and again. After an error it waits for `retry_ms`.
    async fn repeat(&self, reconciler: &Reconciler, retry_ms: i64) {
        let now = || reconciler.clock.outside();
        let mut before = now();
        loop {
            let (began, mut progress) = (now(), ReconcileProgress::default());
            let since = before.min(began).plus_ms(-self.back_ms);
            loop {
                let look =
                    ReconcileOptions { since, dry_run: false, until: Instant::now() + WITHIN };
                let result = reconciler.resume(self.part, look, &mut progress).await;
                let report = std::mem::take(&mut progress.report);
                tell(&report);
                match result {
                    Ok(()) if report.complete => break,
                    Ok(()) => tracing::info!(
                        part = self.name,
                        checked = report.checked,
                        "the comparison with the gateway takes long, and continues"
                    ),
                    Err(error) => {
                        tracing::info!(part = self.name, %error,
                            "payments could not be compared with the gateway; the comparison will \
                             be continued");
                        wait(reconciler, now(), retry_ms).await;
                    }
                }
            }
            *self.completed.lock() = now();
            before = began;
            wait(reconciler, began, self.every_ms).await;
            // Unfinished payments cost no read while there are none.
            while self.part != ReconcilePart::Unfinished
                && reconciler.gateway.is_quiet()
                && (0..QUIET_MS).contains(&now().ms_since(began))
            {
                wait(reconciler, now(), retry_ms).await;
            }
        }
    }
}

/// Waits until `ms` have passed since a moment, or the clock was set back before it.
async fn wait(reconciler: &Reconciler, since: Timestamp, ms: i64) {
    let mut ticks = reconciler.clock.ticks(LOOK_EVERY);
    while (since..since.plus_ms(ms)).contains(&reconciler.clock.outside()) {
        ticks.due_in(Some(ms - reconciler.clock.outside().ms_since(since))).await;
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
