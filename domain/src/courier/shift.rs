//! Times of shifts: the end of the current one, and the next one.

use super::Courier;
use crate::time::{MINUTE_MS, Timestamp};
use serde::{Deserialize, Serialize};

/// Time after the announced start from which an absent courier is no longer expected.
const EXPECTED_FOR_MS: i64 = 10 * MINUTE_MS;

/// A shift that a courier has announced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shift {
    pub from: Timestamp,
    pub until: Timestamp,
}

impl Courier {
    /// Returns whether the courier is on shift and its announced end has not come.
    pub fn is_on_shift(&self, now: Timestamp) -> bool {
        self.online && self.shift_until.is_none_or(|until| now < until)
    }

    /// The announced shift, while the city can count on it. Its start may be a few minutes ago.
    /// `None` also if the courier has not come, or may not work.
    pub fn coming_shift(&self, now: Timestamp) -> Option<Shift> {
        let is_expected = |it: &Shift| now < it.from.plus_ms(EXPECTED_FOR_MS).min(it.until);
        self.next_shift.filter(|shift| self.may_carry() && is_expected(shift))
    }
}
