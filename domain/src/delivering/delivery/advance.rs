//! Advances a delivery through its steps, from the way to the kitchen to the hand-over.

use super::proof::{Proof, ProofNeeded};
use super::{Delivery, DeliveryState, DeliveryStatus, FailReason, ReportedTime};
use crate::authority::require_courier;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, OrderId};
use crate::limits::{CLOCK_AHEAD_MS, CLOCK_BEHIND_MS, HEARD_EVENTS};
use crate::order::case::OrderCase;
use crate::order::ending::OrderEnding;
use crate::order::pin::PinCheck;
use crate::order::{CancelReason, Fault, OrderState, OrderStatus, PinKind, Situation};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Advances the delivery by one step. Allowed only for its courier, and only from the previous
/// step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdvanceDelivery {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub to: Progress,
    /// Fencing number of the courier's offer. `None` for the current one.
    pub fence: Option<u32>,
    /// When the step happened, if the phone was offline.
    pub occurred_at: Option<Timestamp>,
    /// Id of the phone's report, so that sending it twice changes nothing.
    pub event_id: Option<Digest>,
    /// Proof that the courier sends with the step.
    pub proof: Proof,
}

/// Steps that a courier reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Progress {
    AtStore,
    PickedUp,
    AtDoor,
    Delivered,
    Returning,
    Returned,
}

pub(crate) fn advance_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AdvanceDelivery,
) -> Result<Outcome, Stop> {
    let AdvanceDelivery { courier_id, order_id, to, fence, occurred_at, event_id, proof } = command;
    let mut case = order_of_courier(city, stamp, actor, courier_id, order_id, fence, event_id)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let state = delivery.status.state();
    let by_phone = occurred_at.is_some();
    if let Some(detected_at) = delivery.detected_at.filter(|_| state == to.state()) {
        let at = moment(delivery, stamp.at, occurred_at)?;
        case.confirm_arrival(city, to, ReportedTime { at, by_phone }, detected_at)?;
        case.hear(event_id);
        return Ok(case.yes());
    }
    // After a detected arrival at the door, the pick-up is still the courier's last report.
    let is_last_report = delivery.detected_at.is_some()
        && (state, to) == (DeliveryState::AtDoor, Progress::PickedUp);
    if state == to.state() || is_last_report {
        return Ok(case.accept_repeated_step(event_id));
    }
    if !follows(state, to) {
        return Err(Rejection::OutOfOrder { state }.into());
    }
    let occurred_at = moment(delivery, stamp.at, occurred_at)?;
    match case.shows(city, actor, to, &proof)? {
        PinCheck::Right => {}
        PinCheck::Wrong => {
            case.hear(event_id);
            return Ok(case.yes());
        }
        PinCheck::Again => return Ok(Outcome::unchanged(case.order().revision)),
    }
    case.happened_at(occurred_at);
    case.hear(event_id);
    case.rides(city, to, ReportedTime { at: occurred_at, by_phone })?;
    case.change_delivery(|delivery| delivery.last_step_at = Some(occurred_at));
    case.carry(city, to, courier_id)?;
    Ok(case.yes())
}

/// Loads the order of a delivery that this courier has, and checks the fencing number. Stops with
/// `Repeated` if the phone's report was received before, whatever has happened since.
pub(crate) fn order_of_courier(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    courier_id: CourierId,
    order_id: OrderId,
    fence: Option<u32>,
    event_id: Option<Digest>,
) -> Result<OrderCase, Stop> {
    require_courier(city, actor, courier_id)?;
    let case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    if event_id.is_some_and(|event_id| delivery.heard.contains(&event_id)) {
        return Err(Stop::Repeated(delivery.revision));
    }
    let holds = delivery.status.holder() == Some(courier_id);
    if !holds || fence.is_some_and(|fence| fence != delivery.fence) {
        return Err(Rejection::NotYours.into());
    }
    Ok(case)
}

/// Returns the time of a courier's step. The time reported by a phone that was offline is used if
/// it is plausible, but the result is never before the previous step.
pub(crate) fn moment(
    delivery: &Delivery,
    now: Timestamp,
    occurred_at: Option<Timestamp>,
) -> Result<Timestamp, Rejection> {
    let Some(occurred_at) = occurred_at else {
        return Ok(delivery.last_step_at.map_or(now, |last| last.max(now)));
    };
    if !(-CLOCK_BEHIND_MS..=CLOCK_AHEAD_MS).contains(&occurred_at.ms_since(now)) {
        let rule = "from 12 hours ago to 5 minutes ahead";
        return Err(field::invalid("/occurred_at", rule));
    }
    if delivery.last_step_at.is_some_and(|last| occurred_at < last) {
        return Err(field::invalid("/occurred_at", "not before the previous step"));
    }
    Ok(occurred_at)
}

/// Whether the courier may report this step in the delivery's current state.
fn follows(state: DeliveryState, to: Progress) -> bool {
    match to {
        Progress::AtStore => state == DeliveryState::Assigned,
        Progress::PickedUp => matches!(state, DeliveryState::Assigned | DeliveryState::AtStore),
        Progress::AtDoor => state == DeliveryState::PickedUp,
        Progress::Delivered => matches!(state, DeliveryState::PickedUp | DeliveryState::AtDoor),
        Progress::Returning => state == DeliveryState::Failed,
        Progress::Returned => state == DeliveryState::Returning,
    }
}

impl Progress {
    /// State of the delivery after this step.
    pub fn state(self) -> DeliveryState {
        match self {
            Self::AtStore => DeliveryState::AtStore,
            Self::PickedUp => DeliveryState::PickedUp,
            Self::AtDoor => DeliveryState::AtDoor,
            Self::Delivered => DeliveryState::Delivered,
            Self::Returning => DeliveryState::Returning,
            Self::Returned => DeliveryState::Returned,
        }
    }

    /// Whether a delivery in this state has completed this step. Needed after a wrong PIN or
    /// hand-over code, because that command is accepted but does not advance the delivery.
    pub fn is_done_in(self, state: DeliveryState) -> bool {
        use DeliveryState as D;
        match self {
            Self::AtStore | Self::AtDoor | Self::Returning => true,
            Self::PickedUp => match state {
                D::Waiting | D::Unassigned | D::Offering | D::Assigned | D::AtStore => false,
                D::PickedUp
                | D::AtDoor
                | D::Delivered
                | D::Failed
                | D::Returning
                | D::Returned
                | D::Disposed
                | D::Lost => true,
                D::Cancelled => false,
            },
            Self::Delivered => state == D::Delivered,
            Self::Returned => state == D::Returned,
        }
    }
}

impl OrderCase {
    /// Checks the proof that the step requires.
    fn shows(
        &mut self,
        city: &impl View,
        actor: &Actor,
        to: Progress,
        proof: &Proof,
    ) -> Result<PinCheck, Stop> {
        Ok(match to {
            Progress::AtStore | Progress::AtDoor | Progress::Returning => PinCheck::Right,
            Progress::PickedUp => self.may_leave(proof.code)?,
            Progress::Delivered => self.prove(city, actor, proof)?,
            // The kitchen tells the code once it has its food back.
            Progress::Returned => {
                let missing = || Rejection::ProofMissing { needed: vec![ProofNeeded::Code] };
                self.say(PinKind::HandOver, proof.code.ok_or_else(missing)?)?
            }
        })
    }

    /// Allows pick-up if the food is ready, or if the courier enters the hand-over code from the
    /// kitchen. Goods with a window never leave before their time.
    fn may_leave(&mut self, code: Option<Digest>) -> Result<PinCheck, Rejection> {
        let is_meeting = self.delivery().is_some_and(|delivery| delivery.meeting.is_some());
        let state = self.delivery().map_or(DeliveryState::Waiting, |it| it.status.state());
        if self.order().earliest_pickup().is_some_and(|at| self.at() < at) {
            return Err(Rejection::OutOfOrder { state });
        }
        // A shop that only hires couriers may have no tablet.
        if is_meeting
            || self.order().is_courier_request()
            || self.order().status.state() == OrderState::Ready
        {
            return Ok(PinCheck::Right);
        }
        let Some(code) = code else { return Err(Rejection::OutOfOrder { state }) };
        if self.order().awaits_answer() {
            return Err(Rejection::ProposalOpen);
        }
        self.say(PinKind::HandOver, code)
    }

    /// Stores the courier's report of an arrival that was detected from positions before. The
    /// earlier of both times counts, but none before the courier's previous step.
    fn confirm_arrival(
        &mut self,
        city: &impl View,
        to: Progress,
        told: ReportedTime,
        detected_at: Timestamp,
    ) -> Result<(), Unreadable> {
        self.rides(city, to, told)?;
        self.change_delivery(|delivery| {
            delivery.last_step_at = delivery.last_step_at.max(Some(told.at.min(detected_at)));
            delivery.detected_at = None;
        });
        Ok(())
    }

    /// Stores the id of a phone's report. Drops the oldest id if there are too many.
    pub(crate) fn hear(&mut self, event_id: Option<Digest>) {
        let Some(event_id) = event_id else { return };
        self.change_delivery(|delivery| {
            if delivery.heard.len() >= HEARD_EVENTS {
                delivery.heard.remove(0);
            }
            delivery.heard.push(event_id);
        });
    }

    /// Accepts a step that the courier reported before. Stores the id of the report, so that a
    /// repeat is accepted after the next step as well.
    pub(crate) fn accept_repeated_step(mut self, event_id: Option<Digest>) -> Outcome {
        if event_id.is_none() {
            let revision = self.delivery().map_or(self.order().revision, |it| it.revision);
            return Outcome::unchanged(revision);
        }
        self.hear(event_id);
        self.yes()
    }

    /// Marks the food as ready if a courier with the kitchen's code picks it up earlier.
    pub(crate) fn leave_early(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.order().status.state() == OrderState::Ready {
            return Ok(());
        }
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        self.begin(city)?;
        self.move_order(OrderStatus::Ready);
        self.promise(self.at());
        let courier_id = self.holder();
        self.event(Event::OrderReady { order_id, restaurant_id, courier_id });
        Ok(())
    }

    /// Moves the delivery and its order to the state after a step, and adds the events.
    pub(crate) fn carry(
        &mut self,
        city: &impl View,
        to: Progress,
        courier_id: CourierId,
    ) -> Result<(), Unreadable> {
        let Some(delivery_id) = self.order().delivery_id else {
            return Ok(());
        };
        let order_id = self.order().id;
        let restaurant_id = self.order().restaurant_id;
        match to {
            Progress::AtStore => {
                let now = self.at();
                self.change_delivery(|delivery| delivery.at_store_at = Some(now));
                self.move_delivery(DeliveryStatus::AtStore { courier_id });
                self.event(Event::CourierAtStore { delivery_id, order_id, courier_id });
            }
            Progress::PickedUp if self.delivery().is_some_and(|it| it.meeting.is_some()) => {
                self.end_meeting(true);
                self.move_delivery(DeliveryStatus::PickedUp { courier_id });
                self.event(Event::DeliveryPickedUp { delivery_id, order_id, courier_id });
            }
            Progress::PickedUp => {
                self.leave_early(city)?;
                self.move_delivery(DeliveryStatus::PickedUp { courier_id });
                self.event(Event::DeliveryPickedUp { delivery_id, order_id, courier_id });
                self.cook(city)?;
                self.move_order(OrderStatus::HandedOff);
                self.event(Event::OrderHandedOff { order_id, restaurant_id });
            }
            Progress::AtDoor => {
                let now = self.at();
                self.change_delivery(|delivery| delivery.at_door_at = Some(now));
                self.move_delivery(DeliveryStatus::AtDoor { courier_id });
                self.event(Event::CourierAtDoor { delivery_id, order_id, courier_id });
            }
            Progress::Delivered => {
                self.move_delivery(DeliveryStatus::Delivered { courier_id });
                self.event(Event::DeliveryDelivered { delivery_id, order_id, courier_id });
                self.free_courier();
                self.end(city, OrderEnding::Completed, Situation::Completed)?;
            }
            Progress::Returning => {
                self.move_delivery(DeliveryStatus::Returning { courier_id });
                self.event(Event::DeliveryReturning { delivery_id, order_id, courier_id });
            }
            Progress::Returned => self.end_returned_delivery(city, courier_id)?,
        }
        Ok(())
    }

    /// Ends the delivery after the food was returned to the kitchen.
    pub(super) fn end_returned_delivery(
        &mut self,
        city: &impl View,
        courier_id: CourierId,
    ) -> Result<(), Unreadable> {
        let Some(delivery_id) = self.order().delivery_id else { return Ok(()) };
        let order_id = self.order().id;
        self.move_delivery(DeliveryStatus::Returned { courier_id });
        self.event(Event::DeliveryReturned { delivery_id, order_id, courier_id });
        self.free_courier();
        self.end_undelivered(city)
    }

    /// Ends an order whose food was picked up and not delivered.
    pub(crate) fn end_undelivered(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let (ending, situation) = match self.late_at_door(city)? {
            Some(fault) => (
                OrderEnding::Cancelled(CancelReason::TooSlow, fault),
                Situation::LateOnTheWay(fault),
            ),
            None => self.undelivered_ending(),
        };
        self.end(city, ending, situation)
    }

    /// Returns the way in which an undelivered order ends, and the billing case that decides who
    /// bears the cost.
    fn undelivered_ending(&self) -> (OrderEnding, Situation) {
        let reason = self.delivery().and_then(|delivery| delivery.fail_reason);
        let (fault, situation) = match reason {
            Some(FailReason::CustomerAbsent | FailReason::WrongAddress | FailReason::Refused) => {
                return (OrderEnding::NoShow, Situation::Undelivered);
            }
            Some(
                FailReason::Damaged | FailReason::Lost | FailReason::Accident | FailReason::Vehicle,
            ) => (Fault::Courier, Situation::Courier),
            Some(FailReason::Unsafe) | None => {
                let fault = Fault::Platform;
                (fault, Situation::Platform { fault, started: true, assigned: true })
            }
        };
        (OrderEnding::Cancelled(CancelReason::Undeliverable, fault), situation)
    }
}
