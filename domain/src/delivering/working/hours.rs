//! Records the hours that couriers work. [`record_hours`] looks at the result of every command, so
//! no way of ending a shift can be missed.

use crate::Rule;
use crate::calendar::LocalDate;
use crate::courier::{Courier, Shift};
use crate::entry::Stamp;
use crate::ids::{AccountId, CourierId};
use crate::outcome::{Outcome, Write};
use crate::sealed::Sealed;
use crate::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Longest time off shift that counts as a break.
const LONGEST_BREAK_MS: i64 = 90 * MINUTE_MS;
/// Time after its start from which a shift has no more breaks.
const BREAKS_UNTIL_MS: i64 = 16 * HOUR_MS;
/// Longest time at work that is recorded in one piece.
pub const LONGEST_RECORDED_MS: i64 = 27 * DAY_MS;
/// Worked time of a shift from which its end was probably forgotten.
const DOUBTFUL_MS: i64 = 12 * HOUR_MS;
/// Time without a delivery from which the same holds, unless the shift has an announced end.
const IDLE_MS: i64 = 3 * HOUR_MS;
/// Most shifts and breaks of a courier in one month.
pub(super) const MONTH_PARTS: usize = 1_000;

/// Present time at work, since the start of the shift or the end of its last break.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AtWork {
    pub since: Timestamp,
    /// Last end of a delivery. `None` before the first.
    pub last_delivery_at: Option<Timestamp>,
}

/// Start, end and breaks of a shift.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShiftTimes {
    pub from: Timestamp,
    pub until: Timestamp,
    /// In order, and within the shift.
    pub breaks: Vec<Shift>,
}

impl ShiftTimes {
    /// Lists the times between the breaks.
    pub fn periods(&self) -> impl Iterator<Item = Shift> {
        let starts = [self.from].into_iter().chain(self.breaks.iter().map(|it| it.until));
        let ends = self.breaks.iter().map(|it| it.from).chain([self.until]);
        starts.zip(ends).map(|(from, until)| Shift { from, until })
    }

    pub fn worked_ms(&self) -> i64 {
        self.worked_ms_between(self.from, self.until)
    }

    pub(super) fn worked_ms_between(&self, from: Timestamp, until: Timestamp) -> i64 {
        self.periods().map(|it| it.until.min(until).ms_since(it.from.max(from)).max(0)).sum()
    }
}

/// A shift as it was worked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorkedShift {
    /// A shift that was removed ends at its start.
    pub times: ShiftTimes,
    pub last_delivery_at: Option<Timestamp>,
    /// True if the courier has probably forgotten to end it.
    pub is_doubtful: bool,
    /// True if it is doubtful and an employee's, so that an operator must look at it.
    pub needs_check: bool,
    pub correction: Option<Box<HoursCorrection>>,
}

/// An operator's last correction of a shift.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoursCorrection {
    pub by: AccountId,
    pub at: Timestamp,
    /// Encrypted for the courier.
    pub reason: Sealed,
    /// Times before the first correction. `None` if an operator has added the shift.
    pub recorded: Option<ShiftTimes>,
}

/// Shifts of a courier that began in one month of UTC.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MonthHours {
    /// First day of the month.
    pub month: LocalDate,
    pub courier_id: CourierId,
    /// Oldest first.
    pub shifts: Vec<WorkedShift>,
}

/// Returns the first day of the month whose record has the shifts that begin at this moment.
pub fn month_of(at: Timestamp) -> LocalDate {
    LocalDate::of_entry(at, "UTC").month_start()
}

impl MonthHours {
    pub(super) fn of(
        city: &impl View,
        courier_id: CourierId,
        month: LocalDate,
    ) -> Result<Self, Unreadable> {
        let empty = Self { month, courier_id, shifts: Vec::new() };
        Ok(city.month_hours(month, courier_id)?.map_or(empty, Arc::unwrap_or_clone))
    }

    pub(super) fn parts(&self) -> usize {
        self.shifts.iter().map(|shift| 1 + shift.times.breaks.len()).sum()
    }

    pub(super) fn insert(&mut self, shift: WorkedShift) {
        let place = self.shifts.partition_point(|it| it.times.from <= shift.times.from);
        self.shifts.insert(place, shift);
    }
}

impl Courier {
    /// Lists the shifts that began in a period, oldest first, each with whether it is running.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn shifts_begun(
        &self,
        city: &impl View,
        period: std::ops::Range<Timestamp>,
        now: Timestamp,
    ) -> Result<Vec<(WorkedShift, bool)>, Unreadable> {
        let (running, mut shifts) = (self.running_shift(city, now)?, Vec::new());
        let months =
            std::iter::successors(Some(month_of(period.start)), |it| it.month_end().plus_days(1));
        for month in months.take_while(|it| *it <= month_of(period.end)) {
            let (running, hours) = match &running {
                Some((shift, hours)) if hours.month == month => (Some(shift), hours.clone()),
                Some(_) | None => (None, MonthHours::of(city, self.id, month)?),
            };
            let begun = hours.shifts.into_iter().filter(|it| period.contains(&it.times.from));
            shifts.extend(begun.map(|it| (running == Some(&it), it)).map(|it| (it.1, it.0)));
        }
        Ok(shifts)
    }

    /// Returns the running shift as if it ended now, and its month's record with it. `None` if the
    /// courier is not at work.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn running_shift(
        &self,
        city: &impl View,
        now: Timestamp,
    ) -> Result<Option<(WorkedShift, MonthHours)>, Unreadable> {
        let Some(AtWork { since, last_delivery_at }) = self.at_work else { return Ok(None) };
        // The deadline of an announced end fires late if the city was down.
        let planned = self.shift_until.filter(|_| self.carrying.is_empty());
        let end = planned.map_or(now, |at| last_delivery_at.unwrap_or(at).max(at).min(now));
        let until = end.clamp(since, since.plus_ms(LONGEST_RECORDED_MS));
        let mut month = MonthHours::of(city, self.id, month_of(since))?;
        let is_full = month.parts() >= MONTH_PARTS;
        let goes_on = |WorkedShift { times, correction, .. }: &WorkedShift| {
            (0..=LONGEST_BREAK_MS).contains(&since.ms_since(times.until))
                && since.ms_since(times.from) < BREAKS_UNTIL_MS
                && correction.is_none()
        };
        if month.shifts.is_empty() {
            let before = MonthHours::of(city, self.id, month_of(since.plus_ms(-BREAKS_UNTIL_MS)))?;
            if before.shifts.last().is_some_and(goes_on) && before.parts() < MONTH_PARTS {
                month = before;
            }
        }
        let times = ShiftTimes { from: since, until, breaks: Vec::new() };
        let (is_doubtful, needs_check) = (false, false);
        let new =
            WorkedShift { times, last_delivery_at, is_doubtful, needs_check, correction: None };
        let mut shift = month.shifts.pop_if(|it| is_full || goes_on(it)).unwrap_or(new);
        // A full record takes no more breaks, and leaves the shift to an operator.
        if shift.times.until < since && !is_full {
            shift.times.breaks.push(Shift { from: shift.times.until, until: since });
        }
        shift.times.until = shift.times.until.max(until);
        shift.last_delivery_at = last_delivery_at.or(shift.last_delivery_at);
        let is_idle = self.shift_until.is_none()
            && self.carrying.is_empty()
            && until.ms_since(last_delivery_at.unwrap_or(since)) > IDLE_MS;
        shift.is_doubtful |= is_full || is_idle || shift.times.worked_ms() > DOUBTFUL_MS;
        shift.needs_check = shift.is_doubtful && self.cost_of(&shift.times).0 > 0;
        month.insert(shift.clone());
        Ok(Some((shift, month)))
    }
}

/// Starts or ends the time at work of each courier whom a command has changed.
pub(crate) fn record_hours(
    city: &impl View,
    stamp: &Stamp,
    outcome: &mut Outcome,
) -> Result<(), Unreadable> {
    if !stamp.level.has(Rule::HoursWorked) {
        return Ok(());
    }
    let (mut seen, mut months) = (BTreeSet::new(), Vec::new());
    // Only the last write of a record counts.
    for write in outcome.writes.iter_mut().rev() {
        let Write::Courier(courier) = write else { continue };
        if !seen.insert(courier.id) {
            continue;
        }
        let Some(mut at_work) = courier.at_work else {
            if courier.is_working() {
                let at_work = AtWork { since: stamp.at, last_delivery_at: None };
                Arc::make_mut(courier).at_work = Some(at_work);
            }
            continue;
        };
        let Some(before) = city.courier(courier.id)? else { continue };
        if !before.carrying.is_subset(&courier.carrying) {
            at_work.last_delivery_at = Some(stamp.at);
        }
        if !courier.is_working() {
            let ending = Courier { at_work: Some(at_work), ..Courier::clone(&before) };
            months.extend(ending.running_shift(city, stamp.at)?.map(|(_, month)| month));
        }
        let at_work = courier.is_working().then_some(at_work);
        if courier.at_work != at_work {
            Arc::make_mut(courier).at_work = at_work;
        }
    }
    outcome.writes.extend(months.into_iter().map(|it| Write::MonthHours(Arc::new(it))));
    Ok(())
}
