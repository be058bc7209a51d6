//! Detects from positions that a courier has arrived at a restaurant or at a door.

use super::fix::{Fix, Metres, distance_m};
use domain::time::{SECOND_MS, Timestamp};

/// Distance from a stop within which a courier can arrive.
const INSIDE_M: f32 = 60.0;
/// Distance from a stop beyond which a courier has left it.
const OUTSIDE_M: f32 = 100.0;
/// Speed below which a courier is not just passing by.
const SLOW_MPS: f32 = 5.0;
/// Number of slow positions in a row that are an arrival.
const SLOW_POSITIONS: u8 = 2;
/// Time for which a courier who has come to the stop must stay, if the device reports no speed.
const STAY_MS: i64 = 60 * SECOND_MS;

/// Circle around the next stop of one delivery.
#[derive(Clone, Copy, Debug)]
pub(super) struct Geofence {
    centre: Metres,
    was_outside: bool,
    inside_since: Option<Timestamp>,
    slow_positions: u8,
    has_arrived: bool,
}

impl Geofence {
    pub(super) fn around(centre: Metres) -> Self {
        Self {
            centre,
            was_outside: false,
            inside_since: None,
            slow_positions: 0,
            has_arrived: false,
        }
    }

    /// Takes the next position. Returns whether the courier has arrived, and has not left since.
    pub(super) fn observe(&mut self, fix: &Fix) -> bool {
        let away_m = distance_m(self.centre, fix.metres);
        if away_m > OUTSIDE_M {
            (self.was_outside, self.has_arrived) = (true, false);
        }
        if away_m > INSIDE_M {
            (self.inside_since, self.slow_positions) = (None, 0);
            return self.has_arrived;
        }
        let inside_ms = fix.at.ms_since(*self.inside_since.get_or_insert(fix.at));
        let is_slow = fix.speed_mps.is_some_and(|speed| speed < SLOW_MPS);
        self.slow_positions = if is_slow { self.slow_positions.saturating_add(1) } else { 0 };
        let has_stayed = fix.speed_mps.is_none() && self.was_outside && inside_ms >= STAY_MS;
        self.has_arrived |= self.slow_positions >= SLOW_POSITIONS || has_stayed;
        self.has_arrived
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Results for positions with this distance from the stop and this speed.
    fn arrivals<const N: usize>(positions: [(f32, f32); N]) -> [bool; N] {
        let mut fence = Geofence::around([0.0, 0.0]);
        positions.map(|(away_m, speed)| fence.observe(&Fix::north(0, away_m).with_speed(speed)))
    }

    #[test]
    fn second_slow_position_in_a_row_within_60_metres_is_an_arrival() {
        assert_eq!(arrivals([(61.0, 1.0), (59.0, 1.0), (58.0, 4.9)]), [false, false, true]);
        assert_eq!(arrivals([(59.0, 1.0), (61.0, 1.0), (59.0, 1.0)]), [false; 3]);
    }

    #[test]
    fn courier_who_rides_past_the_stop_has_not_arrived() {
        assert_eq!(arrivals([(40.0, 8.0), (20.0, 4.0), (0.0, 5.0), (-20.0, 4.0)]), [false; 4]);
    }

    #[test]
    fn courier_leaves_the_stop_beyond_100_metres() {
        let positions = [(0.0, 0.0), (0.0, 0.0), (99.0, 6.0), (101.0, 6.0), (50.0, 0.0)];
        assert_eq!(arrivals(positions), [false, true, true, false, false]);
    }

    #[test]
    fn courier_without_a_reported_speed_arrives_by_coming_near_and_staying_a_minute() {
        let mut fence = Geofence::around([0.0, 0.0]);
        let positions = [(0, 0.0), (90, 0.0), (100, 200.0), (110, 10.0), (169, 10.0), (170, 10.0)];
        let arrived = positions.map(|(at_s, away_m)| fence.observe(&Fix::north(at_s, away_m)));
        assert_eq!(arrived, [false, false, false, false, false, true]);
    }
}
