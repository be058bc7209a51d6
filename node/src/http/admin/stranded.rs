//! Finds deliveries that will not arrive without an operator.
//!
//! Tasks are computed from records and positions, so every node has them, and they end with their
//! cause. A repeated offer changes none of their conditions.

use api::overview::NeedKind;
use domain::city::{DispatchTerms, Misfit};
use domain::courier::Courier;
use domain::delivery::{Delivery, DeliveryState, DeliveryStatus, PassReason};
use domain::ids::CourierId;
use domain::limits::COURIER_SILENT_MS;
use domain::order::{Order, PinKind, travel_ms};
use domain::position::Position;
use domain::time::{MINUTE_MS, Timestamp};
use geo_index::Couriers;
use node_process::clock::Clock;
use std::collections::BTreeSet;
use storage::{CityView, Error};

/// Time for which ready food may wait for a courier without a task.
const WAITS_MS: i64 = 2 * MINUTE_MS;
/// Time without a position after which a courier who is off shift has left with the food.
const LEFT_MS: i64 = MINUTE_MS / 2;
/// Time for which a courier may be at a meeting place without getting the food.
const MEETS_MS: i64 = 5 * MINUTE_MS;
/// Most couriers that are compared with a delivery. With more, one is assumed to fit.
const COMPARED: usize = 100;

/// Kind of a task, its start, and its cause.
pub(super) type DeliveryTask = (NeedKind, Timestamp, Option<&'static str>);

/// Couriers on shift, with which the open deliveries are compared.
pub(super) struct ShiftRoster<'a> {
    positions: &'a Couriers,
    terms: DispatchTerms,
    now: Timestamp,
    /// Time of the clock by which positions are measured.
    outside: Timestamp,
    has_unreachable: bool,
    /// Most portions that the vehicle of a reachable courier holds.
    portions: u32,
    reachable: Vec<(Courier, Position)>,
    /// Couriers who wait to hand over an order.
    givers: BTreeSet<CourierId>,
}

impl<'a> ShiftRoster<'a> {
    pub(super) fn new(positions: &'a Couriers, terms: DispatchTerms, clock: &Clock) -> Self {
        let (now, outside, reachable) = (clock.now(), clock.outside(), Vec::new());
        Self {
            positions,
            terms,
            now,
            outside,
            has_unreachable: false,
            portions: 0,
            reachable,
            givers: BTreeSet::new(),
        }
    }

    /// Remembers the courier who waits to hand over this delivery, if there is one.
    pub(super) fn note_hand_over(&mut self, delivery: &Delivery) {
        self.givers.extend(delivery.giver());
    }

    /// Adds a courier who is on shift. Returns whether their phone sends positions or can be woken.
    pub(super) fn add(&mut self, view: &CityView, courier: &Courier) -> bool {
        let seen = self.positions.get(courier.id, self.outside);
        let at = seen
            .filter(|it| courier.is_reachable(view, it.age_ms, self.now))
            .map(|seen| seen.position);
        match at {
            _ if !courier.may_carry() || !courier.is_on_shift(self.now) => {}
            None => self.has_unreachable = true,
            Some(at) => {
                self.portions = self.portions.max(self.terms.vehicle(courier.vehicle).portions);
                if self.reachable.len() < COMPARED {
                    self.reachable.push((courier.clone(), at));
                }
            }
        }
        at.is_some()
    }

    /// The most urgent problem of an open delivery, if it has one.
    pub(super) fn task(
        &self,
        view: &CityView,
        order: &Order,
        delivery: &Delivery,
    ) -> Result<Option<DeliveryTask>, Error> {
        if let Some(since) = self.meeting_fails_since(delivery) {
            return Ok(Some((NeedKind::HandOverStuck, since, None)));
        }
        let Some(courier_id) = delivery.status.holder() else {
            return Ok(self.without_courier(order, delivery));
        };
        let stepped_at = delivery.last_step_at.max(delivery.assigned_at).unwrap_or(order.placed_at);
        if let DeliveryStatus::Failed { reason, .. } = delivery.status {
            return Ok(Some((NeedKind::DeliveryFailed, stepped_at, Some(reason.name()))));
        }
        let state = delivery.status.state();
        let rides = matches!(state, DeliveryState::PickedUp | DeliveryState::AtDoor);
        if rides && order.pins.door.is_some() && order.pins.tries_left(PinKind::Door) == 0 {
            return Ok(Some((NeedKind::PinLocked, stepped_at, None)));
        }
        let seen = self.positions.get(courier_id, self.outside);
        let heard_at = seen.map_or(stepped_at, |it| self.now.plus_ms(-it.age_ms).max(stepped_at));
        let has_food = delivery.food_with() == Some(courier_id);
        if let Some(courier) = view.courier(courier_id)?.filter(|it| has_food && !it.online) {
            let account = view.account(courier.account_id)?;
            let is_banned = courier.ban.is_some() || account.is_some_and(|it| it.ban.is_some());
            // Many shifts end during their last delivery, which the courier then finishes.
            let goes_on =
                seen.is_some_and(|it| it.age_ms < LEFT_MS) && self.now <= order.promised.to;
            if is_banned || !goes_on || self.givers.contains(&courier_id) {
                let cause = if is_banned { "banned" } else { "shift_ended" };
                return Ok(Some((NeedKind::CourierLeft, stepped_at, Some(cause))));
            }
        }
        let cause = if has_food { "with_food" } else { "before_pickup" };
        let is_silent = self.now.ms_since(heard_at) >= COURIER_SILENT_MS;
        Ok(is_silent.then_some((NeedKind::CourierSilent, heard_at, Some(cause))))
    }

    /// Time since which a courier has waited in vain at a meeting place, or has given up on it.
    fn meeting_fails_since(&self, delivery: &Delivery) -> Option<Timestamp> {
        delivery.meeting.as_ref()?;
        let gave_up = delivery.passes.iter().find(|pass| pass.reason == PassReason::GaveBack);
        let waits = delivery.at_store_at.filter(|at| self.now.ms_since(*at) >= MEETS_MS);
        gave_up.filter(|_| delivery.status.holder().is_none()).map(|pass| pass.at).or(waits)
    }

    fn without_courier(&self, order: &Order, delivery: &Delivery) -> Option<DeliveryTask> {
        // Couriers may still come before a scheduled order is due, and a silent kitchen goes first.
        if order.kitchen_awaited || order.unanswered_at.is_some() {
            return None;
        }
        let fitting = self.reachable.iter().filter(|it| self.misfit(it, delivery).is_none());
        let fitting: Vec<&Courier> = fitting.map(|(courier, _)| courier).collect();
        let cause = self.shortage(delivery, &fitting);
        let cause = cause.or_else(|| self.long_wait(order, delivery, &fitting))?;
        let is_ready = delivery.status != DeliveryStatus::Waiting && delivery.ready_at <= self.now;
        let since = if is_ready { delivery.ready_at } else { order.kitchen_at.min(self.now) };
        Some((NeedKind::CourierMissing, since, Some(cause)))
    }

    fn misfit(&self, (courier, at): &(Courier, Position), delivery: &Delivery) -> Option<Misfit> {
        let limits = self.terms.vehicle(courier.vehicle);
        limits.misfit(delivery.size, Some(*at), delivery.pickup, delivery.drop)
    }

    /// Reason why nobody is left to ask. `None` if somebody is.
    fn shortage(&self, delivery: &Delivery, fitting: &[&Courier]) -> Option<&'static str> {
        if self.reachable.is_empty() {
            Some(if self.has_unreachable { "nobody_reachable" } else { "nobody_on_shift" })
        } else if delivery.size > self.portions {
            Some("too_large")
        } else if self.reachable.len() == COMPARED {
            None
        } else if fitting.is_empty() {
            Some("too_far")
        } else {
            fitting.iter().all(|courier| has_refused(delivery, courier)).then_some("nobody_accepts")
        }
    }

    /// Reason to look at ready food. `None` while it only waits its turn, in time for its promise.
    fn long_wait(
        &self,
        order: &Order,
        delivery: &Delivery,
        fitting: &[&Courier],
    ) -> Option<&'static str> {
        let state = delivery.status.state();
        if state == DeliveryState::Waiting || self.now.ms_since(delivery.ready_at) < WAITS_MS {
            return None;
        }
        // A courier who has just become free gets the time to answer a first offer.
        let is_new = delivery.declined_by.is_empty() && delivery.passes.is_empty();
        let is_answering = |it: &Courier| state == DeliveryState::Offering || it.offered.is_some();
        let is_idle = |it: &&Courier| it.carrying.is_empty() && !(is_new && is_answering(it));
        if fitting.iter().any(is_idle) {
            return Some("food_waits");
        }
        (self.now.plus_ms(travel_ms(order.distance_m)) > order.promised.to).then_some("all_busy")
    }
}

/// Returns whether a courier had the chance to bring a delivery, and did not.
fn has_refused(delivery: &Delivery, courier: &Courier) -> bool {
    let reason = delivery.pass_of(courier.id).map(|pass| pass.reason);
    delivery.was_passed_by(courier.id) && reason != Some(PassReason::KitchenLate)
}
