//! Sets the capacity of restaurants.

use super::Capacity;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::limits::SLOT_CAPACITY;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::hours::managed;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Sets the capacity of every time slot. `None` for unlimited. Existing orders stay. Allowed for
/// managers and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCapacity {
    pub restaurant_id: RestaurantId,
    pub capacity: Option<Capacity>,
}

pub(crate) fn set_capacity(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetCapacity,
) -> Result<Outcome, Stop> {
    let SetCapacity { restaurant_id, capacity } = command;
    let restaurant = managed(city, actor, restaurant_id)?;
    // A capacity without any limit counts as none, so that slots need not be counted.
    let capacity = capacity.filter(|capacity| *capacity != Capacity::default());
    if restaurant.capacity == capacity {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    if let Some(capacity) = &capacity {
        check(capacity)?;
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.capacity = capacity;
    restaurant.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    changes.event(Event::CapacityChanged { restaurant_id });
    Ok(changes.yes())
}

fn check(capacity: &Capacity) -> Result<(), Rejection> {
    let bounds = 0..=i64::from(SLOT_CAPACITY);
    field::number("/orders", capacity.orders.unwrap_or(0).into(), bounds.clone())?;
    field::number("/dishes", capacity.dishes.unwrap_or(0).into(), bounds)?;
    field::amount("/money", capacity.money.unwrap_or(Money::ZERO))
}
