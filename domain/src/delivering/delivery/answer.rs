//! Lets couriers accept and decline offers. Ends those that nobody answers.

use super::take::{TakeDelivery, take_delivery};
use super::{DeliveryStatus, PassReason};
use crate::Rule;
use crate::authority::require_courier;
use crate::city::DispatchTerms;
use crate::courier::Courier;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::mutant::{Mutant, is_planted};
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Accepts the courier's open offer for this order. Repeating it changes nothing. From feature
/// level 3 on, an expired offer can be accepted until the next one is made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeOffer {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    /// Fencing token of the offer that the courier saw. `None` means whichever offer is open now.
    pub fence: Option<u32>,
}

/// Declines an offer at no cost to the courier. The next courier is asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclineOffer {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    /// Fencing token of the offer that the courier saw. `None` means whichever offer is open now.
    pub fence: Option<u32>,
}

pub(crate) fn take_offer(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TakeOffer,
) -> Result<Outcome, Stop> {
    let TakeOffer { courier_id, order_id, fence } = command;
    require_courier(city, actor, courier_id)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let delivery_id = delivery.id;
    let current = fence.is_none_or(|fence| fence == delivery.fence);
    if current && delivery.was_just_missed_by(courier_id) {
        return take_delivery(city, stamp, actor, TakeDelivery { courier_id, order_id });
    }
    let may_be_late = stamp.level.has(Rule::RepeatedOffers);
    match delivery.status {
        DeliveryStatus::Offering { courier_id: asked, expires_at, .. }
            if asked == courier_id && current && (may_be_late || stamp.at < expires_at) => {}
        DeliveryStatus::Offering { .. } | DeliveryStatus::Assigned { .. }
            if is_planted(Mutant::DoubleAssignment) => {}
        // The courier has accepted it already.
        DeliveryStatus::Assigned { courier_id: holder } if holder == courier_id && current => {
            return Ok(Outcome::unchanged(delivery.revision));
        }
        // The courier has accepted it near the restaurant, and has reported nothing since.
        DeliveryStatus::AtStore { courier_id: holder }
            if holder == courier_id && current && delivery.detected_at.is_some() =>
        {
            return Ok(Outcome::unchanged(delivery.revision));
        }
        DeliveryStatus::Waiting
        | DeliveryStatus::Unassigned
        | DeliveryStatus::Offering { .. }
        | DeliveryStatus::Assigned { .. }
        | DeliveryStatus::AtStore { .. }
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => return Err(Rejection::OfferClosed.into()),
    }
    // Portions and range were checked for the offer, or an operator has overridden them.
    let terms = DispatchTerms::at(city, stamp.at)?;
    let full = |it: &Courier| !terms.has_room(it);
    if case.courier().is_none_or(full) {
        return Err(Rejection::NotOfferable.into());
    }
    case.count_answer(true);
    case.close_offer();
    case.end_search_with(courier_id);
    let fence = case.delivery().map_or(0, |delivery| delivery.fence);
    case.event(Event::DeliveryAssigned { delivery_id, order_id, courier_id, fence });
    Ok(case.yes())
}

pub(crate) fn decline_offer(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DeclineOffer,
) -> Result<Outcome, Stop> {
    let DeclineOffer { courier_id, order_id, fence } = command;
    require_courier(city, actor, courier_id)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let delivery_id = delivery.id;
    let current = fence.is_none_or(|fence| fence == delivery.fence);
    let asked = matches!(delivery.status,
        DeliveryStatus::Offering { courier_id: asked, .. } if asked == courier_id);
    if current && delivery.was_just_missed_by(courier_id) {
        case.note_pass(courier_id, PassReason::Declined, false);
        return Ok(case.yes());
    }
    if !asked || !current {
        let has_it =
            stamp.level.has(Rule::RepeatedOffers) && delivery.status.holder() == Some(courier_id);
        // A repeated refusal is accepted, whatever has happened to the delivery since.
        return Err(if delivery.was_passed_by(courier_id) && !has_it {
            Stop::Repeated(delivery.revision)
        } else {
            Rejection::OfferClosed.into()
        });
    }
    case.count_answer(false);
    case.close_offer();
    case.note_pass(courier_id, PassReason::Declined, false);
    case.event(Event::OfferDeclined { delivery_id, order_id, courier_id });
    Ok(case.yes())
}

/// Ends an unanswered offer, so that the next courier is asked.
pub(crate) fn expire_offer(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    delivery_id: DeliveryId,
    fence: u32,
) -> Result<Outcome, Stop> {
    let delivery = city.delivery(delivery_id)?.ok_or(Rejection::NotDue)?;
    let order_id = delivery.order_id;
    let awaited = match delivery.status {
        DeliveryStatus::Offering { courier_id, expires_at, .. } => {
            let due = Due::OfferExpires(delivery_id, delivery.fence);
            let is_due = Deadline { due_at: expires_at, due } == deadline;
            (delivery.fence == fence && is_due).then_some(courier_id)
        }
        DeliveryStatus::Waiting
        | DeliveryStatus::Unassigned
        | DeliveryStatus::Assigned { .. }
        | DeliveryStatus::AtStore { .. }
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => None,
    };
    let courier_id = awaited.ok_or(Rejection::NotDue)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    case.count_answer(false);
    case.close_offer();
    case.note_pass(courier_id, PassReason::Missed, false);
    case.event(Event::OfferExpired { delivery_id, order_id, courier_id });
    Ok(case.yes())
}

impl OrderCase {
    /// Counts the answer of the courier who is being asked. Only their first refusal of a delivery
    /// counts.
    fn count_answer(&mut self, accepted: bool) {
        let asked = self.delivery().zip(self.courier());
        let again = asked.is_some_and(|(delivery, courier)| delivery.pass_of(courier.id).is_some());
        if self.level().has(Rule::CountedAnswers) && (accepted || !again) {
            self.change_courier(|courier| courier.answers.count(accepted));
        }
    }
}
