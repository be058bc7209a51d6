//! Rescues an order whose courier has the food and cannot deliver it.
//!
//! The courier loses the delivery at once, and the usual search finds the next one. That courier
//! picks up either the same food at a meeting place, or a new meal at the restaurant, and gets the
//! whole pay, the tip and the cash. The platform bears the extra cost.

use super::release::release_at_shift_end;
use super::{Delivery, DeliveryState, DeliveryStatus, StoredProof};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::city::DispatchTerms;
use crate::courier::online::end_shift;
use crate::decision::{DecisionRecord, PayCause};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, DeliveryId};
use crate::ledger::order_end::{charge_commission, worth};
use crate::ledger::{Holder, LedgerKind, Payee, PostingKind};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Bill, Order, Situation, StepKind};
use crate::outcome::{Changes, Outcome, Stop};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Most hand-overs and new meals for one order.
const RESCUES: usize = 4;

/// Takes a delivery from its courier after the pick-up. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RescueDelivery {
    pub delivery_id: DeliveryId,
    /// Courier who has the food, as the operator saw it. `None` for whoever has it now.
    pub from: Option<CourierId>,
    pub by: Rescue,
    /// True if the courier who loses the delivery gets the city's pay for a wasted trip.
    pub pay_courier: bool,
    pub reason: String,
}

/// Way in which the customer still gets food.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rescue {
    /// Another courier fetches the food. The first one waits, so their shift ends.
    HandOver {
        place: Position,
        /// Directions to the place, encrypted with the customer's key.
        note: Option<Sealed>,
        /// Courier who is asked first. `None` leaves the choice to the dispatcher.
        to: Option<CourierId>,
    },
    /// The kitchen cooks the order again. Also possible if a hand-over does not succeed.
    Remake,
}

/// A hand-over that has not happened yet. Meanwhile, `Delivery::pickup` is its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meeting {
    /// Courier who waits with the food.
    pub giver: CourierId,
    /// Position of the kitchen.
    pub kitchen: Position,
    /// Directions to the place, encrypted with the customer's key.
    pub note: Option<Sealed>,
}

impl Delivery {
    /// Position of the kitchen, also during a hand-over.
    pub fn kitchen(&self) -> Position {
        self.meeting.as_ref().map_or(self.pickup, |meeting| meeting.kitchen)
    }

    /// Courier who waits to hand over the food. `None` if there is no hand-over.
    pub fn giver(&self) -> Option<CourierId> {
        self.meeting.as_ref().map(|meeting| meeting.giver)
    }

    /// Courier in whose bag the food is. `None` before the pick-up and after the end.
    pub fn food_with(&self) -> Option<CourierId> {
        use DeliveryState as D;
        let state = self.status.state();
        let is_out = matches!(state, D::PickedUp | D::AtDoor | D::Failed | D::Returning);
        self.giver().or(self.status.holder().filter(|_| is_out))
    }
}

impl Order {
    /// Hand-overs and new meals of the order, oldest first.
    pub fn rescues(&self) -> impl DoubleEndedIterator<Item = StepKind> {
        let kinds = self.timeline.iter().map(|step| step.what);
        kinds.filter(|what| matches!(what, StepKind::HandOver | StepKind::Remake))
    }

    /// Returns whether a courier lost the order after the pick-up.
    pub fn was_rescued(&self) -> bool {
        self.rescues().next().is_some()
    }
}

pub(super) fn rescue_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RescueDelivery,
) -> Result<Outcome, Stop> {
    let RescueDelivery { delivery_id, from, by, pay_courier, reason } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    field::newer_reason(stamp.level, &reason, 0)?;
    let delivery = city.delivery(delivery_id)?.ok_or(Rejection::DeliveryUnknown)?;
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    if is_done(case.order(), &delivery, &by) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let is_remake = by == Rescue::Remake;
    let giver = delivery.food_with().filter(|_| is_remake || delivery.meeting.is_none());
    let giver = giver.ok_or(Rejection::OutOfOrder { state: delivery.status.state() })?;
    if from.is_some_and(|from| from != giver) {
        return Err(Rejection::NotYours.into());
    }
    require_other_judge(city, stamp, actor, &case.parties())?;
    if case.order().rescues().count() >= RESCUES {
        let rule = format!("at most {RESCUES} hand-overs and new meals: end the order instead");
        return Err(field::invalid("/delivery_id", rule).into());
    }
    let paid_by_ride = delivery.status.holder().filter(|_| !case.order().is_by_employee());
    match by {
        Rescue::Remake => case.remake(city, giver)?,
        Rescue::HandOver { place, note, to } => {
            note.iter().try_for_each(|note| field::sealed("/note", note))?;
            let courier = city.courier(giver)?.ok_or(Rejection::CourierUnknown)?;
            let mut courier = Arc::unwrap_or_clone(courier);
            courier.carrying.remove(&delivery_id);
            let (changes, courier) = end_shift(city, Changes::new(stamp), courier)?;
            let (changes, courier) = release_at_shift_end(city, changes, courier, false)?;
            case = OrderCase::of_courier(city, changes, delivery_id, courier)?;
            case.begin_meeting(place, Meeting { giver, kitchen: delivery.pickup, note });
            if let Some(to) = to {
                case.ask_to_meet(city, to)?;
            }
        }
    }
    if let Some(id) =
        paid_by_ride.filter(|id| !pay_courier && !delivery.called_out.contains_key(id))
    {
        let unpaid = DecisionRecord::of_pay(
            city,
            stamp,
            Payee::Courier(id),
            case.rules().callout_fee,
            PayCause::Replaced,
        )?;
        case.changes_and_order()
            .0
            .add_decision(DecisionRecord { order_id: Some(delivery.order_id), ..unpaid });
    }
    case.book_rescue(city, paid_by_ride.filter(|_| pay_courier), is_remake)?;
    Ok(case.yes())
}

/// Returns whether this rescue is under way already, so that the command is a repeat.
fn is_done(order: &Order, delivery: &Delivery, by: &Rescue) -> bool {
    match by {
        Rescue::HandOver { place, .. } => delivery.meeting.is_some() && delivery.pickup == *place,
        Rescue::Remake => {
            order.was_rescued() && order.ended_at.is_none() && delivery.food_with().is_none()
        }
    }
}

impl OrderCase {
    /// Frees the courier, and forgets everything about the attempt so far.
    pub(crate) fn restart_delivery(&mut self) {
        let order_id = self.order().id;
        let delivery_id = DeliveryId::of(order_id);
        self.withdraw_offer();
        self.search_until(None);
        if let Some(courier_id) = self.holder() {
            self.free_courier();
            self.event(Event::DeliveryUnassigned { delivery_id, order_id, courier_id });
        }
        // Must come first: the deadlines are named by the old fence.
        self.move_delivery(DeliveryStatus::Waiting);
        self.keep(StoredProof::default());
        self.change_delivery(|delivery| {
            delivery.fence += 1;
            delivery.declined_by.clear();
            delivery.passes.clear();
            delivery.contacts.clear();
            (delivery.last_step_at, delivery.left_at, delivery.fail_reason) = (None, None, None);
            (delivery.at_store_at, delivery.at_door_at) = (None, None);
        });
        let pins = &mut self.order_mut().pins;
        (pins.door_tries, pins.handover_tries, pins.wrong) = (0, 0, None);
    }

    fn begin_meeting(&mut self, place: Position, meeting: Meeting) {
        let (order_id, courier_id, now) = (self.order().id, meeting.giver, self.at());
        let delivery_id = DeliveryId::of(order_id);
        self.restart_delivery();
        self.change_delivery(|delivery| {
            (delivery.pickup, delivery.ready_at) = (place, now);
            delivery.meeting = Some(Box::new(meeting));
        });
        self.step(StepKind::HandOver);
        self.event(Event::HandOverBegan { delivery_id, order_id, courier_id });
        self.open_search();
    }

    /// Offers the hand-over to the courier whom the operator has chosen.
    fn ask_to_meet(&mut self, city: &impl View, to: CourierId) -> Result<(), Stop> {
        let courier = city.courier(to)?.ok_or(Rejection::CourierUnknown)?;
        let delivery = self.delivery().ok_or(Rejection::DeliveryUnknown)?;
        let is_free = courier.online && courier.may_carry() && courier.offered.is_none();
        let has_room = DispatchTerms::at(city, self.at())?.has_room(&courier);
        if delivery.giver() == Some(to) || !is_free || !has_room {
            return Err(Rejection::NotOfferable.into());
        }
        self.offer_to(Arc::unwrap_or_clone(courier));
        Ok(())
    }

    /// Ends a hand-over and forgets its place, which may be a customer's door.
    pub(crate) fn end_meeting(&mut self, collected: bool) {
        let Some(courier_id) = self.delivery().and_then(Delivery::giver) else { return };
        let order_id = self.order().id;
        let delivery_id = DeliveryId::of(order_id);
        self.change_delivery(|delivery| {
            delivery.pickup = delivery.kitchen();
            delivery.meeting = None;
        });
        self.event(Event::HandOverEnded { delivery_id, order_id, courier_id, collected });
    }

    /// Sends the order back to the kitchen, which is alerted until somebody has seen it.
    fn remake(&mut self, city: &impl View, courier_id: CourierId) -> Result<(), Stop> {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
        if restaurant.is_banned_at(self.at()) {
            let rule = "of a restaurant that is not banned: end the order instead";
            return Err(field::invalid("/delivery_id", rule).into());
        }
        self.restart_delivery();
        self.end_meeting(false);
        self.step(StepKind::Remake);
        self.event(Event::RemakeOrdered { order_id, restaurant_id, courier_id });
        self.accept(self.planned_ready(&restaurant));
        self.kitchen_is_due();
        let order = self.order_mut();
        (order.seen_at, order.delays) = (None, 0);
        self.ring(self.at());
        Ok(())
    }

    /// Pays for the wasted trip and the lost meal. The end of the order pays for the last ones.
    pub(crate) fn book_rescue(
        &mut self,
        city: &impl View,
        courier: Option<CourierId>,
        is_meal_lost: bool,
    ) -> Result<(), Unreadable> {
        let mut draft = self.draft(LedgerKind::Rescued);
        let is_paid = |id: &_| self.delivery().is_some_and(|it| it.called_out.contains_key(id));
        if let Some(id) = courier.filter(|id| !is_paid(id)) {
            let fee = self.rules().callout_fee;
            draft.owe(Holder::Platform, Holder::Courier(id), PostingKind::CallOut, fee);
            if self.level().has(Rule::OnePayPerCourier) {
                self.change_delivery(|delivery| delivery.called_out.extend([(id, fee)]));
            }
        }
        if is_meal_lost {
            let (order, level) = (self.order(), self.level());
            let bill = Bill::of(order, Situation::Courier, Money::ZERO);
            let settled = self.settlement(city, &bill, level)?;
            let restaurant = Holder::Restaurant(order.payee_id());
            let meal = worth(&order.receipt, settled.payer, level);
            draft.owe(Holder::Platform, restaurant, PostingKind::Loss, meal);
            charge_commission(&mut draft, order, settled.commission);
        }
        self.cover_rescue(city, &draft, courier)?;
        self.book(city, draft)
    }
}
