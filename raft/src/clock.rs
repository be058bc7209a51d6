//! Time of the city, and the check of this machine's clock against those of the other nodes.
//!
//! The leader stamps its entries with the time. With a clock that is two hours ahead, all deadlines
//! of these two hours would be due at once. So every node compares its clock with those of the
//! others every few seconds (`levels.rs`). If a majority disagrees with it, the majority's time is
//! used.

use crate::settings::{CLOCK_TOLERANCE_MS, WallClock};
use parking_lot::Mutex;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::Instant;

/// If this machine's clock is behind the city's time by at most this many milliseconds,
/// the city's time stands still until the clock has caught up.
const BEHIND_MS: i64 = 2_000;
/// Speed of the city's time, in tenths of real time, while this machine's clock is far behind it.
/// The reduced speed lets the clock catch up.
const CREEP_TENTHS: i64 = 9;
/// Smallest unexpected jump of a clock, in milliseconds, that counts as a change of its time.
const TURN_MS: i64 = 500;

/// The city's time, with which the leader stamps entries. It follows the clock, but is never
/// earlier than the time of any entry that this node knows. So a leader with a slow clock cannot
/// set the city's time back.
///
/// It does not stand still for long either. After a leader whose clock was an hour ahead, all
/// deadlines would otherwise be an hour late. If the clock is far behind, the time advances a
/// little slower than real time until the clock has caught up.
#[derive(Debug)]
pub(crate) struct Clock {
    wall: WallClock,
    times: Mutex<Times>,
    /// Signals that the clock was changed, so that it is compared with the others at once.
    pub(crate) turned: Notify,
}

#[derive(Debug)]
struct Times {
    latest: LatestTime,
    own: OwnClock,
}

#[derive(Debug)]
struct LatestTime {
    /// Time of the newest known log entry, and the moment at which this node learned it.
    at_ms: i64,
    since: Instant,
    /// Current time of the city: `at_ms`, or later if it has since advanced at reduced speed
    /// because the clock is behind.
    reached_ms: i64,
}

impl LatestTime {
    fn new(at_ms: i64) -> Self {
        Self { at_ms, since: Instant::now(), reached_ms: at_ms }
    }

    fn creep(&mut self) {
        let elapsed = millis(self.since.elapsed());
        let crept = self.at_ms.saturating_add(elapsed.saturating_mul(CREEP_TENTHS) / 10);
        self.reached_ms = self.reached_ms.max(crept);
    }
}

/// This machine's clock in comparison with those of the other nodes. All differences refer to the
/// *even* clock: the time that it would show if it had not been set since the node started.
#[derive(Debug, Default)]
struct OwnClock {
    /// The last reading of the clock, and its moment.
    seen: Option<(i64, Instant)>,
    /// Sum of all jumps of the clock since the node started, in milliseconds.
    turned_ms: i64,
    /// Milliseconds by which a majority's clocks were ahead of this node's when they last agreed.
    /// Jumps of this node's clock since its start are not counted.
    agreed_ms: Option<i64>,
    /// Difference between the nodes' clocks at the last comparison, in milliseconds. `None` if a
    /// majority agreed.
    apart_ms: Option<i64>,
    is_off: bool,
    /// Report about the clock that was last written to the program's log.
    told: ClockReport,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum ClockReport {
    #[default]
    Right,
    Off,
    Apart,
}

impl OwnClock {
    /// Reads the clock and detects whether it was changed.
    fn look(&mut self, clock: &WallClock) -> i64 {
        let wall = clock.now_ms();
        if clock.runs_evenly() {
            let now = Instant::now();
            if let Some((before, at)) = self.seen.replace((wall, now)) {
                let turned = wall - before - millis(now - at);
                if turned.abs() > TURN_MS {
                    self.turned_ms += turned;
                    self.judge();
                }
            }
        }
        wall
    }

    fn ahead_ms(&self) -> Option<i64> {
        self.agreed_ms.map(|agreed| self.turned_ms - agreed)
    }

    /// Decides whether the clock is off. It counts as right again only well within the tolerance,
    /// so that a clock near the limit does not alternate.
    fn judge(&mut self) {
        let most = if self.is_off { CLOCK_TOLERANCE_MS / 2 } else { CLOCK_TOLERANCE_MS };
        self.is_off = self.ahead_ms().is_some_and(|ahead| ahead.abs() > most);
    }

    fn status(&self) -> ClockStatus {
        ClockStatus {
            ahead_ms: self.ahead_ms(),
            is_off: self.is_off,
            apart_ms: self.apart_ms.filter(|_| !self.is_off),
        }
    }

    /// Logs whether this node's clock is right, in doubt or off, if that has changed.
    fn tell(&mut self) {
        let status = self.status();
        let now = match (status.problem(), status.doubt()) {
            (Some(_), _) => ClockReport::Off,
            (None, Some(_)) => ClockReport::Apart,
            (None, None) => ClockReport::Right,
        };
        if std::mem::replace(&mut self.told, now) == now {
            return;
        }
        match (status.problem(), status.doubt()) {
            (Some(why), _) => tracing::error!("{why}"),
            (None, Some(why)) => tracing::warn!("{why}"),
            (None, None) => tracing::info!("the clock of this node is correct again"),
        }
    }
}

/// Comparison of this machine's clock with those of the other nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClockStatus {
    /// Milliseconds by which this machine's clock is ahead of a majority of the nodes. Negative if
    /// it is behind. `None` if no majority has agreed about the time yet.
    pub ahead_ms: Option<i64>,
    /// True if this clock differs from a majority's by more than the tolerance. The node then does
    /// not lead.
    pub is_off: bool,
    /// Difference between the clocks of the nodes, in milliseconds, if no majority of them agrees.
    /// It is unknown then which clocks are right.
    pub apart_ms: Option<i64>,
}

impl ClockStatus {
    /// Describes the problem and its solution. `None` if the clock is not off.
    pub fn problem(&self) -> Option<String> {
        let ahead = self.ahead_ms.filter(|_| self.is_off)?;
        let side = if ahead > 0 { "ahead of" } else { "behind" };
        let by = in_words(ahead);
        Some(format!(
            "the clock of this node is {by} {side} the clocks of the others, so it cannot be \
             the leader: correct it, and use a time service such as chrony"
        ))
    }

    /// Describes the problem if the clocks differ and it is unknown which one is off.
    pub fn doubt(&self) -> Option<String> {
        let by = in_words(self.apart_ms?);
        Some(format!(
            "the clocks of the nodes differ by {by}, and no majority agrees: correct them, and \
             use a time service such as chrony"
        ))
    }
}

/// Formats a duration for people.
fn in_words(ms: i64) -> String {
    let tenths = ms.unsigned_abs() / 100;
    let seconds = tenths / 10;
    match (seconds / 3_600, seconds / 60 % 60, seconds % 60) {
        (0, 0, s) => format!("{s}.{} s", tenths % 10),
        (0, m, s) => format!("{m} min {s} s"),
        (h, m, _) => format!("{h} h {m} min"),
    }
}

impl Clock {
    pub(crate) fn new(wall: WallClock, last_ms: i64) -> Self {
        let times = Times { latest: LatestTime::new(last_ms), own: OwnClock::default() };
        Self { wall, times: Mutex::new(times), turned: Notify::new() }
    }

    /// Records the time of a log entry, so that the city's time is never earlier than it.
    pub(crate) fn observe(&self, at_ms: i64) {
        let latest = &mut self.times.lock().latest;
        if at_ms > latest.reached_ms {
            *latest = LatestTime::new(at_ms);
        }
    }

    /// Continues at the time of the log, even if that is earlier than before.
    pub(crate) fn reset(&self, at_ms: i64) {
        self.times.lock().latest = LatestTime::new(at_ms);
    }

    /// Returns the time for a new entry, in milliseconds since 1970.
    pub(crate) fn stamp(&self) -> i64 {
        let now = self.now();
        self.observe(now);
        now
    }

    /// Returns the time that a new entry would get. Does not change the city's time, so a clock
    /// that is wrong for a moment has an effect only if an entry is written at that moment.
    pub(crate) fn now(&self) -> i64 {
        self.times().0
    }

    /// Returns [`Self::now`], and the time of the clock that it follows.
    pub(crate) fn times(&self) -> (i64, i64) {
        let mut times = self.times.lock();
        let Times { latest, own } = &mut *times;
        let wall = self.look(own);
        // If the clock is off, the time of the other nodes is used.
        let now = if own.is_off { wall - own.ahead_ms().unwrap_or(0) } else { wall };
        if latest.reached_ms - now > BEHIND_MS {
            latest.creep();
        }
        (latest.reached_ms.max(now), now)
    }

    fn look(&self, own: &mut OwnClock) -> i64 {
        let before = own.turned_ms;
        let wall = own.look(&self.wall);
        if own.turned_ms != before {
            self.turned.notify_one();
        }
        wall
    }

    /// Returns the time of the machine's clock, which other nodes compare with theirs.
    pub(crate) fn shown_ms(&self) -> i64 {
        self.wall.now_ms()
    }

    /// Returns the time that this machine's clock would show if it had not been set since the node
    /// started. This time is compared with the clocks of other nodes.
    pub(crate) fn even_ms(&self) -> i64 {
        let own = &mut self.times.lock().own;
        self.look(own) - own.turned_ms
    }

    /// Returns how this clock compares with the others.
    pub(crate) fn status(&self) -> ClockStatus {
        self.times.lock().own.status()
    }

    /// Determines the time on which a majority of the voters' clocks agree. `others` says how far
    /// each other voter's clock is ahead of this one, not counting jumps of this one. `votes` says
    /// whether this node is one of the `voters`.
    pub(crate) fn compare(&self, mut others: Vec<i64>, votes: bool, voters: usize) {
        let own = &mut self.times.lock().own;
        others.extend(votes.then_some(own.turned_ms));
        let majority = voters / 2 + 1;
        others.sort_unstable();
        let heard = others.len() >= majority && voters > 0;
        let agreed = if heard { agreement(&others, majority) } else { None };
        own.agreed_ms = agreed.or(own.agreed_ms);
        own.apart_ms = others.last().zip(others.first()).map(|(last, first)| last - first);
        own.apart_ms = own.apart_ms.filter(|_| heard && agreed.is_none());
        own.judge();
        own.tell();
    }
}

/// Returns the time of a majority whose clocks are close together. If there are several such
/// majorities, the closest one counts. `clocks` must be sorted.
fn agreement(clocks: &[i64], majority: usize) -> Option<i64> {
    let apart = |near: &[i64]| near[majority - 1] - near[0];
    let nearest = clocks.windows(majority).min_by_key(|near| apart(near))?;
    (apart(nearest) <= CLOCK_TOLERANCE_MS).then(|| nearest[majority / 2])
}

fn millis(span: Duration) -> i64 {
    i64::try_from(span.as_millis()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicI64, Ordering};

    const HOUR_MS: i64 = 3_600_000;

    #[tokio::test(start_paused = true)]
    async fn time_never_goes_back() {
        let clock = Clock::new(WallClock::of(|| 7), 0);
        assert_eq!(clock.stamp(), 7);
        clock.observe(60_000);
        assert_eq!(clock.stamp(), 60_000);
        clock.observe(5);
        assert_eq!(clock.stamp(), 60_000);
    }

    #[tokio::test(start_paused = true)]
    async fn time_runs_slower_until_a_clock_one_hour_behind_catches_up() {
        let began = Instant::now();
        let wall =
            WallClock::of(move || i64::try_from(began.elapsed().as_millis()).unwrap_or(i64::MAX));
        let clock = Clock::new(wall, 0);
        clock.observe(HOUR_MS);
        tokio::time::advance(Duration::from_secs(600)).await;
        assert_eq!(clock.stamp(), HOUR_MS + 540_000);
        // Many small steps, to check that they are not lost by rounding.
        for _ in 0..1_000 {
            tokio::time::advance(Duration::from_millis(1)).await;
            clock.stamp();
        }
        assert_eq!(clock.stamp(), HOUR_MS + 540_900);
        // The clock has caught up and is used again.
        tokio::time::advance(Duration::from_secs(36_000)).await;
        let now = i64::try_from(began.elapsed().as_millis()).unwrap();
        assert_eq!(clock.stamp(), now);
    }

    #[tokio::test(start_paused = true)]
    async fn time_stands_still_until_a_slightly_slow_clock_catches_up() {
        let clock = Clock::new(WallClock::of(|| 1_000), 0);
        clock.observe(2_500);
        tokio::time::advance(Duration::from_secs(60)).await;
        assert_eq!(clock.stamp(), 2_500);
    }

    /// A clock that follows tokio's time, and the offset with which a test changes it.
    fn turnable() -> (Clock, Arc<AtomicI64>) {
        let (began, turn) = (Instant::now(), Arc::new(AtomicI64::new(0)));
        let by = Arc::clone(&turn);
        let wall = WallClock::even(move || {
            100 * HOUR_MS + millis(began.elapsed()) + by.load(Ordering::Relaxed)
        });
        (Clock::new(wall, 0), turn)
    }

    #[tokio::test(start_paused = true)]
    async fn time_of_a_majority_is_used_if_the_own_clock_is_wrong() {
        let (clock, _) = turnable();
        let start = clock.now();
        for (others, voters, ahead, is_off) in [
            (vec![0, -20], 3, 0, false),
            (vec![-2 * HOUR_MS, -2 * HOUR_MS + 5], 3, 2 * HOUR_MS - 5, true),
            (vec![HOUR_MS, HOUR_MS + 9, 0, 3], 5, 0, false),
            (vec![HOUR_MS, HOUR_MS + 9, HOUR_MS, 3], 5, -HOUR_MS, true),
            // Two different clocks decide nothing, so the last agreement is still valid.
            (vec![-HOUR_MS], 3, -HOUR_MS, true),
            (vec![0], 3, 0, false),
            (vec![], 1, 0, false),
        ] {
            clock.compare(others.clone(), true, voters);
            let status = clock.status();
            assert_eq!((status.ahead_ms, status.is_off), (Some(ahead), is_off), "{others:?}");
            assert_eq!(clock.now(), if is_off { start - ahead } else { start }, "{others:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn jump_of_the_own_clock_is_ignored_until_a_majority_of_clocks_confirms_it() {
        let (clock, turn) = turnable();
        let start = clock.now();
        clock.compare(vec![0, 0], true, 3);
        // No deadline becomes due, and the others are asked at once.
        turn.store(2 * HOUR_MS, Ordering::Relaxed);
        assert_eq!(clock.stamp(), start);
        clock.turned.notified().await;
        assert_eq!(clock.status().ahead_ms, Some(2 * HOUR_MS));
        clock.compare(vec![0, 0], true, 3);
        assert_eq!(clock.stamp(), start);
        let why = clock.status().problem().expect("it is off");
        assert!(why.contains("is 2 h 0 min ahead of the clocks of the others"), "{why}");

        // All clocks were wrong before, and the others are corrected too.
        clock.compare(vec![2 * HOUR_MS, 0], true, 3);
        assert_eq!(clock.status(), ClockStatus { ahead_ms: Some(0), ..ClockStatus::default() });
        assert_eq!(clock.stamp(), start + 2 * HOUR_MS);
        assert_eq!(clock.status().problem(), None);
    }

    #[tokio::test(start_paused = true)]
    async fn no_clock_counts_as_wrong_if_no_majority_agrees() {
        let (clock, _) = turnable();
        clock.compare(vec![-HOUR_MS], true, 3);
        let status = clock.status();
        assert_eq!((status.ahead_ms, status.is_off), (None, false));
        let doubt = status.doubt().expect("somebody must look");
        assert!(doubt.contains("differ by 1 h 0 min"), "{doubt}");
        // There are too few clocks to compare, and the node is not a member yet.
        clock.compare(vec![], true, 3);
        assert_eq!(clock.status(), ClockStatus::default());
        clock.compare(vec![], false, 0);
        assert_eq!(clock.status(), ClockStatus::default());
    }

    #[tokio::test(start_paused = true)]
    async fn clock_near_the_tolerance_does_not_alternate_between_right_and_wrong() {
        let (clock, _) = turnable();
        for (ahead, is_off) in [(1_900, false), (2_100, true), (1_900, true), (900, false)] {
            clock.compare(vec![-ahead, -ahead], true, 3);
            assert_eq!(clock.status().is_off, is_off, "{ahead}");
        }
    }

    #[test]
    fn durations_are_formatted_as_hours_minutes_and_seconds() {
        let said = [-2_340, 62_000, 3_599_999, 7_200_000, 400 * HOUR_MS].map(in_words);
        assert_eq!(said, ["2.3 s", "1 min 2 s", "59 min 59 s", "2 h 0 min", "400 h 0 min"]);
    }
}
