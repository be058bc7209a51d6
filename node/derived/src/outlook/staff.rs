//! Says which couriers are on shift at a later moment.

use super::CityOutlook;
use api::shifts::{CourierShifts, ShiftState};
use api::wire::Time;
use domain::courier::Courier;
use domain::ids::CourierId;
use domain::time::{HOUR_MS, Timestamp};
use std::sync::Arc;

/// Time from the start of the current hour for which a shift without an end counts.
pub(super) const OPEN_ENDED_MS: i64 = 3 * HOUR_MS;
/// Maximum number of couriers that are listed in each state.
const LISTED: usize = 50;
const QUARTER_MS: i64 = HOUR_MS / 4;

/// Couriers who may work, ordered by state and time.
pub(super) struct Staff {
    couriers: Vec<(ShiftState, Arc<Courier>)>,
    now: Timestamp,
    /// Assumed end of shifts that have none.
    open_end: Timestamp,
}

impl CityOutlook {
    pub(super) fn staff_at(
        &self,
        now: Timestamp,
        this_hour: Timestamp,
        is_silent: &dyn Fn(CourierId) -> bool,
    ) -> Staff {
        let state = |courier: &Courier| match courier.is_on_shift(now) {
            true if is_silent(courier.id) => ShiftState::Silent,
            true => ShiftState::Working,
            false if courier.coming_shift(now).is_some() => ShiftState::Coming,
            false if courier.announced_shift(now).is_some() => ShiftState::Absent,
            false => ShiftState::Off,
        };
        let records: Vec<Arc<Courier>> = self.staff.lock().values().cloned().collect();
        let mut couriers: Vec<_> = records.into_iter().map(|it| (state(&it), it)).collect();
        couriers.sort_by_key(|(state, it)| (*state, it.shift_until, it.next_shift.map(|n| n.from)));
        Staff { couriers, now, open_end: this_hour.plus_ms(OPEN_ENDED_MS) }
    }
}

impl Staff {
    /// Fewest couriers on shift in the middle of a remaining quarter of the hour.
    pub(super) fn fewest_in(&self, hour: Timestamp) -> u32 {
        let middles = (0..4).map(|quarter| hour.plus_ms(quarter * QUARTER_MS + QUARTER_MS / 2));
        middles.map(|at| self.count_at(at.max(self.now))).min().unwrap_or(0) as u32
    }

    fn count_at(&self, at: Timestamp) -> usize {
        let planned = self.couriers.iter().take_while(|(state, _)| *state != ShiftState::Off);
        let there = planned.filter(|(state, courier)| {
            let next = courier.coming_shift(self.now);
            // A silent courier without an end has probably forgotten to end the shift.
            let assumed = (*state == ShiftState::Working)
                .then(|| next.map_or(self.open_end, |next| next.from.min(self.open_end)));
            courier.shift_until.or(assumed).is_some_and(|until| at < until)
                || courier.coming_shifts(self.now).any(|next| (next.from..next.until).contains(&at))
        });
        there.count()
    }

    /// Returns the first couriers of each state without their names, and the number of the others.
    pub(super) fn listed(&self) -> (Vec<CourierShifts>, usize) {
        let states = self.couriers.chunk_by(|one, other| one.0 == other.0);
        let first = states.flat_map(|couriers| couriers.iter().take(LISTED));
        let rows = first.map(|(state, courier)| CourierShifts {
            courier_id: courier.id,
            account_id: courier.account_id,
            name: None,
            vehicle: courier.vehicle,
            state: *state,
            shift_until: courier.shift_until.map(Time),
            next_shift: courier.announced_shift(self.now).map(Into::into),
            later_shifts: api::shifts::NextShift::later(courier, self.now),
        });
        let rows: Vec<CourierShifts> = rows.collect();
        let others = self.couriers.len() - rows.len();
        (rows, others)
    }
}
