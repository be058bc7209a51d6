//! Searches for couriers: starts, ends and repeats the search.

use super::{DeliveryState, DeliveryStatus, PassReason};
use crate::Rule;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::limits::{COURIER_MISSING_MS, NO_PROGRESS_MS};
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{MINUTE_MS, Timestamp};
use crate::view::View;

/// Time after the end of the promised window for which the search for a courier goes on.
const PAST_PROMISE_MS: i64 = 15 * MINUTE_MS;

/// Alerts operators ahead of the deadline, unless they were alerted in this search.
pub(super) fn report_nobody_left(
    city: &impl View,
    stamp: &Stamp,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let delivery = city.delivery(DeliveryId::of(order_id))?.ok_or(Rejection::OrderUnknown)?;
    let Some(due_at) = delivery.missing_at else {
        return Ok(Outcome::unchanged(delivery.revision));
    };
    let deadline = Deadline { due_at, due: Due::CourierMissing(order_id) };
    report_missing_courier(city, stamp, deadline, order_id)
}

/// Alerts operators when food is ready and no courier was found.
pub(crate) fn report_missing_courier(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    let delivery = case.delivery().ok_or(Rejection::NotDue)?;
    if delivery.missing_at != Some(deadline.due_at) {
        return Err(Rejection::NotDue.into());
    }
    let delivery_id = delivery.id;
    case.write(Write::DropDeadline(deadline));
    case.change_delivery(|delivery| delivery.missing_at = None);
    case.event(Event::CourierMissing { order_id, delivery_id });
    Ok(case.yes())
}

impl OrderCase {
    /// Starts or reschedules the search for a courier. The search times out after the city's
    /// waiting time, counted from `ready_at` or from now, whichever is later. From feature level 3
    /// on, it also outlasts the promised time. `None` ends the search.
    pub(crate) fn search_until(&mut self, ready_at: Option<Timestamp>) {
        let patience_ms = self.rules().no_courier_ms;
        let now = self.at();
        let from = ready_at.map(|ready_at| ready_at.max(now));
        let keeps_promise = self.level().has(Rule::SearchOutlastsPromise) && from.is_some();
        let earliest = self.order().promised.to.plus_ms(PAST_PROMISE_MS.min(patience_ms));
        let moment = from.map(|from| from.plus_ms(patience_ms));
        let moment = moment.max(keeps_promise.then_some(earliest));
        let Some(delivery) = self.delivery() else { return };
        let (before, told_at) = (delivery.no_courier_at, delivery.missing_at);
        if moment == before && !keeps_promise {
            return;
        }
        // Operators are alerted once for each search.
        let told = before.is_some() && told_at.is_none();
        let missing_at = from.filter(|_| !told).map(|from| from.plus_ms(COURIER_MISSING_MS));
        self.alert_missing_courier_at(missing_at);
        let due = Due::NoCourier(self.order().id);
        if let Some(before) = before {
            self.drop_deadline(before, due);
        }
        if let Some(moment) = moment {
            self.set_deadline(moment, due);
        }
        self.change_delivery(|delivery| delivery.no_courier_at = moment);
    }

    /// Sets or deletes the deadline at which operators are alerted that no courier was found.
    fn alert_missing_courier_at(&mut self, moment: Option<Timestamp>) {
        let due = Due::CourierMissing(self.order().id);
        if let Some(before) = self.delivery().and_then(|delivery| delivery.missing_at) {
            self.drop_deadline(before, due);
        }
        if let Some(moment) = moment {
            self.set_deadline(moment, due);
        }
        self.change_delivery(|delivery| delivery.missing_at = moment);
    }

    /// Sets the deadline for the courier's arrival at the kitchen. Deletes it when the courier
    /// arrives or loses the delivery.
    pub(crate) fn expect_progress(&mut self, now: DeliveryState) {
        let Some(delivery) = self.delivery() else { return };
        let due = Due::NoProgress(delivery.id, delivery.fence);
        if let Some(before) = delivery.no_progress_at {
            self.drop_deadline(before, due);
            self.change_delivery(|delivery| delivery.no_progress_at = None);
        }
        if now == DeliveryState::Assigned {
            let moment = self.at().plus_ms(NO_PROGRESS_MS);
            self.set_deadline(moment, due);
            self.change_delivery(|delivery| delivery.no_progress_at = Some(moment));
        }
    }

    /// Gives the delivery to the courier who is loaded with it, and ends the search.
    pub(super) fn end_search_with(&mut self, courier_id: CourierId) {
        let Some(delivery_id) = self.order().delivery_id else { return };
        self.change_courier(|courier| {
            courier.carrying.insert(delivery_id);
        });
        self.note_employee();
        self.search_until(None);
        let assigned_at = (self.level().has(Rule::StrandedDeliveries)).then_some(self.at());
        self.change_delivery(|delivery| delivery.assigned_at = assigned_at);
        self.move_delivery(DeliveryStatus::Assigned { courier_id });
    }

    /// Closes the open offer, so that another courier can be asked. Returns the courier.
    pub(crate) fn close_offer(&mut self) -> Option<CourierId> {
        let delivery = self.delivery()?;
        let DeliveryStatus::Offering { courier_id, expires_at, .. } = delivery.status else {
            return None;
        };
        let due = Due::OfferExpires(delivery.id, delivery.fence);
        self.drop_deadline(expires_at, due);
        self.free_courier();
        self.move_delivery(DeliveryStatus::Unassigned);
        Some(courier_id)
    }

    /// Withdraws the open offer.
    pub(crate) fn withdraw_offer(&mut self) {
        let Some(delivery_id) = self.order().delivery_id else { return };
        let order_id = self.order().id;
        if let Some(courier_id) = self.close_offer() {
            self.event(Event::OfferWithdrawn { delivery_id, order_id, courier_id });
        }
    }

    /// Takes the delivery from its courier by an operator's decision. See [`Self::let_go`].
    pub(crate) fn give_back(&mut self) {
        self.let_go(PassReason::Removed, false);
    }

    /// Takes the delivery from its courier before pick-up, and searches for another one. Does
    /// nothing after pick-up. `marked` says that the caller has counted it in the courier's score.
    pub(super) fn let_go(&mut self, reason: PassReason, marked: bool) {
        let Some(delivery) = self.delivery() else { return };
        let (DeliveryStatus::Assigned { courier_id } | DeliveryStatus::AtStore { courier_id }) =
            delivery.status
        else {
            return;
        };
        let (delivery_id, ready_at) = (delivery.id, delivery.ready_at);
        let order_id = self.order().id;
        self.free_courier();
        // Must come first: the deadlines are named by the old fence.
        self.move_delivery(DeliveryStatus::Unassigned);
        self.note_pass(courier_id, reason, marked);
        self.change_delivery(|delivery| {
            delivery.fence += 1;
            delivery.last_step_at = None;
            delivery.at_store_at = None;
        });
        self.event(Event::DeliveryUnassigned { delivery_id, order_id, courier_id });
        self.search_until(Some(ready_at));
    }
}
