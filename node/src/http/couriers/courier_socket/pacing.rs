//! Time on a courier's socket: the limit of frames a second, and the clock of the app.

use api::pings::{FRAME_BURST, FRAMES_A_SECOND};
use domain::time::{SECOND_MS, Timestamp};
use std::time::Duration;
use tokio::time::Instant;

/// Time that one frame uses of the rate limit.
const EACH_FRAME: Duration = Duration::from_millis(1_000 / FRAMES_A_SECOND as u64);
/// Longest delay of a frame that is believed, in milliseconds. A longer one means that the app's
/// clock has stood still or started again.
const LONGEST_DELAY_MS: i64 = 60 * SECOND_MS;
/// Each frame forgives one of this many parts of its delay, so that a slow clock catches up.
const FORGIVEN_PARTS: i64 = 16;

/// Rate limit for the frames of one socket.
#[derive(Debug)]
pub(super) struct FrameLimit {
    /// Time up to which the allowed frames have used the limit.
    used_until: Instant,
}

impl FrameLimit {
    pub(super) fn new(now: Instant) -> Self {
        Self { used_until: now }
    }

    /// Returns whether one more frame is within the limit. If so, it is counted.
    pub(super) fn allows(&mut self, now: Instant) -> bool {
        let used_until = self.used_until.max(now) + EACH_FRAME;
        let allowed = used_until <= now + EACH_FRAME * FRAME_BURST;
        if allowed {
            self.used_until = used_until;
        }
        allowed
    }
}

/// Converts times of an app's steady clock to times of this node. Wall clocks of phones are often
/// wrong, so they are not used. The frame that arrived fastest counts as having had no delay.
#[derive(Debug, Default)]
pub(super) struct SenderClock {
    /// Time of this node at which the app's clock showed 0. `None` before the first frame.
    zero_ms: Option<i64>,
}

impl SenderClock {
    /// Returns when the last point of a frame that arrives `now` was measured. Never after `now`.
    pub(super) fn time_of(&mut self, time_ms: u32, now: Timestamp) -> Timestamp {
        let zero_without_delay = now.0 - i64::from(time_ms);
        let delay = self.zero_ms.map(|zero| zero_without_delay - zero);
        let delay = delay.filter(|delay| (0..=LONGEST_DELAY_MS).contains(delay)).unwrap_or(0);
        let delay = delay * (FORGIVEN_PARTS - 1) / FORGIVEN_PARTS;
        self.zero_ms = Some(zero_without_delay - delay);
        now.plus_ms(-delay)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn socket_allows_ten_frames_at_once_and_then_five_a_second() {
        let start = Instant::now();
        let mut limit = FrameLimit::new(start);
        let mut allowed_at =
            |second| (0..50).filter(|_| limit.allows(start + Duration::from_secs(second))).count();
        assert_eq!([0, 1, 2, 60].map(&mut allowed_at), [10, 5, 5, 10]);
    }

    #[test]
    fn frames_that_were_held_up_keep_their_order_and_about_their_times() {
        let mut clock = SenderClock::default();
        assert_eq!(clock.time_of(500, Timestamp(100_000)), Timestamp(100_000));
        let late = [1_500, 2_500, 3_500].map(|time| clock.time_of(time, Timestamp(103_000)).0);
        assert_eq!(late, [101_125, 102_180, 103_000]);
    }

    #[test]
    fn positions_are_recent_again_after_the_clock_of_an_app_stood_still_or_jumped() {
        let mut clock = SenderClock::default();
        let mut age_ms = |time_ms, now_ms| now_ms - clock.time_of(time_ms, Timestamp(now_ms)).0;
        assert_eq!(age_ms(u32::MAX, 100_000), 0);
        assert_eq!(age_ms(999, 101_000), 0, "wrapped around");
        assert_eq!(age_ms(900_000, 102_000), 0, "jumped ahead");
        assert_eq!(age_ms(901_000, 200_000), 0, "stood still for long");
        let after_short_stop = (1..=120u32)
            .map(|second| age_ms(901_000 + second * 1_000, 205_000 + i64::from(second) * 1_000));
        let ages: Vec<_> = after_short_stop.collect();
        assert_eq!((ages[0], ages[119]), (4_687, 0));
    }
}
