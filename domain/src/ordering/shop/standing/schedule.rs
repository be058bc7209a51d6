//! The days and times of a standing delivery.

use crate::calendar::{LocalDate, Range};
use crate::field;
use crate::order::Window;
use crate::rejection::Rejection;
use crate::shop::window::SHORTEST_WINDOW_MS;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Most days that a standing delivery skips.
pub const SKIPPED_DAYS: usize = 100;
/// Days in which the next date is sought. They cover a weekly delivery with all its skipped days.
const SOUGHT_DAYS: i64 = 7 * (SKIPPED_DAYS as i64 + 8);

/// Days and local times of a standing delivery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StandingSchedule {
    /// Days of the week, from 0 for Monday.
    pub weekdays: BTreeSet<u8>,
    /// Time of the arrival. It belongs to the day on which it begins.
    pub window: Range,
    /// Minute of that day at which the goods are ready. `None` if they always are.
    pub ready_minute: Option<u16>,
    pub first_day: Option<LocalDate>,
    pub last_day: Option<LocalDate>,
    pub skipped: BTreeSet<LocalDate>,
}

impl StandingSchedule {
    /// Returns whether a delivery is wanted on this date.
    pub fn has(&self, date: LocalDate) -> bool {
        self.weekdays.iter().any(|day| usize::from(*day) == date.weekday())
            && self.first_day.is_none_or(|first| first <= date)
            && self.last_day.is_none_or(|last| date <= last)
            && !self.skipped.contains(&date)
    }

    /// Lists the dates of about two years, from this day on.
    pub fn dates_from(&self, day: LocalDate) -> impl Iterator<Item = LocalDate> {
        let first = self.first_day.map_or(day, |first| first.max(day));
        let days = (0..SOUGHT_DAYS).map_while(move |days| first.plus_days(days));
        days.take_while(|date| self.last_day.is_none_or(|last| *date <= last))
            .filter(|date| self.has(*date))
    }

    /// Returns the window on a date. One that the clocks skip follows the gap.
    pub fn window_on(&self, date: LocalDate, time_zone: &str) -> Window {
        date.window(self.window, time_zone).map_or_else(Window::default, |(from, to)| Window {
            from,
            to: to.max(from.plus_ms(SHORTEST_WINDOW_MS)),
        })
    }

    /// Returns the time at which the goods are ready on a date. It is past if they always are.
    pub fn ready_on(&self, date: LocalDate, time_zone: &str) -> Timestamp {
        self.ready_minute.and_then(|minute| date.at_minute(minute, time_zone)).unwrap_or_default()
    }

    /// Checks the schedule for a ride of this length.
    pub(super) fn check(&self, ride_minutes: i64) -> Result<(), Rejection> {
        let (from, to) = (i64::from(self.window.from), i64::from(self.window.to));
        let minutes = (to - from).rem_euclid(1_440);
        let is_ready = |minute| from + minutes - i64::from(minute) > ride_minutes && minute < 1_440;
        if self.weekdays.is_empty() || self.weekdays.iter().any(|day| *day > 6) {
            Err(field::invalid("/days", "at least one day of the week"))
        } else if from >= 1_440 || to > 1_440 || !(15..=720).contains(&minutes) {
            Err(field::invalid("/arrive_between", "from 15 minutes to 12 hours long"))
        } else if !self.ready_minute.is_none_or(is_ready) {
            let rule = format!("more than {ride_minutes} minutes before the window ends");
            Err(field::invalid("/ready_at", rule))
        } else if self.last_day.is_some() && self.last_day < self.first_day {
            Err(field::invalid("/last_day", "the first day or a later one"))
        } else {
            field::length("/skipped", self.skipped.len(), 0..=SKIPPED_DAYS)
        }
    }
}
