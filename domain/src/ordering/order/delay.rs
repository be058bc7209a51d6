//! Delays orders in the kitchen's name.

use super::kitchen::order_of_kitchen;
use super::{Order, OrderStatus, StepKind};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::{DELAY_MS, DELAYS};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Changes the time at which the food will be ready. Allowed for staff of the restaurant, at most
/// three times for each order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DelayOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    /// New time at which the food will be ready.
    pub ready_at: Timestamp,
}

pub(crate) fn delay_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DelayOrder,
) -> Result<Outcome, Stop> {
    let DelayOrder { order_id, restaurant_id, ready_at } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let status = case.order().status;
    Ok(match status {
        OrderStatus::Accepted | OrderStatus::Preparing => {
            if case.order().ready_at == Some(ready_at) {
                return Ok(Outcome::unchanged(case.order().revision));
            }
            check(case.order(), stamp.at, ready_at)?;
            case.order_mut().delays += 1;
            case.step(StepKind::Delayed);
            case.promise(ready_at);
            let courier_id = case.holder();
            case.event(Event::OrderDelayed { order_id, restaurant_id, ready_at, courier_id });
            case.yes()
        }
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

fn check(order: &Order, now: Timestamp, ready_at: Timestamp) -> Result<(), Rejection> {
    if order.delays >= DELAYS {
        return Err(field::invalid("/ready_at", format!("at most {DELAYS} delays")));
    }
    // If the promised time has passed, the delay counts from now.
    let promised = order.ready_at.unwrap_or(now).max(now);
    if !(1..=DELAY_MS).contains(&ready_at.ms_since(promised)) {
        return Err(field::invalid("/ready_at", "up to 30 minutes later than promised"));
    }
    Ok(())
}
