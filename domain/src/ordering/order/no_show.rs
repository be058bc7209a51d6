//! Ends pickup orders that nobody collected.

use super::case::OrderCase;
use super::ending::OrderEnding;
use super::kitchen::order_of_kitchen;
use super::{Fulfilment, OrderStatus, Situation};
use crate::deadline::Deadline;
use crate::entry::{Actor, Stamp};
use crate::ids::{OrderId, RestaurantId};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Ends an uncollected pickup order after the waiting time. Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoShowOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
}

pub(crate) fn no_show_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: NoShowOrder,
) -> Result<Outcome, Stop> {
    let NoShowOrder { order_id, restaurant_id } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let status = case.order().status;
    let moved_on = Rejection::OrderMovedOn { state: status.state() };
    // Couriers report absent customers of delivery orders.
    if case.order().fulfilment != Fulfilment::Pickup {
        return Err(moved_on.into());
    }
    match status {
        OrderStatus::Ready => {}
        OrderStatus::NoShow => return Ok(Outcome::unchanged(case.order().revision)),
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
        | OrderStatus::Accepted
        | OrderStatus::Preparing
        | OrderStatus::HandedOff
        | OrderStatus::Completed
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. } => return Err(moved_on.into()),
    }
    if let Some(from) = case.order().no_show_at.filter(|from| stamp.at < *from) {
        return Err(Rejection::TooEarly { from }.into());
    }
    case.end(city, OrderEnding::NoShow, Situation::PickupNoShow)?;
    case.ended_by(city, actor)?;
    Ok(case.yes())
}

/// Ends an uncollected order if the restaurant has not done so.
pub(crate) fn end_uncollected_order(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    if case.order().no_show_at != Some(deadline.due_at) {
        return Err(Rejection::NotDue.into());
    }
    case.end(city, OrderEnding::NoShow, Situation::PickupNoShow)?;
    Ok(case.yes())
}
