//! Computes whether a restaurant takes orders at a moment, and when that changes.

use super::days::{DAY_MINUTES, Days};
use super::{DatedHours, LocalDate, Range, WeeklyHours};
use crate::ids::ClosingId;
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use std::collections::BTreeSet;
use std::iter::Peekable;

/// Period ahead in which the next closing time is searched. A restaurant that stays open longer is
/// reported without one.
const HORIZON_MS: i64 = 8 * DAY_MS;
/// Period ahead in which adjoining opening ranges are merged into one. Longer than [`HORIZON_MS`],
/// because a kitchen stops taking orders before it closes.
const FOLLOWED_MS: i64 = HORIZON_MS + DAY_MS;
/// [`FOLLOWED_MS`], the period in which opening ranges are merged, in local minutes. Has a margin
/// for daylight saving changes.
const FOLLOWED_MINUTES: i32 = 10 * DAY_MINUTES;
/// First and last day that are searched for opening hours, counted from today. Earlier days matter
/// because their ranges can run past midnight. Only a kitchen that is closed for a season needs the
/// days far ahead.
const FIRST_DAY: i32 = -2;
const LAST_DAY: i32 = 370;

/// The hours at which a restaurant takes orders: weekly, on holidays, and on certain dates.
#[derive(Clone, Debug)]
pub struct Calendar<'a> {
    week: &'a WeeklyHours,
    /// Hours on holidays. `None` if holidays are like other days.
    holiday_hours: Option<&'a [Range]>,
    holidays: &'a BTreeSet<LocalDate>,
    dated: &'a [DatedHours],
    last_order_ms: i64,
    zone: TimeZone,
}

/// Whether orders are taken at a moment, and when that changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CalendarState {
    /// Whether orders are taken.
    pub open: bool,
    /// When that changes. `None` if it does not within eight days.
    pub until: Option<Timestamp>,
    /// When the next order is taken. `None` if it is open, or does not open within a year.
    pub next_open: Option<Timestamp>,
    /// Rule that sets the hours of the local day.
    pub rule: DayRule,
}

/// Rule that sets the hours of a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DayRule {
    /// A closing on this date.
    Closing(ClosingId),
    /// Special hours on this date.
    Special(ClosingId),
    /// Holiday hours of the restaurant.
    Holiday,
    /// Weekly hours.
    Week,
}

impl<'a> Calendar<'a> {
    /// A calendar of weekly hours alone, in an IANA time zone. An unknown zone counts as UTC.
    pub(super) fn of_week(
        week: &'a WeeklyHours,
        holidays: &'a BTreeSet<LocalDate>,
        time_zone: &str,
    ) -> Self {
        let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
        Self { week, holiday_hours: None, holidays, dated: &[], last_order_ms: 0, zone }
    }

    /// The full calendar of a restaurant. `holidays` are those of the city.
    pub(crate) fn new(
        week: &'a WeeklyHours,
        holiday_hours: Option<&'a [Range]>,
        dated: &'a [DatedHours],
        last_order_minutes: u16,
        holidays: &'a BTreeSet<LocalDate>,
        time_zone: &str,
    ) -> Self {
        let last_order_ms = i64::from(last_order_minutes) * MINUTE_MS;
        let week = Self::of_week(week, holidays, time_zone);
        Self { holiday_hours, dated, last_order_ms, ..week }
    }

    /// The rule for a date and its ranges. If several special days apply, the one that begins last
    /// counts.
    pub fn day(&self, day: LocalDate) -> (DayRule, &'a [Range]) {
        let mut special: Option<&DatedHours> = None;
        for dated in self.dated.iter().filter(|dated| dated.covers(day)) {
            if dated.ranges.is_empty() {
                return (DayRule::Closing(dated.id), &[]);
            }
            if special.is_none_or(|other| (other.from, other.id) < (dated.from, dated.id)) {
                special = Some(dated);
            }
        }
        if let Some(special) = special {
            return (DayRule::Special(special.id), &special.ranges);
        }
        if let Some(ranges) = self.holiday_hours
            && self.holidays.contains(&day)
        {
            return (DayRule::Holiday, ranges);
        }
        (DayRule::Week, &self.week.0[day.weekday()])
    }

    /// Whether orders are taken at this moment, and when that changes.
    pub fn state_at(&self, at: Timestamp) -> CalendarState {
        let Ok(moment) = jiff::Timestamp::from_millisecond(at.0) else {
            return CalendarState {
                open: false,
                until: None,
                next_open: None,
                rule: DayRule::Week,
            };
        };
        let local = self.zone.to_datetime(moment);
        let (rule, _) = self.day(LocalDate(local.date()));
        let closed = |next_open: Option<Timestamp>| CalendarState {
            open: false,
            until: within_horizon(at, next_open),
            next_open,
            rule,
        };
        let now = i32::from(local.hour()) * 60 + i32::from(local.minute());
        let days = Days { zone: &self.zone, today: local.date() };
        let mut spans = Spans::new(self, local.date(), now).peekable();
        while let Some(span) = spans.next() {
            let Some((opens, closes)) = times(&days, span, &mut spans, at) else {
                continue;
            };
            let last_order = closes.plus_ms(-self.last_order_ms);
            // The range falls into a gap of the clock, or is too short for an order.
            if last_order <= at || last_order <= opens {
                continue;
            }
            if at < opens {
                return closed(Some(opens));
            }
            let until = within_horizon(at, Some(last_order));
            return CalendarState { open: true, until, next_open: None, rule };
        }
        closed(None)
    }

    /// Returns the calendar that stays open after the last order, until the kitchen closes.
    pub(crate) fn until_closing(self) -> Self {
        Self { last_order_ms: 0, ..self }
    }

    /// Returns the end of the working day that begins `days` after the date of `at`. That is
    /// midnight, unless the day's hours last longer.
    pub(crate) fn day_end(&self, at: Timestamp, days: i64) -> Option<Timestamp> {
        let local = self.zone.to_datetime(jiff::Timestamp::from_millisecond(at.0).ok()?);
        let date = LocalDate(local.date()).plus_days(days)?;
        let times = Days { zone: &self.zone, today: date.0 };
        let last = self.day(date).1.iter().map(|range| minutes(*range).1).max();
        let end = times.opens(DAY_MINUTES).max(last.and_then(|minute| times.closes(minute)))?;
        // A night can also be written as two ranges, such as 18:00-24:00 and 00:00-02:00.
        let (night, noon) = (self.state_at(end.plus_ms(-1)), times.opens(DAY_MINUTES * 3 / 2)?);
        Some(night.until.filter(|closes| night.open && *closes <= noon).unwrap_or(end))
    }

    /// The moment at which the restaurant has been open for `open_ms`, counted from `at`. Stops at
    /// the last opening if there are no more.
    pub(crate) fn after_open_ms(&self, at: Timestamp, open_ms: i64) -> Timestamp {
        let (mut at, mut left) = (at, open_ms);
        // Each round covers one opening or closing. The limit stops calendars with many tiny
        // ranges.
        for _ in 0..50 {
            let state = self.state_at(at);
            if !state.open {
                let Some(next_open) = state.next_open else { return at };
                at = next_open;
                continue;
            }
            match state.until {
                Some(until) if until.ms_since(at) < left => {
                    left -= until.ms_since(at);
                    at = until;
                }
                Some(_) | None => return at.plus_ms(left),
            }
        }
        at
    }
}

fn within_horizon(at: Timestamp, change: Option<Timestamp>) -> Option<Timestamp> {
    change.filter(|change| change.ms_since(at) <= HORIZON_MS)
}

/// Converts an opening period to the timestamps at which it opens and closes. Periods that touch
/// only because of a daylight saving change count as one. `None` if it is over, or outside the
/// supported dates.
fn times(
    days: &Days<'_>,
    (from, to): (i32, i32),
    spans: &mut Peekable<Spans<'_>>,
    at: Timestamp,
) -> Option<(Timestamp, Timestamp)> {
    let mut closes = days.closes(to)?;
    if closes <= at {
        return None;
    }
    let opens = days.opens(from)?;
    if closes <= opens {
        return None;
    }
    while closes.ms_since(opens.max(at)) <= FOLLOWED_MS
        && let Some((from, to)) = spans.peek().copied()
    {
        match (days.opens(from), days.closes(to)) {
            (Some(next_opens), Some(next_closes)) if next_opens <= closes => {
                closes = closes.max(next_closes);
                spans.next();
            }
            (Some(_) | None, Some(_) | None) => break,
        }
    }
    Some((opens, closes))
}

/// Iterates over the open spans of the days around a moment, in local minutes from its midnight.
/// The spans are sorted, and touching ones are joined.
struct Spans<'a> {
    calendar: &'a Calendar<'a>,
    today: Date,
    now: i32,
    day: i32,
    ranges: &'a [Range],
    /// The opening range of the current day that the iterator returned last. Iteration continues
    /// with the next range in sort order.
    told: (i32, i32),
    /// An opening range that the iterator has read ahead. It belongs to the next continuous opening
    /// period.
    ahead: Option<(i32, i32)>,
}

impl<'a> Spans<'a> {
    fn new(calendar: &'a Calendar<'a>, today: Date, now: i32) -> Self {
        let (day, told) = (FIRST_DAY - 1, NONE_TOLD);
        Self { calendar, today, now, day, ranges: &[], told, ahead: None }
    }

    /// Returns the next opening range, in the order of start times.
    fn range(&mut self) -> Option<(i32, i32)> {
        loop {
            let rest = self.ranges.iter().map(|range| minutes(*range));
            if let Some(next) = rest.filter(|range| *range > self.told).min() {
                self.told = next;
                let midnight = self.day * DAY_MINUTES;
                return Some((midnight + next.0, midnight + next.1));
            }
            if self.day == LAST_DAY {
                return None;
            }
            self.day += 1;
            let date = self.today.checked_add(self.day.days()).ok()?;
            self.ranges = self.calendar.day(LocalDate(date)).1;
            self.told = NONE_TOLD;
        }
    }
}

/// Value of the field `told` until the iterator has read an opening range of the current day. Sorts
/// before every range.
const NONE_TOLD: (i32, i32) = (-1, -1);

/// A range in minutes from the midnight of its day.
fn minutes(range: Range) -> (i32, i32) {
    let from = i32::from(range.from).min(DAY_MINUTES);
    let to = i32::from(range.to).min(DAY_MINUTES);
    (from, if to <= from { to + DAY_MINUTES } else { to })
}

impl Iterator for Spans<'_> {
    type Item = (i32, i32);

    fn next(&mut self) -> Option<(i32, i32)> {
        loop {
            let (from, mut to) = match self.ahead.take() {
                Some(ahead) => ahead,
                None => self.range()?,
            };
            let enough = from.max(self.now) + FOLLOWED_MINUTES;
            while to < enough {
                match self.range() {
                    Some(next) if next.0 <= to => to = to.max(next.1),
                    next => {
                        self.ahead = next;
                        break;
                    }
                }
            }
            // Clocks move by less than a day, so a range that ended earlier cannot matter.
            if to > self.now - DAY_MINUTES {
                return Some((from, to));
            }
        }
    }
}
