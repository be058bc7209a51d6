//! Deletes old events from the event feed. The leader proposes up to which position, and every node
//! deletes the same events when it applies that log entry.

use super::LeaderContext;
use domain::city::TrimFeed;
use domain::limits::FEED_TRIM_ENTRIES;
use domain::time::{DAY_MS, Timestamp};
use domain::{Command, Verdict};
use node_process::time_check::TimeCheck;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Interval for checking the age of the oldest event.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// Maximum number of old events that are read and deleted in one batch.
const STEP_EVENTS: usize = 10_000;

/// Deletes events that are older than `keep_days`, until `stop`.
pub(super) async fn run(desk: LeaderContext, keep_days: u32, stop: CancellationToken) {
    let mut ticks = tokio::time::interval(LOOK_EVERY);
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = ticks.tick() => {}
        }
        // After a long time without a leader, many steps follow each other.
        while trim(&desk, keep_days).await && !stop.is_cancelled() {}
    }
}

/// Deletes one batch of old events. Returns whether there may be more.
async fn trim(desk: &LeaderContext, keep_days: u32) -> bool {
    let Some(now) = TimeCheck::of(&desk.city).certain() else { return false };
    let kept_from = Timestamp(now.0 - i64::from(keep_days) * DAY_MS);
    let view = desk.reader.view();
    let found = view.feed_older_than(kept_from, STEP_EVENTS);
    let (trimmed, old) = match view.feed_oldest().and_then(|oldest| Ok((oldest.index, found?))) {
        Ok((trimmed, Some(old))) => (trimmed, old),
        Ok((_, None)) => return false,
        Err(error) => {
            tracing::error!(%error, "the age of the event feed cannot be read");
            return false;
        }
    };
    drop(view);
    let upto = old.min(trimmed + FEED_TRIM_ENTRIES);
    let verdict = desk.propose("retention", Command::TrimFeed(TrimFeed { upto })).await;
    let trimmed = matches!(verdict, Some(Verdict::Yes { changed: true, .. }));
    if trimmed {
        tracing::info!(upto, keep_days, "old events were deleted");
    }
    trimmed
}
