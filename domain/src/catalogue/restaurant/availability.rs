//! Pauses restaurants, and sets their busy mode.

use super::Availability;
use super::day_end::DayEnd;
use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::limits::{BUSY_MS, UNTIL_MS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Availability chosen by a restaurant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AvailabilityMode {
    /// The restaurant takes orders within its opening hours.
    Open,
    /// The restaurant takes orders, but needs more time for each.
    Busy {
        /// Added to the preparation time.
        extra_ms: i64,
    },
    /// The restaurant takes no orders.
    Paused,
}

/// Sets the availability. Allowed for all staff of the restaurant, and for operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetAvailability {
    pub restaurant_id: RestaurantId,
    pub mode: AvailabilityMode,
    /// End of `Busy` or `Paused`. `None` for the end of the kitchen's working day.
    pub until: Option<Timestamp>,
    pub delivery: bool,
    pub pickup: bool,
}

pub(crate) fn set_availability(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetAvailability,
) -> Result<Outcome, Stop> {
    let SetAvailability { restaurant_id, mode, until, delivery, pickup } = command;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Kitchen)?;
    let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
    let until = match mode {
        AvailabilityMode::Open => None,
        AvailabilityMode::Busy { .. } | AvailabilityMode::Paused => {
            // A pause without an end lasts for the day, in case nobody remembers to end it.
            let end = DayEnd::of(city, &founded, restaurant_id, (stamp.at, stamp.level))?;
            Some(until.unwrap_or(end.pause))
        }
    };
    let wanted = Availability { mode, until, delivery, pickup };
    if restaurant.availability == wanted {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    check(stamp.at, &wanted)?;
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    // Somebody is there, so the count of unanswered orders starts again.
    restaurant.unanswered = 0;
    let mut changes = Changes::new(stamp);
    make_available(&mut changes, restaurant, wanted);
    Ok(changes.yes())
}

fn check(now: Timestamp, wanted: &Availability) -> Result<(), Rejection> {
    if let Some(until) = wanted.until
        && !(1..=UNTIL_MS).contains(&until.ms_since(now))
    {
        return Err(field::invalid("/until", "a time within the next 31 days"));
    }
    if let AvailabilityMode::Busy { extra_ms } = wanted.mode {
        field::number("/extra_minutes", extra_ms, BUSY_MS)?;
    }
    Ok(())
}

/// Writes the restaurant with its new availability, and sets the deadline at which that ends.
pub(crate) fn make_available(
    changes: &mut Changes,
    mut restaurant: super::Restaurant,
    wanted: Availability,
) {
    let restaurant_id = restaurant.id;
    let due = Due::AvailabilityEnds(restaurant_id);
    if let Some(due_at) = restaurant.availability.until {
        changes.write(Write::DropDeadline(Deadline { due_at, due }));
    }
    if let Some(due_at) = wanted.until {
        changes.write(Write::Deadline(Deadline { due_at, due }));
    }
    restaurant.availability = wanted;
    restaurant.revision = changes.stamp().index;
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    let Availability { mode, until, .. } = wanted;
    changes.event(Event::AvailabilityChanged { restaurant_id, mode, until });
}

/// Ends a pause or busy mode.
pub(crate) fn end_availability(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    restaurant_id: RestaurantId,
) -> Result<Outcome, Stop> {
    let found = city.restaurant(restaurant_id)?;
    let found = found.filter(|found| found.availability.until == Some(deadline.due_at));
    let restaurant = found.ok_or(Rejection::NotDue)?;
    let restaurant = Arc::unwrap_or_clone(restaurant);
    let Availability { delivery, pickup, .. } = restaurant.availability;
    let mut changes = Changes::new(stamp);
    let open = Availability { mode: AvailabilityMode::Open, until: None, delivery, pickup };
    make_available(&mut changes, restaurant, open);
    Ok(changes.yes())
}
