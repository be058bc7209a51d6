//! Lets operators correct, add and remove worked shifts.

use super::hours::MONTH_PARTS;
use super::{HoursCorrection, LONGEST_RECORDED_MS, MonthHours, ShiftTimes, WorkedShift, month_of};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, person, require_operator, require_other_judge};
use crate::calendar::LocalDate;
use crate::courier::online::end_shift;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::CourierId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::{DAY_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Age from which no shift can be entered.
const OLDEST_MS: i64 = 400 * DAY_MS;

/// Changes the times of a worked shift. A running shift also ends. For operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectHours {
    pub courier_id: CourierId,
    /// Start of the shift. `None` adds one.
    pub replaces: Option<Timestamp>,
    /// `None` removes the shift.
    pub times: Option<ShiftTimes>,
    /// Encrypted for the courier.
    pub reason: Sealed,
}

pub(super) fn correct_hours(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    CorrectHours { courier_id, replaces, times, reason }: CorrectHours,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Courier(courier_id)])?;
    let by = person(actor).ok_or(Rejection::Forbidden)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    field::sealed("/reason", &reason)?;
    times.iter().try_for_each(|times| check(times, stamp.at))?;
    let removed = replaces.map(|from| ShiftTimes { from, until: from, breaks: Vec::new() });
    let times = times.or(removed).ok_or_else(|| {
        field::invalid("/times", "give the new times, or `replaces` to remove a shift")
    })?;
    let running = courier.running_shift(city, stamp.at)?;
    let earliest = times.from.plus_ms(-LONGEST_RECORDED_MS - DAY_MS);
    let mut months = BTreeMap::<LocalDate, MonthHours>::new();
    for month in [earliest, times.from, times.until].into_iter().chain(replaces).map(month_of) {
        months.insert(month, MonthHours::of(city, courier_id, month)?);
    }
    // A correction that keeps the start may only give a better reason.
    let is_same = |it: &HoursCorrection| it.reason == reason || replaces != Some(times.from);
    let is_done =
        |it: &WorkedShift| it.times == times && it.correction.as_deref().is_some_and(is_same);
    let is_moved = |it: &WorkedShift| Some(it.times.from) == replaces && it.times != times;
    let all = || months.values().flat_map(|month| &month.shifts);
    if all().any(is_done) && !all().any(is_moved) {
        return Ok(Outcome::unchanged(stamp.index));
    }
    let (mut changes, mut courier) = (Changes::new(stamp), Arc::unwrap_or_clone(courier));
    if let Some((shift, month)) = running {
        if Some(shift.times.from) == replaces {
            if !courier.carrying.is_empty() {
                let rule = "the courier has a delivery: correct this shift when that has ended";
                return Err(field::invalid("/replaces", rule).into());
            }
            (changes, courier) = end_shift(city, changes, courier)?;
            courier.at_work = None;
            months.insert(month.month, month);
        } else if overlap(&shift.times, &times) {
            return Err(field::invalid("/times", "must not overlap the running shift").into());
        }
    }
    let old = replaces.map(|from| take(&mut months, from)).transpose()?;
    if months.values().flat_map(|month| &month.shifts).any(|it| overlap(&it.times, &times)) {
        return Err(field::invalid("/times", "must not overlap another shift").into());
    }
    let (last_delivery_at, is_new) =
        (old.as_ref().and_then(|it| it.last_delivery_at), old.is_none());
    let recorded = old.and_then(|it| it.correction.map_or(Some(it.times), |it| it.recorded));
    let correction = Some(Box::new(HoursCorrection { by, at: stamp.at, reason, recorded }));
    let (new_month, old_month) = (month_of(times.from), replaces.map(month_of));
    let (is_doubtful, needs_check) = (false, false);
    let mut month = months.remove(&new_month).expect("the month of the start was read");
    if is_new && month.parts() >= MONTH_PARTS {
        return Err(field::invalid("/times", "this month is full: correct a shift").into());
    }
    month.insert(WorkedShift { times, last_delivery_at, is_doubtful, needs_check, correction });
    for month in old_month.and_then(|it| months.remove(&it)).into_iter().chain([month]) {
        changes.write(Write::MonthHours(Arc::new(month)));
    }
    changes.write_working(courier);
    Ok(changes.yes())
}

/// Takes out the shift that begins at this moment. One that was removed comes last.
fn take(
    months: &mut BTreeMap<LocalDate, MonthHours>,
    from: Timestamp,
) -> Result<WorkedShift, Rejection> {
    let taken = months.get_mut(&month_of(from)).and_then(|month| {
        let shifts = month.shifts.iter().enumerate().filter(|(_, it)| it.times.from == from);
        let (place, _) = shifts.max_by_key(|(_, it)| it.times.until)?;
        Some(month.shifts.remove(place))
    });
    taken.ok_or_else(|| field::invalid("/replaces", "no shift begins then: list the hours again"))
}

fn overlap(one: &ShiftTimes, other: &ShiftTimes) -> bool {
    one.from.max(other.from) < one.until.min(other.until)
}

fn check(times: &ShiftTimes, now: Timestamp) -> Result<(), Rejection> {
    if times.from < now.plus_ms(-OLDEST_MS) || times.from > now {
        return Err(field::invalid("/times/from", "within the last 400 days"));
    }
    if times.until > now || !(1..=DAY_MS).contains(&times.until.ms_since(times.from)) {
        let rule = "in the past, and within 24 hours after the start";
        return Err(field::invalid("/times/until", rule));
    }
    field::length("/times/breaks", times.breaks.len(), 0..=MONTH_PARTS / 10)?;
    if times.periods().chain(times.breaks.iter().copied()).any(|it| it.until < it.from) {
        return Err(field::invalid("/times/breaks", "in order, and within the shift"));
    }
    Ok(())
}
