//! Accepts orders in the restaurant's name.

use super::kitchen::order_of_kitchen;
use super::{Order, OrderStatus};
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::{READY_LATEST_MS, READY_SOONEST_MS};
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Accepts an order. Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    /// When the food will be ready. `None` for the usual preparation time. Dispatch sends a courier
    /// for this moment.
    pub ready_at: Option<Timestamp>,
}

pub(crate) fn accept_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AcceptOrder,
) -> Result<Outcome, Stop> {
    let AcceptOrder { order_id, restaurant_id, ready_at } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let status = case.order().status;
    Ok(match status {
        OrderStatus::Placed { accept_by } if stamp.at > accept_by => {
            return Err(Rejection::TooLate.into());
        }
        // The order is about to be rejected because of the ban.
        OrderStatus::Placed { .. } if restaurant.is_banned_at(stamp.at) => {
            return Err(Rejection::Banned.into());
        }
        OrderStatus::Placed { accept_by } => {
            let planned = case.planned_ready(&restaurant);
            if let Some(wanted) = ready_at {
                check_promise(case.order(), stamp.at, wanted)?;
            }
            let ready_at = ready_at.unwrap_or(planned);
            case.drop_deadline(accept_by, Due::AcceptBy(order_id));
            case.accept(ready_at);
            if let Some(answering) = answered(stamp, restaurant) {
                case.write(Write::Restaurant(Arc::new(answering)));
            }
            case.yes()
        }
        // A repeat, because the first answer was lost.
        OrderStatus::Accepted if ready_at.is_none() || ready_at == case.order().ready_at => {
            Outcome::unchanged(case.order().revision)
        }
        // Names every status, so that a new one does not compile until it is decided here.
        OrderStatus::Pending { .. }
        | OrderStatus::Accepted
        | OrderStatus::Preparing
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

/// Checks that the time at which the kitchen promises the food is neither too soon nor too late.
/// For a scheduled order, the upper limit counts from its planned start.
fn check_promise(order: &Order, now: Timestamp, ready_at: Timestamp) -> Result<(), Rejection> {
    let soonest = now.plus_ms(READY_SOONEST_MS);
    let latest = order.kitchen_at.max(now).plus_ms(READY_LATEST_MS);
    if (soonest..=latest).contains(&ready_at) {
        return Ok(());
    }
    Err(field::invalid("/ready_at", "a moment from 1 to 180 minutes ahead"))
}

/// Returns the restaurant with its count of unanswered orders reset. `None` if the count is zero
/// already.
pub(crate) fn answered(stamp: &Stamp, restaurant: Arc<Restaurant>) -> Option<Restaurant> {
    if restaurant.unanswered == 0 {
        return None;
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.unanswered = 0;
    restaurant.revision = stamp.index;
    Some(restaurant)
}
