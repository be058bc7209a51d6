//! Takes back "ready" and "at the door".

use super::RequestKey;
use crate::delivery::advance::order_of_courier;
use crate::delivery::{DeliveryState, ReportedTime};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, OrderId, RestaurantId};
use crate::limits::STEPS_BACK;
use crate::order::case::OrderCase;
use crate::order::kitchen::order_of_kitchen;
use crate::order::{OrderState, OrderStatus, StepKind};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::MINUTE_MS;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Shortest time in which food that was not ready after all is expected.
const READY_AGAIN_MS: i64 = 5 * MINUTE_MS;

/// Returns a ready order to the state before. Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndoReady {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    pub key: RequestKey,
}

/// Says that the courier is not at the door after all. Allowed only for that courier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaveDoor {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub fence: Option<u32>,
    /// Id of the phone's report, so that sending it twice changes nothing.
    pub event_id: Option<Digest>,
}

pub(super) fn undo_ready(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    UndoReady { order_id, restaurant_id, key }: UndoReady,
) -> Result<Outcome, Stop> {
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    case.begin_kitchen_correction(key)?;
    let order = case.order();
    let readied = order.count_steps(StepKind::Order(OrderState::Ready));
    if readied > 0 && matches!(order.status, OrderStatus::Accepted | OrderStatus::Preparing) {
        return Ok(Outcome::unchanged(order.revision));
    }
    if order.status != OrderStatus::Ready {
        return Err(case.moved_on());
    }
    if readied > STEPS_BACK {
        return Err(Rejection::SupportNeeded.into());
    }
    let had_started = order.count_steps(StepKind::Order(OrderState::Preparing)) > 0;
    let ready_at = stamp.at.plus_ms(READY_AGAIN_MS).max(order.first_ready_at.unwrap_or_default());
    case.drop_order_deadlines();
    case.order_mut().status =
        if had_started { OrderStatus::Preparing } else { OrderStatus::Accepted };
    case.step(StepKind::ReadyUndone);
    case.promise(ready_at);
    let courier_id = case.holder();
    case.event(Event::ReadyUndone { order_id, restaurant_id, ready_at, courier_id });
    Ok(case.yes())
}

pub(super) fn leave_door(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    LeaveDoor { courier_id, order_id, fence, event_id }: LeaveDoor,
) -> Result<Outcome, Stop> {
    let mut case = order_of_courier(city, stamp, actor, courier_id, order_id, fence, event_id)?;
    let state = case.delivery().ok_or(Rejection::OrderUnknown)?.status.state();
    if state == DeliveryState::PickedUp {
        return Ok(case.accept_repeated_step(event_id));
    }
    if state != DeliveryState::AtDoor {
        return Err(Rejection::OutOfOrder { state }.into());
    }
    // Each arrival sends the customer a message.
    if case.order().count_steps(StepKind::Delivery(state)) > STEPS_BACK {
        return Err(Rejection::SupportNeeded.into());
    }
    case.hear(event_id);
    case.ride_on();
    Ok(case.yes())
}

impl OrderCase {
    /// Forgets an arrival. The first ride goes on, so a late one can still be cancelled for free.
    pub(super) fn ride_on(&mut self) {
        let left_at = self.order().moment_of(DeliveryState::PickedUp);
        self.resume();
        self.change_delivery(|it| {
            it.left_at = left_at.map(|at| ReportedTime { at, by_phone: true })
        });
        self.order_mut().corrections.steps_before_return = self.order().timeline.len();
    }
}
