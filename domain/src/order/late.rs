//! Decides whether an order is so late that its customer need not pay, and who was late.

use super::case::OrderCase;
use super::{Fault, Order, OrderState, StepKind, travel_ms};
use crate::city::Policy;
use crate::delivery::{Delivery, DeliveryState, FailReason};
use crate::level::Level;
use crate::limits::APPROACH_MS;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

/// The party that bears the cost if the customer cancels now. `None` if the order is not late
/// enough, or can no longer be cancelled. `shown` is the arrival that the customer is shown; the
/// kitchen's own time and the usual ride count if they are later.
///
/// # Errors
/// If the state cannot be read.
pub fn late_party(
    city: &impl View,
    order: &Order,
    delivery: Option<&Delivery>,
    now: Timestamp,
    shown: Option<Timestamp>,
) -> Result<Option<Fault>, Unreadable> {
    let Some(stated) = stated_arrival(order, delivery, now) else { return Ok(None) };
    let delay_ms = stated.max(shown.unwrap_or(stated)).ms_since(order.promised.to);
    let Some(policy) = policy_if_late(city, order, now, delay_ms)? else { return Ok(None) };
    let lacks_courier = delivery.is_some_and(|it| it.status.holder().is_none())
        && now.ms_since(order.promised.to) > policy.no_courier_cancel_ms;
    let is_free = lacks_courier || delay_ms >= policy.late_cancel_ms;
    Ok(is_free.then(|| cause(order, delivery, stated)))
}

/// The city's policy. `None` if the order keeps its promise, or the city has no such rule yet.
fn policy_if_late(
    city: &impl View,
    order: &Order,
    now: Timestamp,
    delay_ms: i64,
) -> Result<Option<Policy>, Unreadable> {
    let is_late = delay_ms > 0 && order.promised.to > Timestamp::default();
    (is_late && Level::of(city)? >= Level::THREE).then(|| Policy::at(city, now)).transpose()
}

/// Arrival by the kitchen's time and the usual ride. `None` before the kitchen has accepted, and
/// once the courier has reached the door.
fn stated_arrival(order: &Order, delivery: Option<&Delivery>, now: Timestamp) -> Option<Timestamp> {
    let way_ms = delivery.map_or(0, |_| travel_ms(order.distance_m));
    match order.status.state() {
        // Food that waits for its customer does not get later.
        OrderState::Ready if delivery.is_none() => order.ready_at,
        OrderState::Accepted | OrderState::Preparing | OrderState::Ready => {
            Some(order.ready_at?.max(now).plus_ms(way_ms))
        }
        OrderState::HandedOff if delivery?.status.state() == DeliveryState::PickedUp => {
            // A second attempt at the door has no `left_at`, and is no delay of the courier.
            Some(delivery?.left_at?.at.plus_ms(way_ms).max(now))
        }
        OrderState::HandedOff
        | OrderState::Pending
        | OrderState::Placed
        | OrderState::Completed
        | OrderState::Rejected
        | OrderState::Expired
        | OrderState::Cancelled
        | OrderState::NoShow => None,
    }
}

/// The restaurant or else the courier, if they caused at least half of the delay until `arrival`.
/// Otherwise the platform, which has promised too much or found a courier too late.
fn cause(order: &Order, delivery: Option<&Delivery>, arrival: Timestamp) -> Fault {
    let Some(delivery) = delivery else { return Fault::Restaurant };
    let delay_ms = arrival.ms_since(order.promised.to);
    if delay_ms <= 0 {
        return Fault::Platform;
    }
    let way_ms = travel_ms(order.distance_m);
    let ready_at = order.ready_at.unwrap_or(arrival);
    let assigned_at = delivery.status.holder().and(order.moment_of(DeliveryState::Assigned));
    // Many kitchens report food only when a courier comes, so without one their named time counts.
    let is_cooking = matches!(order.status.state(), OrderState::Accepted | OrderState::Preparing);
    let kitchen_ms = ready_at.plus_ms(way_ms).ms_since(order.promised.to);
    let could_be_there = |at: Timestamp| at.plus_ms(APPROACH_MS + way_ms) <= arrival;
    let is_awaited =
        assigned_at.is_some_and(|at| delivery.at_store_at.is_some() || could_be_there(at));
    if (is_cooking && is_awaited) || kitchen_ms * 2 >= delay_ms {
        return Fault::Restaurant;
    }
    let could_leave = assigned_at.map(|at| at.plus_ms(APPROACH_MS).max(ready_at));
    let courier_ms = could_leave.map_or(0, |at| arrival.ms_since(at) - way_ms);
    if courier_ms * 2 >= delay_ms { Fault::Courier } else { Fault::Platform }
}

impl OrderCase {
    /// The late party, if the customer has refused food that they could have cancelled for free.
    pub(crate) fn late_at_door(&self, city: &impl View) -> Result<Option<Fault>, Unreadable> {
        let order = self.order();
        let delivery = self.delivery().filter(|it| it.fail_reason == Some(FailReason::Refused));
        let at_door = [DeliveryState::AtDoor, DeliveryState::Failed].map(StepKind::Delivery);
        let first = delivery.and(order.timeline.iter().find(|step| at_door.contains(&step.what)));
        let Some(came) = first.map(|step| step.occurred_at.unwrap_or(step.at)) else {
            return Ok(None);
        };
        let delay_ms = came.ms_since(order.promised.to);
        let policy = policy_if_late(city, order, self.at(), delay_ms)?;
        Ok(policy.filter(|it| delay_ms >= it.late_cancel_ms).map(|_| cause(order, delivery, came)))
    }
}
