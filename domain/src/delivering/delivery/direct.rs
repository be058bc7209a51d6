//! Lets operators decide about deliveries that a courier could not complete.

use super::{DeliveryState, DeliveryStatus, FailReason, ProofNeeded};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, DeliveryId};
use crate::level::Level;
use crate::order::case::OrderCase;
use crate::order::ending::OrderEnding;
use crate::order::{PinKind, Situation};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Moves a stuck delivery on. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectDelivery {
    pub delivery_id: DeliveryId,
    pub to: Direction,
    pub reason: String,
}

/// Next state of a stuck delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Direction {
    /// Bring the food back to the kitchen.
    Returning,
    /// The kitchen has the food back, whether or not the courier entered the kitchen's hand-over
    /// code.
    Returned,
    /// The food was thrown away.
    Disposed,
    /// The courier tries again to hand the food to the customer.
    Resumed,
    /// Courier and food are missing.
    Lost,
    /// The food was delivered without the PIN. Requires five wrong PINs, a photo, and the
    /// operator's confirmation.
    Delivered,
    /// Reports an absent customer for a courier who has no position near the door.
    Absent,
}

impl DirectDelivery {
    pub(crate) fn since(&self) -> Level {
        if self.to == Direction::Absent { Level::FOUR } else { Level::ONE }
    }
}

pub(crate) fn direct_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DirectDelivery,
) -> Result<Outcome, Stop> {
    let DirectDelivery { delivery_id, to, reason } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    field::newer_reason(stamp.level, &reason, 0)?;
    let delivery = city.delivery(delivery_id)?.ok_or(Rejection::DeliveryUnknown)?;
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    let state = delivery.status.state();
    if state == to.state() {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let courier_id = delivery
        .status
        .holder()
        .filter(|_| may_direct(state, to))
        .ok_or(Rejection::OutOfOrder { state })?;
    require_other_judge(city, stamp, actor, &case.parties())?;
    if to == Direction::Delivered {
        case.check_confirmable()?;
    }
    case.direct(city, to, courier_id)?;
    Ok(case.yes())
}

/// Whether operators may decide this for a delivery in this state.
fn may_direct(state: DeliveryState, to: Direction) -> bool {
    use DeliveryState as D;
    match to {
        Direction::Returning => state == D::Failed,
        Direction::Returned | Direction::Disposed | Direction::Resumed => {
            matches!(state, D::Failed | D::Returning)
        }
        Direction::Lost => matches!(state, D::PickedUp | D::AtDoor | D::Failed | D::Returning),
        Direction::Absent => state == D::AtDoor,
        Direction::Delivered => matches!(state, D::PickedUp | D::AtDoor),
    }
}

impl Direction {
    /// State of the delivery after this decision.
    pub fn state(self) -> DeliveryState {
        match self {
            Self::Returning => DeliveryState::Returning,
            Self::Returned => DeliveryState::Returned,
            Self::Disposed => DeliveryState::Disposed,
            Self::Resumed => DeliveryState::PickedUp,
            Self::Lost => DeliveryState::Lost,
            Self::Absent => DeliveryState::Failed,
            Self::Delivered => DeliveryState::Delivered,
        }
    }
}

impl OrderCase {
    /// Checks that an operator may confirm a delivery without its PIN: all five attempts at the PIN
    /// have failed, and a photo exists.
    fn check_confirmable(&self) -> Result<(), Rejection> {
        let pins = &self.order().pins;
        if pins.door.is_none() || pins.tries_left(PinKind::Door) > 0 {
            let state = self.delivery().map_or(DeliveryState::Waiting, |it| it.status.state());
            return Err(Rejection::OutOfOrder { state });
        }
        match self.delivery().and_then(|delivery| delivery.proven.photo) {
            Some(_) => Ok(()),
            None => Err(Rejection::ProofMissing { needed: vec![ProofNeeded::Photo] }),
        }
    }

    /// Ends the delivery and frees its courier, who throws the food away.
    pub(crate) fn dispose(&mut self) {
        let order_id = self.order().id;
        let Some((delivery_id, courier_id)) = self.order().delivery_id.zip(self.holder()) else {
            return;
        };
        self.move_delivery(DeliveryStatus::Disposed { courier_id });
        self.event(Event::DeliveryDisposed { delivery_id, order_id, courier_id });
        self.free_courier();
    }

    /// Sends the courier to the door again.
    pub(crate) fn resume(&mut self) {
        let order_id = self.order().id;
        let Some((delivery_id, courier_id)) = self.order().delivery_id.zip(self.holder()) else {
            return;
        };
        // The next attempt at the door starts a new wait and new attempts to reach the
        // customer.
        self.change_delivery(|delivery| {
            delivery.fail_reason = None;
            delivery.left_at = None;
            delivery.at_door_at = None;
            delivery.contacts.clear();
        });
        self.move_delivery(DeliveryStatus::PickedUp { courier_id });
        self.event(Event::DeliveryResumed { delivery_id, order_id, courier_id });
    }

    fn direct(
        &mut self,
        city: &impl View,
        to: Direction,
        courier_id: CourierId,
    ) -> Result<(), Unreadable> {
        let Some(delivery_id) = self.order().delivery_id else { return Ok(()) };
        let order_id = self.order().id;
        match to {
            Direction::Returning => {
                self.move_delivery(DeliveryStatus::Returning { courier_id });
                self.event(Event::DeliveryReturning { delivery_id, order_id, courier_id });
                Ok(())
            }
            Direction::Returned => self.end_returned_delivery(city, courier_id),
            Direction::Disposed => {
                self.dispose();
                self.end_undelivered(city)
            }
            Direction::Resumed => {
                self.resume();
                Ok(())
            }
            Direction::Absent => {
                let reason = FailReason::CustomerAbsent;
                self.change_delivery(|delivery| delivery.fail_reason = Some(reason));
                self.move_delivery(DeliveryStatus::Failed { courier_id, reason });
                self.event(Event::DeliveryFailed { delivery_id, order_id, courier_id, reason });
                Ok(())
            }
            Direction::Lost => {
                self.change_delivery(|delivery| delivery.fail_reason = Some(FailReason::Lost));
                self.move_delivery(DeliveryStatus::Lost { courier_id });
                self.event(Event::DeliveryLost { delivery_id, order_id, courier_id });
                self.free_courier();
                self.end_undelivered(city)
            }
            Direction::Delivered => {
                self.move_delivery(DeliveryStatus::Delivered { courier_id });
                self.event(Event::DeliveryDelivered { delivery_id, order_id, courier_id });
                self.free_courier();
                self.end(city, OrderEnding::Completed, Situation::Completed)
            }
        }
    }
}
