//! Marks orders as ready.

use super::OrderStatus;
use super::kitchen::order_of_kitchen;
use super::start::check_start_time;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{OrderId, RestaurantId};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Marks an order as ready. Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadyOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
}

pub(crate) fn ready_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReadyOrder,
) -> Result<Outcome, Stop> {
    let ReadyOrder { order_id, restaurant_id } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let status = case.order().status;
    Ok(match status {
        OrderStatus::Accepted | OrderStatus::Preparing => {
            if case.order().awaits_answer() {
                return Err(Rejection::ProposalOpen.into());
            }
            check_start_time(case.order(), stamp.at)?;
            case.begin(city)?;
            case.move_order(OrderStatus::Ready);
            case.promise(stamp.at);
            case.await_customer();
            let courier_id = case.holder();
            case.event(Event::OrderReady { order_id, restaurant_id, courier_id });
            case.yes()
        }
        OrderStatus::Ready => Outcome::unchanged(case.order().revision),
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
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
