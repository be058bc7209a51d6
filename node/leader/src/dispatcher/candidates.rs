//! Finds the nearest courier whom a delivery fits, as far away as vehicles may come from.

use super::FRESH_MS;
use crate::LeaderContext;
use domain::Unreadable;
use domain::city::DispatchTerms;
use domain::courier::Courier;
use domain::delivery::{Delivery, PassReason};
use domain::limits::COURIER_PUSHED_MS;
use domain::position::Position;
use domain::time::{MINUTE_MS, Timestamp};
use geo_index::NearbyCourier;
use std::sync::Arc;
use storage::CityView;

/// Numbers of nearest couriers that a search reads: at first, and if none of those will do.
const SEARCHED: [usize; 2] = [16, 256];
/// Number of open deliveries, the most urgent first, for which a round looks far away.
const FAR_SEARCHES: usize = 32;
/// Maximum age of the position of a courier who can probably be asked soon.
const REACHABLE_MS: i64 = MINUTE_MS;

/// The couriers of the city at one moment.
pub(super) struct Candidates<'a> {
    pub(super) desk: &'a LeaderContext,
    pub(super) view: &'a CityView,
    pub(super) now: Timestamp,
    terms: DispatchTerms,
}

impl<'a> Candidates<'a> {
    pub(super) fn new(desk: &'a LeaderContext, view: &'a CityView) -> Result<Self, Unreadable> {
        let now = desk.clock.now();
        Ok(Self { desk, view, now, terms: DispatchTerms::at(view, now)? })
    }

    /// Returns whether a courier at `from` could bring the delivery, apart from their other work.
    pub(super) fn fits(&self, courier: &Courier, from: Position, delivery: &Delivery) -> bool {
        let limits = self.terms.vehicle(courier.vehicle);
        courier.is_on_shift(self.now)
            && courier.may_carry()
            && limits.misfit(delivery.size, Some(from), delivery.pickup, delivery.drop).is_none()
    }

    /// Nearest courier with a recent position and without a delivery who may be asked for this one.
    pub(super) fn idle(&self, delivery: &Delivery) -> Option<NearbyCourier> {
        self.nearest(delivery, FRESH_MS, |courier| self.may_ask_idle(delivery, courier))
    }

    fn may_ask_idle(&self, delivery: &Delivery, courier: &Courier) -> bool {
        // A pause also ends while another courier has the delivery.
        let has_paused = delivery.asks_again_at(courier.id).is_some_and(|at| at <= self.now);
        courier.carrying.is_empty() && (has_paused || delivery.may_ask(courier.id, self.now))
    }

    /// Nearest idle courier whose phone a push message would wake.
    fn to_wake(
        &self,
        delivery: &Delivery,
        will_do: impl Fn(&Courier) -> bool,
    ) -> Option<NearbyCourier> {
        let has_push = |it: &Courier| will_do(it) && it.is_woken_by_push(self.view, 0, self.now);
        self.nearest(delivery, COURIER_PUSHED_MS - 1, has_push)
    }

    /// Returns whether a courier without a delivery has yet to be asked for this one.
    pub(super) fn has_idle_unasked(&self, delivery: &Delivery) -> bool {
        let will_do = |it: &Courier| it.carrying.is_empty() && is_unasked(delivery, it);
        self.nearest(delivery, FRESH_MS, will_do).is_some()
    }

    /// Returns whether any courier, busy or not, has yet to be asked for the delivery.
    pub(super) fn has_unasked(&self, delivery: &Delivery) -> bool {
        let will_do = |courier: &Courier| is_unasked(delivery, courier);
        self.nearest(delivery, REACHABLE_MS, will_do).is_some()
            || self.to_wake(delivery, will_do).is_some()
    }

    fn nearest(
        &self,
        delivery: &Delivery,
        age_ms: i64,
        will_do: impl Fn(&Courier) -> bool,
    ) -> Option<NearbyCourier> {
        let (positions, outside) = (&self.desk.couriers, self.desk.clock.outside());
        SEARCHED.into_iter().find_map(|count| {
            let near = positions.nearest(delivery.pickup, count, outside, |it| it.age_ms <= age_ms);
            near.into_iter().find(|seen| {
                // A record that cannot be read is reported when the courier's own requests fail.
                let record = self.view.courier(seen.courier).ok().flatten();
                record.is_some_and(|it| will_do(&it) && self.fits(&it, seen.position, delivery))
            })
        })
    }
}

/// Returns whether a courier has not missed, refused or lost a delivery by their own doing.
pub(super) fn is_unasked(delivery: &Delivery, courier: &Courier) -> bool {
    let reason = delivery.pass_of(courier.id).map(|pass| pass.reason);
    matches!(reason, None | Some(PassReason::KitchenLate | PassReason::ShiftEnded))
}

/// Finds the nearest idle courier who fits, for each of the most urgent deliveries. So neither
/// distance nor a crowd of small vehicles hides the only one. A courier with an old position is
/// found only if no other fits, and a push message would wake their phone.
pub(super) fn nearest_idle(
    desk: &LeaderContext,
    view: &CityView,
    open: &[Arc<Delivery>],
) -> Vec<NearbyCourier> {
    // The caller reads the terms too, and reports it if that fails.
    let Ok(candidates) = Candidates::new(desk, view) else { return Vec::new() };
    let nearest = |delivery: &Arc<Delivery>| {
        let may_ask = |courier: &Courier| candidates.may_ask_idle(delivery, courier);
        candidates.idle(delivery).or_else(|| candidates.to_wake(delivery, may_ask))
    };
    open.iter().take(FAR_SEARCHES).filter_map(nearest).collect()
}
