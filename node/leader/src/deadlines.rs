//! Proposes the command of each deadline that is due, such as the end of a courier's time to accept
//! an offer. Deadlines are stored in the database, and every node checks again that a deadline is
//! due before it applies the command.
//!
//! Deadlines are proposed in small batches with pauses, so that they do not delay the requests of
//! clients. Batches grow and pauses shrink with the delay of the oldest deadline. This spreads a
//! burst over seconds, and lets deadlines use the log without pauses under lasting load.

use super::LeaderContext;
use super::time::JumpWatch;
use domain::deadline::Deadline;
use domain::mutant::{Mutant, is_planted};
use domain::time::Timestamp;
use domain::{Command, Verdict};
use futures_util::future::join_all;
use node_process::ticks::LONGEST_REST_MS;
use std::time::Duration;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// Number of deadlines that are proposed together while they are on time.
const SMALLEST_BATCH: usize = 16;
/// Maximum number of deadlines that are proposed together.
const LARGEST_BATCH: usize = 64;
/// Delay of the oldest deadline for which a batch grows by one.
const DELAY_PER_DEADLINE: Duration = Duration::from_millis(50);
/// Delay of the oldest deadline from which batches follow each other without a pause.
const NO_PAUSE_FROM: Duration = Duration::from_secs(30);
/// Shortest interval for reading the deadlines that are due.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Milliseconds by which deadlines are too early in tests that activate the deliberate bug
/// `EarlyTimer`.
const EARLY_MS: i64 = 5_000;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let (mut pacer, mut jump) = (desk.clock.pacer(), JumpWatch::default());
    let mut ticks = desk.clock.ticks(LOOK_EVERY);
    while stop.run_until_cancelled(pacer.wait(ticks.due_in(next_in_ms(&desk)))).await.is_some() {
        while let Some(pause) = fire(&desk, &mut jump).await {
            if stop.run_until_cancelled(tokio::time::sleep(pause)).await.is_none() {
                break;
            }
        }
    }
    desk.metrics.deadlines_delayed(Duration::ZERO);
}

/// Returns the time until the next deadline. `None` if none is due soon.
fn next_in_ms(desk: &LeaderContext) -> Option<i64> {
    let now = desk.clock.now();
    let soon = desk.reader.deadlines_after(None, now.plus_ms(LONGEST_REST_MS), 1).ok()?;
    Some(soon.first()?.due_at.ms_since(now))
}

/// Proposes the commands of one batch of deadlines that are due. Returns the pause before the next
/// batch, or `None` if no further deadline is due or a command was not accepted.
async fn fire(desk: &LeaderContext, jump: &mut JumpWatch) -> Option<Duration> {
    let time = jump.look(desk);
    let mut now = time.now;
    if is_planted(Mutant::EarlyTimer) {
        now = now.plus_ms(EARLY_MS);
    }
    let mut due = match read_due(desk, now, |it| jump.delays(&time, it)).await {
        Ok(due) => due,
        Err(error) => {
            tracing::error!(%error, "deadlines cannot be read");
            return None;
        }
    };
    let delay_ms = due.first().map_or(0, |oldest| now.0.saturating_sub(oldest.due_at.0));
    let delay = Duration::from_millis(u64::try_from(delay_ms).unwrap_or(0));
    let has_more = due.len() > batch_size(delay);
    due.truncate(batch_size(delay));
    desk.metrics.deadlines_delayed(delay);
    desk.metrics.deadlines_fired(due.len());
    let began = Instant::now();
    let fired = due.into_iter().map(|due| desk.propose("deadlines", Command::FireDeadline(due)));
    let verdicts = join_all(fired).await;
    let is_accepted = verdicts.iter().all(|verdict| matches!(verdict, Some(Verdict::Yes { .. })));
    (has_more && is_accepted).then(|| pause_after(began.elapsed(), delay))
}

/// Reads due deadlines that need not wait: all of them, or more than the largest batch.
async fn read_due(
    desk: &LeaderContext,
    now: Timestamp,
    waits: impl Fn(&Deadline) -> bool,
) -> Result<Vec<Deadline>, storage::Error> {
    let (mut due, mut after) = (Vec::new(), None);
    loop {
        let page = desk.reader.deadlines_after(after, now, LARGEST_BATCH + 1)?;
        after = page.get(LARGEST_BATCH).copied();
        due.extend(page.into_iter().filter(|it| !waits(it)));
        if after.is_none() || due.len() > LARGEST_BATCH {
            return Ok(due);
        }
        tokio::task::yield_now().await;
    }
}

/// Returns the number of deadlines to propose together if the oldest has this delay.
fn batch_size(delay: Duration) -> usize {
    let added = delay.div_duration_f64(DELAY_PER_DEADLINE) as usize;
    SMALLEST_BATCH.saturating_add(added).min(LARGEST_BATCH)
}

/// Returns the pause after a batch. It depends on the time that the batch took, which is longer on
/// a busy machine.
fn pause_after(took: Duration, delay: Duration) -> Duration {
    let share = NO_PAUSE_FROM.saturating_sub(delay).div_duration_f64(NO_PAUSE_FROM);
    took.mul_f64(share).min(LOOK_EVERY)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    #[test]
    fn batches_grow_with_the_delay_up_to_a_limit() {
        let delays = [Duration::ZERO, ms(49), ms(1_010), ms(60_000), Duration::MAX];
        assert_eq!(delays.map(batch_size), [16, 16, 36, 64, 64]);
    }

    #[test]
    fn pause_is_as_long_as_the_batch_and_shrinks_with_the_delay() {
        let delays = [Duration::ZERO, NO_PAUSE_FROM / 2, NO_PAUSE_FROM, Duration::MAX];
        let pauses = delays.map(|delay| pause_after(ms(40), delay));
        assert_eq!(pauses, [ms(40), ms(20), ms(0), ms(0)]);
        assert_eq!(pause_after(ms(4_000), Duration::ZERO), LOOK_EVERY, "after an election");
    }
}
