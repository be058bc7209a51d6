//! Opening hours, used by search, quotes and checkout alike.
//!
//! A range consists of local minutes of a day. A range that ends at or before its start runs past
//! midnight and belongs to the day on which it starts. When clocks go forward, a skipped time means
//! the end of the gap. When they go back, a range opens at the first and closes at the second
//! occurrence of a time.
//!
//! The hours of a day come from the first that applies: a closing, a special day, the city's
//! holiday, the week.

mod days;
mod state;

pub use state::{Calendar, CalendarState, DayRule};

use crate::ids::ClosingId;
use crate::time::{DAY_MS, Timestamp};
use days::{DAY_MINUTES, Days};
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Weekly opening hours, Monday first. A week without ranges is always closed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct WeeklyHours(pub [Vec<Range>; 7]);

/// `[from, to)` in minutes after local midnight. `to <= from` ends on the next day. `to` may be
/// 1440 for midnight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Range {
    pub from: u16,
    pub to: u16,
}

/// A calendar date without a time zone, such as `2026-12-24`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct LocalDate(Date);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a date looks like 2026-12-24")]
pub struct LocalDateError;

impl std::str::FromStr for LocalDate {
    type Err = LocalDateError;

    fn from_str(text: &str) -> Result<Self, LocalDateError> {
        // Only the plain form is valid, so that every date has one spelling.
        if text.len() != 10 {
            return Err(LocalDateError);
        }
        text.parse().map(Self).map_err(|_| LocalDateError)
    }
}

impl TryFrom<String> for LocalDate {
    type Error = LocalDateError;

    fn try_from(text: String) -> Result<Self, LocalDateError> {
        text.parse()
    }
}

impl From<LocalDate> for String {
    fn from(date: LocalDate) -> Self {
        date.to_string()
    }
}

impl LocalDate {
    /// The local date of a moment in an IANA time zone. An unknown zone counts as UTC.
    pub fn of(at: Timestamp, time_zone: &str) -> Option<Self> {
        let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
        let moment = jiff::Timestamp::from_millisecond(at.0).ok()?;
        Some(Self(zone.to_datetime(moment).date()))
    }

    /// The date this many days later, or earlier if negative. `None` outside the supported range.
    pub fn plus_days(self, days: i64) -> Option<Self> {
        self.0.checked_add(days.days()).ok().map(Self)
    }

    /// Days from `earlier` to this date. Negative if `earlier` is later.
    pub fn days_since(self, earlier: Self) -> i64 {
        // Dates have no time of day, so the difference is whole days.
        self.0.duration_since(earlier.0).as_hours() / 24
    }

    pub fn year(self) -> i16 {
        self.0.year()
    }

    /// First day of this date's month.
    #[must_use]
    pub fn month_start(self) -> Self {
        Self(self.0.first_of_month())
    }

    /// Last day of this date's month.
    #[must_use]
    pub fn month_end(self) -> Self {
        Self(self.0.last_of_month())
    }

    /// The local date of a moment in the log, whose times are all in the supported range.
    pub fn of_entry(at: Timestamp, time_zone: &str) -> Self {
        Self::of(at, time_zone).unwrap_or(Self::EPOCH)
    }

    /// 1 January 1970.
    pub const EPOCH: Self = Self(Date::constant(1970, 1, 1));

    /// Day of the week, from 0 for Monday.
    pub fn weekday(self) -> usize {
        usize::try_from(self.0.weekday().to_monday_zero_offset()).unwrap_or(0)
    }

    /// Start of the day in an IANA time zone. An unknown zone counts as UTC.
    pub fn begins(self, time_zone: &str) -> Option<Timestamp> {
        self.at_minute(0, time_zone)
    }

    /// First moment at which local clocks show this minute of the day, or have passed it.
    pub fn at_minute(self, minute: u16, time_zone: &str) -> Option<Timestamp> {
        let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
        Days { zone: &zone, today: self.0 }.opens(minute.into())
    }

    /// Start and end of a range that begins on this date.
    pub fn window(self, range: Range, time_zone: &str) -> Option<(Timestamp, Timestamp)> {
        let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
        let days = Days { zone: &zone, today: self.0 };
        let to = i32::from(range.to) + if range.to <= range.from { DAY_MINUTES } else { 0 };
        days.opens(range.from.into()).zip(days.closes(to))
    }
}

impl std::fmt::Display for LocalDate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

impl std::fmt::Debug for LocalDate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

/// Opening hours for certain dates. A closing if there are no ranges.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DatedHours {
    pub id: ClosingId,
    /// First local date.
    pub from: LocalDate,
    /// Last local date.
    pub to: LocalDate,
    /// Hours on each of these dates, instead of the weekly ones.
    pub ranges: Vec<Range>,
    /// Reason shown to customers.
    pub reason: Option<String>,
}

impl DatedHours {
    /// Whether these special hours apply on this date.
    pub fn covers(&self, day: LocalDate) -> bool {
        self.from <= day && day <= self.to
    }
}

/// The next moment after `at` at which local clocks show this minute of the day.
pub fn next_local_minute(at: Timestamp, minute: u16, time_zone: &str) -> Timestamp {
    let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
    let Ok(moment) = jiff::Timestamp::from_millisecond(at.0) else {
        return at;
    };
    let days = Days { zone: &zone, today: zone.to_datetime(moment).date() };
    let on = |day: i32| days.opens(day * DAY_MINUTES + i32::from(minute));
    (0..=2).filter_map(on).find(|then| *then > at).unwrap_or(at.plus_ms(DAY_MS))
}

/// Local time with its offset, such as `2026-03-29T18:00:00+02:00`. An unknown zone counts as UTC.
pub fn local_time(at: Timestamp, time_zone: &str) -> String {
    let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
    let second = at.0.div_euclid(1_000) * 1_000;
    let moment = jiff::Timestamp::from_millisecond(second).unwrap_or_default();
    let minutes = zone.to_offset(moment).seconds() / 60;
    let (sign, minutes) = (if minutes < 0 { '-' } else { '+' }, minutes.abs());
    format!("{}{sign}{:02}:{:02}", zone.to_datetime(moment), minutes / 60, minutes % 60)
}

/// Minute of the day that local clocks show, in an IANA time zone. An unknown zone counts as UTC.
pub fn local_minute(at: Timestamp, time_zone: &str) -> u16 {
    let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
    let Ok(moment) = jiff::Timestamp::from_millisecond(at.0) else { return 0 };
    let time = zone.to_datetime(moment).time();
    u16::from(time.hour().unsigned_abs()) * 60 + u16::from(time.minute().unsigned_abs())
}

/// Whether weekly hours are open at a moment, and until when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenState {
    pub open: bool,
    /// When the weekly hours open or close next. `None` if they do not change within a week.
    pub next_change: Option<Timestamp>,
}

/// Whether this is the name of a known IANA time zone.
pub fn is_known_zone(time_zone: &str) -> bool {
    TimeZone::get(time_zone).is_ok()
}

impl WeeklyHours {
    /// Open around the clock.
    pub fn always() -> Self {
        Self(std::array::from_fn(|_| vec![Range { from: 0, to: 1440 }]))
    }

    /// Whether these hours are open at a moment, in an IANA time zone. An unknown zone counts as
    /// UTC. Ignores closings and holidays, which do not apply to the hours of dishes and peak fees.
    pub fn state_at(&self, at: Timestamp, time_zone: &str) -> OpenState {
        let no_holidays = BTreeSet::new();
        let state = Calendar::of_week(self, &no_holidays, time_zone).state_at(at);
        OpenState { open: state.open, next_change: state.until }
    }
}

#[cfg(test)]
mod tests;
