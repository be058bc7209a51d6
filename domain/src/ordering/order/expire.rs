//! Ends orders that a kitchen did not answer. Only a deadline does this, so there is no command.

use super::case::OrderCase;
use super::ending::OrderEnding;
use super::{Fault, OrderStatus, Situation};
use crate::deadline::Deadline;
use crate::entry::Stamp;
use crate::ids::OrderId;
use crate::limits::{UNANSWERED, UNANSWERED_PAUSE_MS};
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::availability::make_available;
use crate::restaurant::{Availability, AvailabilityMode};
use crate::view::View;
use std::sync::Arc;

/// Ends an unanswered order. After three in a row the restaurant is paused, so that no more
/// customers wait in vain.
pub(crate) fn expire_order(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    if (case.order().status != OrderStatus::Placed { accept_by: deadline.due_at }) {
        return Err(Rejection::NotDue.into());
    }
    case.end(city, OrderEnding::Expired, Situation::BeforeAccept(Fault::Restaurant))?;
    if let Some(restaurant) = city.restaurant(case.order().restaurant_id)? {
        let mut restaurant = Arc::unwrap_or_clone(restaurant);
        restaurant.unanswered += 1;
        if restaurant.unanswered >= UNANSWERED {
            let until = stamp.at.plus_ms(UNANSWERED_PAUSE_MS);
            // A longer pause set by the restaurant stays.
            let asked = match restaurant.availability.mode_at(stamp.at) {
                AvailabilityMode::Paused => restaurant.availability.until,
                AvailabilityMode::Open | AvailabilityMode::Busy { .. } => None,
            };
            let until = asked.map_or(until, |asked| asked.max(until));
            restaurant.unanswered = 0;
            let Availability { delivery, pickup, .. } = restaurant.availability;
            let paused = Availability {
                mode: AvailabilityMode::Paused,
                until: Some(until),
                delivery,
                pickup,
            };
            case.with_changes(|changes| make_available(changes, restaurant, paused));
            return Ok(case.yes());
        }
        restaurant.revision = stamp.index;
        case.write(Write::Restaurant(Arc::new(restaurant)));
    }
    Ok(case.yes())
}
