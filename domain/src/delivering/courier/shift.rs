//! Times of shifts: the end of the current one, and the announced ones.

use super::Courier;
use super::online::end_shift;
use crate::account::OperatorRole;
use crate::authority::{is_courier, require_operator};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::CourierId;
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Time after the announced start from which an absent courier is no longer expected.
const EXPECTED_FOR_MS: i64 = 10 * MINUTE_MS;
/// Time before the announced start from which going online starts that shift.
const STARTS_EARLY_MS: i64 = 30 * MINUTE_MS;
/// Longest shift that can be announced.
const LONGEST_MS: i64 = DAY_MS;
/// Longest time until the start of an announced shift.
const AHEAD_MS: i64 = 14 * DAY_MS;

/// Most announced shifts of one courier.
const ANNOUNCED: usize = 28;

/// A shift that a courier has announced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shift {
    pub from: Timestamp,
    pub until: Timestamp,
}

/// Changes the times of a courier's shifts. Allowed for that courier and for operators.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCourierShift {
    pub courier_id: CourierId,
    pub change: ShiftChange,
}

/// New time of a shift.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShiftChange {
    /// Sets the end of the current shift. `None` makes it open-ended.
    End(Option<Timestamp>),
    /// Announces the next shift. `None` withdraws it.
    Next(Option<Shift>),
    /// Withdraws the shift that starts at `replaces`, announces `shift`, and keeps all others.
    One { replaces: Option<Timestamp>, shift: Option<Shift> },
}

impl SetCourierShift {
    pub(crate) fn since(&self) -> Level {
        if matches!(self.change, ShiftChange::One { .. }) { Level::FOUR } else { Level::THREE }
    }
}

impl Courier {
    /// Returns whether the courier is on shift and its announced end has not come.
    pub fn is_on_shift(&self, now: Timestamp) -> bool {
        self.online && self.shift_until.is_none_or(|until| now < until)
    }

    /// Announced end of the shift, or of the next one if that follows without a break.
    pub fn shift_end(&self) -> Option<Timestamp> {
        let until = self.shift_until?;
        let next = self.next_shift.filter(|next| next.from <= until);
        Some(next.map_or(until, |next| next.until.max(until)))
    }

    /// The announced shift, while the city can count on it. Its start may be a few minutes ago.
    /// `None` also if the courier has not come, or may not work.
    pub fn coming_shift(&self, now: Timestamp) -> Option<Shift> {
        self.coming_shifts(now).next()
    }

    /// All announced shifts that the city can count on, the earliest first.
    pub fn coming_shifts(&self, now: Timestamp) -> impl Iterator<Item = Shift> {
        self.announced_shifts(now)
            .filter(move |it| self.may_carry() && now < it.from.plus_ms(EXPECTED_FOR_MS))
    }

    /// The announced shift until its end, whether or not the courier is still expected.
    pub fn announced_shift(&self, now: Timestamp) -> Option<Shift> {
        self.announced_shifts(now).next()
    }

    /// All announced shifts that have not ended, the earliest first.
    pub fn announced_shifts(&self, now: Timestamp) -> impl Iterator<Item = Shift> {
        self.next_shift.iter().chain(&self.later_shifts).copied().filter(move |it| now < it.until)
    }

    /// Moves a later shift up if the next one is gone or over.
    fn advance_shifts(&mut self, now: Timestamp) {
        while !self.later_shifts.is_empty() && self.next_shift.is_none_or(|it| it.until <= now) {
            self.next_shift = Some(self.later_shifts.remove(0));
        }
    }

    fn shift_times(&self) -> (Option<Timestamp>, Option<Shift>, Vec<Shift>) {
        (self.shift_until, self.next_shift, self.later_shifts.clone())
    }

    /// Deadline at which the current shift ends, or runs into the announced one.
    fn shift_deadline(&self) -> Option<Deadline> {
        let moments = self.shift_until.into_iter().chain(self.next_shift.map(|next| next.from));
        let due_at = moments.min().filter(|_| self.online)?;
        Some(Deadline { due_at, due: Due::ShiftEnds(self.id) })
    }

    /// Changes `online` or the times of shifts, and moves the deadline that depends on them.
    pub(super) fn change_shift(&mut self, changes: &mut Changes, change: impl FnOnce(&mut Self)) {
        let (times, before) = (self.shift_times(), self.shift_deadline());
        self.advance_shifts(changes.stamp().at);
        change(self);
        self.advance_shifts(changes.stamp().at);
        let after = self.shift_deadline();
        if before != after {
            let dropped = before.map(Write::DropDeadline);
            for write in dropped.into_iter().chain(after.map(Write::Deadline)) {
                changes.write(write);
            }
        }
        if times != self.shift_times() {
            changes.event(Event::CourierShiftChanged { courier_id: self.id });
        }
    }

    /// Starts a shift. If the announced one is due, this is it, and has its end.
    pub(super) fn start_shift(&mut self, now: Timestamp) {
        let due = self.next_shift.take_if(|next| next.from <= now.plus_ms(STARTS_EARLY_MS));
        let ends = [due.map(|shift| shift.until), self.left_until.take()];
        self.shift_until = ends.into_iter().flatten().find(|until| now < *until);
        self.online = true;
    }

    /// Deletes the announced shift of a courier who is banned or erased.
    pub(crate) fn forget_next_shift(&mut self, changes: &mut Changes) {
        self.change_shift(changes, |it| (it.next_shift, it.later_shifts) = (None, Vec::new()));
        self.rota.iter_mut().for_each(|rota| rota.announced_until = Timestamp::default());
    }

    /// Withdraws some announced shifts, and announces those of `new` that overlap no other one.
    pub(crate) fn replace_announced(
        &mut self,
        changes: &mut Changes,
        is_dropped: impl Fn(&Shift) -> bool,
        new: impl Iterator<Item = Shift>,
    ) {
        let kept = self.announced_shifts(changes.stamp().at).filter(|it| !is_dropped(it));
        let mut shifts: Vec<Shift> = kept.collect();
        for shift in new {
            if shifts.iter().all(|it| it.until <= shift.from || shift.until <= it.from) {
                shifts.push(shift);
            }
        }
        shifts.sort_by_key(|it| it.from);
        self.change_shift(changes, |it| (it.next_shift, it.later_shifts) = (None, shifts));
    }
}

/// Checks the end of a current shift.
pub(super) fn check_end(until: Timestamp, online: bool, now: Timestamp) -> Result<(), Rejection> {
    if !online {
        return Err(field::invalid("/until", "needs a running shift: start or announce one"));
    }
    if until <= now || until > now.plus_ms(LONGEST_MS) {
        return Err(field::invalid("/until", "must be within the next 24 hours"));
    }
    Ok(())
}

fn check_next(Shift { from, until }: Shift, now: Timestamp) -> Result<(), Rejection> {
    if from <= now.plus_ms(-EXPECTED_FOR_MS) || from > now.plus_ms(AHEAD_MS) {
        return Err(field::invalid("/from", "must be within the next 14 days"));
    }
    if until <= from.max(now) || until > from.plus_ms(LONGEST_MS) {
        let rule = "must be in the future, and within 24 hours after the start";
        return Err(field::invalid("/until", rule));
    }
    Ok(())
}

pub(crate) fn set_courier_shift(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetCourierShift,
) -> Result<Outcome, Stop> {
    let SetCourierShift { courier_id, change } = command;
    if !is_courier(city, actor, courier_id)? {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    let mut shifts = Vec::from_iter(courier.announced_shifts(stamp.at));
    let mut times = courier.shift_times();
    match change {
        ShiftChange::End(until) => times.0 = until,
        ShiftChange::Next(next) => drop(shifts.splice(..shifts.len().min(1), next)),
        ShiftChange::One { replaces, shift } => {
            shifts.retain(|it| Some(it.from) != replaces && Some(*it) != shift);
            shifts.extend(shift);
        }
    }
    shifts.sort_by_key(|it| it.from);
    if !matches!(change, ShiftChange::End(_)) {
        (times.1, times.2) = (shifts.first().copied(), shifts.iter().skip(1).copied().collect());
    }
    if times == courier.shift_times() {
        return Ok(Outcome::unchanged(courier.revision));
    }
    match change {
        ShiftChange::End(Some(until)) => check_end(until, courier.online, stamp.at)?,
        ShiftChange::Next(Some(next)) | ShiftChange::One { shift: Some(next), .. } => {
            let is_banned = city.account(courier.account_id)?.is_some_and(|it| it.ban.is_some());
            if is_banned || courier.ban.is_some() || !courier.approved {
                return Err(Rejection::CourierNotReady.into());
            }
            check_next(next, stamp.at)?;
            // A rota may have added more, and those must stay movable.
            let most = ANNOUNCED.max(courier.announced_shifts(stamp.at).count());
            field::length("/shifts", shifts.len(), 1..=most)?;
            if !shifts.is_sorted_by(|one, next| one.until <= next.from) {
                return Err(
                    field::invalid("/from", "must not overlap another announced shift").into()
                );
            }
        }
        ShiftChange::End(None) | ShiftChange::Next(None) | ShiftChange::One { shift: None, .. } => {
        }
    }
    let (mut changes, mut courier) = (Changes::new(stamp), Arc::unwrap_or_clone(courier));
    courier
        .change_shift(&mut changes, |it| (it.shift_until, it.next_shift, it.later_shifts) = times);
    courier.revision = stamp.index;
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes.yes())
}

/// Ends a shift at its announced time. The courier finishes all accepted deliveries. If the next
/// shift has begun by then, the two become one.
pub(crate) fn end_announced_shift(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    courier_id: CourierId,
) -> Result<Outcome, Stop> {
    let courier = city.courier(courier_id)?.filter(|it| it.shift_deadline() == Some(deadline));
    let mut courier = Arc::unwrap_or_clone(courier.ok_or(Rejection::NotDue)?);
    let mut changes = Changes::new(stamp);
    if let Some(next) = courier.next_shift.filter(|next| next.from <= deadline.due_at) {
        let until = courier.shift_until.max(Some(next.until));
        courier.change_shift(&mut changes, |it| (it.shift_until, it.next_shift) = (until, None));
    } else {
        (changes, courier) = end_shift(city, changes, courier)?;
    }
    courier.revision = stamp.index;
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes.yes())
}
