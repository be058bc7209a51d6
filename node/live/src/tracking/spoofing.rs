//! Scores the signs that the positions of a courier are faked. No position is dropped for them.

use super::fix::{Fix, Metres, distance_m};
use domain::limits::TIME_AHEAD_MS;
use domain::time::{SECOND_MS, Timestamp};

/// Score from which a courier is suspected.
const SUSPECTED_FROM: u16 = 100;
/// Duration of plausible positions that clears a score.
const CLEARED_AFTER_MS: i64 = 60 * SECOND_MS;
/// Longest part of a pause between two positions that counts as time with positions.
const GAP_MS: i64 = 15 * SECOND_MS;

/// Speed between two positions that no courier reaches.
const FASTEST_MPS: f32 = 70.0;
/// Number of too fast positions in a row that make a courier suspected. One wrong position of an
/// honest phone makes two: away and back.
const FAST_POSITIONS: u8 = 3;
/// Shortest move that is judged within a second. The positions that a phone has queued in a tunnel
/// arrive at once, and lie closer together.
const SUDDEN_M: f32 = 300.0;
/// A jump is a move of more than this distance within [`JUMP_WITHIN_S`].
const JUMP_M: f32 = 2_000.0;
const JUMP_WITHIN_S: f32 = 10.0;
const JUMP_SCORE: u16 = 40;
/// Reported speed from which the coordinates must change.
const MOVING_MPS: f32 = 1.0;
const FROZEN_SCORE_A_SECOND: u16 = 4;
/// Reported accuracy beyond which a position says little.
const VAGUE_M: u8 = 100;
const VAGUE_SCORE_A_SECOND: u16 = 1;

/// Facts that a courier's device has reported about its positions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Device {
    /// True if the positions come from an app that simulates them.
    pub is_mocked: bool,
    pub accuracy_m: Option<u8>,
}

impl Device {
    /// Returns whether the positions are too inaccurate to conclude anything from.
    pub(super) fn is_vague(self) -> bool {
        self.accuracy_m.is_some_and(|metres| metres > VAGUE_M)
    }
}

/// Spoofing score of one courier.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Suspicion {
    /// Last position that was judged.
    last: Option<(Timestamp, Metres)>,
    /// Duration of the plausible positions since the last implausible one.
    plausible_ms: i32,
    score: u16,
    fast_positions: u8,
}

impl Suspicion {
    pub(super) fn score(&self) -> u32 {
        self.score.into()
    }

    pub(super) fn is_suspected(&self) -> bool {
        self.score >= SUSPECTED_FROM
    }

    /// Takes over a suspicion that another node has found, or this node before a restart.
    pub(super) fn adopt(&mut self) {
        if !self.is_suspected() {
            (self.score, self.plausible_ms) = (SUSPECTED_FROM, 0);
        }
    }

    /// Deletes the last position. The score stays.
    pub(super) fn forget_position(&mut self) {
        (self.last, self.fast_positions) = (None, 0);
    }

    /// Judges the next position. `speed_factor` is above 1 if couriers are simulated.
    pub(super) fn observe(&mut self, fix: &Fix, device: Device, speed_factor: f32) {
        // A position from before the clock was corrected says nothing about the speed.
        self.last.take_if(|(at, _)| at.ms_since(fix.at) > TIME_AHEAD_MS);
        let Some((last_at, last)) = self.last else {
            self.last = Some((fix.at, fix.metres));
            return;
        };
        let elapsed_ms = fix.at.ms_since(last_at);
        let moved_m = distance_m(last, fix.metres);
        // Speeds over less than a second are mostly errors of the times.
        let seconds = elapsed_ms.max(SECOND_MS) as f32 / 1e3 * speed_factor;
        let is_fast = moved_m > FASTEST_MPS * seconds;
        if elapsed_ms < SECOND_MS && !(is_fast && moved_m > SUDDEN_M) {
            return;
        }
        self.last = Some((fix.at, fix.metres));
        self.fast_positions = if is_fast { self.fast_positions.saturating_add(1) } else { 0 };
        let counted_ms = elapsed_ms.clamp(0, GAP_MS);
        let counted_s = (counted_ms / SECOND_MS) as u16;
        let is_frozen = moved_m == 0.0 && fix.speed_mps.is_some_and(|speed| speed >= MOVING_MPS);
        let signs = [
            (device.is_mocked, SUSPECTED_FROM),
            (self.fast_positions >= FAST_POSITIONS, SUSPECTED_FROM),
            (moved_m > JUMP_M && seconds <= JUMP_WITHIN_S, JUMP_SCORE),
            (is_frozen, FROZEN_SCORE_A_SECOND * counted_s),
            (device.is_vague(), VAGUE_SCORE_A_SECOND * counted_s),
        ];
        let added: u16 = signs.iter().filter(|(found, _)| *found).map(|(_, score)| score).sum();
        if added > 0 || is_fast {
            (self.score, self.plausible_ms) = (self.score.saturating_add(added), 0);
            return;
        }
        self.plausible_ms = self.plausible_ms.saturating_add(counted_ms as i32);
        if i64::from(self.plausible_ms) >= CLEARED_AFTER_MS {
            self.score = 0;
        } else if !self.is_suspected() {
            // Otherwise rare weak signs would add up during a shift.
            self.score = self.score.saturating_sub(counted_s);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn judged(device: Device, fixes: impl IntoIterator<Item = Fix>) -> Suspicion {
        let mut suspicion = Suspicion::default();
        fixes.into_iter().for_each(|fix| suspicion.observe(&fix, device, 1.0));
        suspicion
    }

    /// Positions at one-second intervals of a courier with a steady speed.
    fn ride(seconds: i64, speed_mps: f32) -> impl Iterator<Item = Fix> {
        (0..=seconds).map(move |at_s| Fix::north(at_s, at_s as f32 * speed_mps))
    }

    #[test]
    fn car_on_a_motorway_and_a_waiting_courier_have_no_score() {
        assert_eq!(judged(Device::default(), ride(600, 40.0)).score(), 0);
        let waiting = ride(600, 0.0).map(|fix| fix.with_speed(0.3));
        assert_eq!(judged(Device::default(), waiting).score(), 0);
    }

    #[test]
    fn third_position_in_a_row_above_70_metres_a_second_makes_a_courier_suspected() {
        assert!(!judged(Device::default(), ride(2, 71.0)).is_suspected());
        assert!(judged(Device::default(), ride(3, 71.0)).is_suspected());
    }

    #[test]
    fn one_wrong_position_far_away_is_scored_but_not_suspected() {
        let fixes = [(0, 0.0), (1, 5_000.0), (2, 10.0)].map(|(at_s, m)| Fix::north(at_s, m));
        let suspicion = judged(Device::default(), fixes);
        assert_eq!((suspicion.score(), suspicion.is_suspected()), (80, false));
    }

    #[test]
    fn two_phones_at_different_places_are_suspected_within_one_second() {
        let fixes = [0.0, 900.0, 0.0, 900.0].map(|north_m| Fix::north(0, north_m));
        assert!(judged(Device::default(), fixes).is_suspected());
    }

    #[test]
    fn car_whose_queued_positions_arrive_at_once_after_a_tunnel_is_not_suspected() {
        let queued = (1..=10).map(|number| Fix::north(30, number as f32 * 30.0));
        let after = (31..40).map(|at_s| Fix::north(at_s, at_s as f32 * 30.0));
        let fixes = [Fix::north(0, 0.0)].into_iter().chain(queued).chain(after);
        assert_eq!(judged(Device::default(), fixes).score(), 0);
    }

    #[test]
    fn mock_location_frozen_coordinates_and_poor_accuracy_are_suspected_after_their_times() {
        let mocked = Device { is_mocked: true, accuracy_m: None };
        assert!(judged(mocked, ride(1, 5.0)).is_suspected());
        let frozen = |seconds| ride(seconds, 0.0).map(|fix| fix.with_speed(6.0));
        assert!(!judged(Device::default(), frozen(24)).is_suspected());
        assert!(judged(Device::default(), frozen(25)).is_suspected());
        let vague = Device { is_mocked: false, accuracy_m: Some(101) };
        assert!(!judged(vague, ride(99, 5.0)).is_suspected());
        assert!(judged(vague, ride(100, 5.0)).is_suspected());
    }

    #[test]
    fn suspicion_ends_after_60_seconds_of_plausible_positions_but_not_of_silence() {
        let mut suspicion = judged(Device::default(), ride(3, 100.0));
        suspicion.observe(&Fix::north(1_000, 300.0), Device::default(), 1.0);
        for at_s in 1_001..=1_045 {
            assert!(suspicion.is_suspected(), "{at_s}");
            suspicion.observe(&Fix::north(at_s, 300.0), Device::default(), 1.0);
        }
        assert_eq!(suspicion.score(), 0);
    }

    #[test]
    fn simulated_couriers_may_be_faster_by_their_factor() {
        let mut suspicion = Suspicion::default();
        ride(30, 300.0).for_each(|fix| suspicion.observe(&fix, Device::default(), 20.0));
        assert_eq!(suspicion.score(), 0);
    }
}
