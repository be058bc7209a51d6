//! Approves restaurants.

use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RestaurantId;
use crate::joining::ApplicationDecision;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Allows a restaurant to sell. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApproveRestaurant {
    pub restaurant_id: RestaurantId,
}

pub(crate) fn approve_restaurant(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ApproveRestaurant,
) -> Result<Outcome, Stop> {
    let ApproveRestaurant { restaurant_id } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    if restaurant.approved {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.approved = true;
    restaurant.decision = ApplicationDecision::approval(stamp);
    restaurant.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    changes.event(Event::RestaurantApproved { restaurant_id });
    Ok(changes.yes())
}
