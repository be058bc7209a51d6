//! Starts the preparation of orders.

use super::kitchen::order_of_kitchen;
use super::schedule::OrderTiming;
use super::{Order, OrderStatus};
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::START_EARLY_MS;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Starts the preparation. Allowed for staff of the restaurant. A scheduled order cannot be started
/// too early.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StartOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
}

pub(crate) fn start_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: StartOrder,
) -> Result<Outcome, Stop> {
    let StartOrder { order_id, restaurant_id } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let status = case.order().status;
    Ok(match status {
        OrderStatus::Accepted => {
            check_start_time(case.order(), stamp.at)?;
            case.begin(city)?;
            case.move_order(OrderStatus::Preparing);
            case.event(Event::OrderStarted { order_id, restaurant_id });
            case.yes()
        }
        OrderStatus::Preparing => Outcome::unchanged(case.order().revision),
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
        | OrderStatus::Ready
        | OrderStatus::HandedOff
        | OrderStatus::Completed
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. }
        | OrderStatus::NoShow => {
            return Err(Rejection::OrderMovedOn { state: status.state() }.into());
        }
    })
}

/// Rejects starting a scheduled order so early that the food would be cold.
pub(crate) fn check_start_time(order: &Order, now: Timestamp) -> Result<(), Rejection> {
    let from = order.kitchen_at.plus_ms(-START_EARLY_MS);
    match order.when {
        OrderTiming::Slot { .. } if now < from => Err(Rejection::TooEarly { from }),
        OrderTiming::Slot { .. } | OrderTiming::Asap => Ok(()),
    }
}

impl OrderCase {
    /// Marks the preparation as started, which uses up the reserved portions.
    pub(crate) fn begin(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.order().kitchen_awaited {
            let order_id = self.order().id;
            self.drop_deadline(self.order().kitchen_at, Due::KitchenAt(order_id));
            self.order_mut().kitchen_awaited = false;
            self.open_search();
        }
        self.silence();
        self.cook(city)
    }
}
