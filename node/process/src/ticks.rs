//! Lets a task sleep until its next work is due or the city's state changes.
//!
//! All tasks count their intervals from one moment, so that they wake the process together. Timers
//! do not follow a clock that is set, so a task without work still looks every few seconds.

use crate::clock::{self, Clock, GivenClock};
use domain::time::Timestamp;
use std::sync::LazyLock;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, sleep_until};

/// Longest time between two ticks, in milliseconds.
pub const LONGEST_REST_MS: i64 = 3_000;
const LONGEST_REST: Duration = Duration::from_millis(LONGEST_REST_MS.unsigned_abs());
/// Smallest step of a test's clock that ends a rest, in milliseconds.
const STEP_MS: u64 = 50;

/// Moment from which all intervals are counted.
static ORIGIN: LazyLock<Instant> = LazyLock::new(Instant::now);

/// Timer that ticks at an interval, and leaves out the ticks at which its task has nothing to do.
/// A wait can be dropped and repeated without losing a tick.
#[derive(Debug)]
pub struct Ticks {
    every: Duration,
    changes: watch::Receiver<u64>,
    /// Last tick, and the clock's time at it.
    last: (Instant, Timestamp),
    /// Next tick. `None` while there is no reason for one.
    next: Option<Instant>,
}

impl Clock {
    /// Creates the timer of a task that finds its work in the city's state.
    pub fn ticks(&self, every: Duration) -> Ticks {
        Ticks::new(every, self.city.applied_watch())
    }
}

impl Ticks {
    /// Creates a timer that ticks after the first interval, and after each change of a log index.
    pub fn new(every: Duration, changes: watch::Receiver<u64>) -> Self {
        let now = Instant::now();
        Self { every, changes, last: (now, clock::now()), next: Some(now + every) }
    }

    /// Creates a timer like [`Self::new`] whose first tick comes at once.
    pub fn from_now(every: Duration, changes: watch::Receiver<u64>) -> Self {
        Self { next: Some(Instant::now()), ..Self::new(every, changes) }
    }

    /// Lets the next tick come at once.
    pub fn hurry(&mut self) {
        self.next = Some(Instant::now());
    }

    /// Waits for the first tick after a change.
    pub async fn changed(&mut self) {
        self.due_in(None).await;
    }

    /// Waits for the next tick if the task has work, and else like [`Self::changed`].
    pub async fn next(&mut self, has_work: bool) {
        self.due_in(has_work.then_some(0)).await;
    }

    /// Waits for the first tick after a change, or after this many milliseconds.
    pub async fn due_in(&mut self, ms: Option<i64>) {
        let next = match self.next {
            Some(next) => next,
            None => self.rest(ms).await,
        };
        self.next = Some(next);
        if next > Instant::now() {
            sleep_until(next).await;
        }
        // The task reads the state after this, so no change is missed.
        self.changes.mark_unchanged();
        (self.last, self.next) = ((Instant::now(), clock::now()), None);
    }

    /// Waits for a reason to tick, and returns the time of that tick.
    async fn rest(&mut self, due_in_ms: Option<i64>) -> Instant {
        let due_in = due_in_ms.map(|ms| Duration::from_millis(ms.max(0).unsigned_abs()));
        let due = Instant::now() + due_in.unwrap_or(LONGEST_REST).min(LONGEST_REST);
        let end = beat_after(due, self.every).min(beat_after(self.last.0, LONGEST_REST));
        if end <= beat_after(Instant::now(), self.every) {
            return end;
        }
        let is_test = GivenClock::current().is_some();
        tokio::select! {
            () = sleep_until(end) => end,
            Ok(()) = self.changes.changed() => end.min(beat_after(Instant::now(), self.every)),
            () = stepped(self.last, self.every), if is_test => Instant::now(),
        }
    }
}

/// Returns the first multiple of an interval after a moment.
fn beat_after(moment: Instant, every: Duration) -> Instant {
    let past_ns = moment.duration_since(*ORIGIN).as_nanos() % every.as_nanos();
    moment.max(*ORIGIN) + every - Duration::from_nanos(past_ns as u64)
}

/// Waits until a test has moved its clock, which tells nobody.
async fn stepped((then, shown): (Instant, Timestamp), every: Duration) {
    loop {
        sleep(every).await;
        if clock::now().ms_since(shown).abs_diff(then.elapsed().as_millis() as i64) >= STEP_MS {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::FutureExt;

    /// Returns the tenths of a second that a wait takes.
    async fn tenths(wait: impl Future<Output = ()>) -> u128 {
        let began = Instant::now();
        wait.await;
        (began.elapsed().as_millis() + 50) / 100
    }

    #[tokio::test(start_paused = true)]
    async fn task_rests_until_work_a_change_a_due_time_or_a_step_of_the_clock() {
        let (index, changes) = watch::channel(0);
        let mut ticks = Ticks::from_now(Duration::from_millis(200), changes);
        assert_eq!(tenths(ticks.changed()).await, 0);
        assert_eq!(tenths(ticks.changed()).await, 30);
        assert_eq!(tenths(ticks.next(true)).await, 2);
        assert_eq!(tenths(ticks.due_in(Some(-5))).await, 2);
        assert_eq!(tenths(ticks.due_in(Some(700))).await, 8);

        index.send_replace(1);
        assert_eq!(ticks.changed().now_or_never(), None);
        assert_eq!(tenths(ticks.changed()).await, 2, "the dropped wait has seen the change");
        assert_eq!(tenths(ticks.due_in(Some(i64::MAX))).await, 16);

        drop(index);
        assert_eq!(tenths(ticks.changed()).await, 30);
        GivenClock::of(raft::WallClock::of(|| 7)).follow();
        assert_eq!(tenths(ticks.changed()).await, 2);
    }
}
