//! Finds free time slots, for the list shown to customers and for orders that came too late.

use super::{SlotHold, slot_of};
use crate::Rule;
use crate::city::{City, CityTerms};
use crate::level::Level;
use crate::limits::{SCHEDULED_MS, SLOT_MS};
use crate::money::Money;
use crate::order::Fulfilment;
use crate::position::Position;
use crate::restaurant::{Restaurant, UnavailableReason};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

/// Conditions for free time slots.
#[derive(Clone, Copy, Debug)]
pub struct SlotQuery {
    pub fulfilment: Fulfilment,
    /// Position of the door. `None` for pickup, and if it is unknown.
    pub door: Option<Position>,
    /// Travel time in milliseconds. 0 for pickup.
    pub way_ms: i64,
    /// Number of dishes in the order.
    pub dishes: u32,
    /// Price of the dishes, before coupons and fees.
    pub money: Money,
    pub now: Timestamp,
    /// Earliest start of a time slot.
    pub from: Timestamp,
    /// Time at which the searched period ends.
    pub to: Timestamp,
    /// Number of slots to find.
    pub at_most: usize,
    /// Maximum number of time slots to check.
    pub looks: usize,
}

/// Finds free time slots that the kitchen can be ready for, and returns their start times.
pub fn free_slots(
    city: &impl View,
    founded: &City,
    terms: &CityTerms,
    restaurant: &Restaurant,
    sought: &SlotQuery,
) -> Result<Vec<Timestamp>, Unreadable> {
    let SlotQuery { fulfilment, now, .. } = *sought;
    let rules = (founded, terms, Level::of(city)?);
    let capacity = restaurant.capacity_at(now).unwrap_or_default();
    let mut start = at_or_after(sought.from.max(now.plus_ms(*SCHEDULED_MS.start())));
    let end = sought.to.min(now.plus_ms(*SCHEDULED_MS.end() + 1));
    let disruptions = terms.disruptions_for(fulfilment, sought.door, now);
    let mut free = Vec::new();
    let mut looks = 0;
    while start < end && free.len() < sought.at_most && looks < sought.looks {
        let holidays = terms.holidays.at(start);
        let opens = match restaurant.taking_orders(start, fulfilment, &founded.time_zone, holidays)
        {
            Ok(()) => disruptions.paused_until(restaurant.id, start).unwrap_or(start),
            Err(
                UnavailableReason::Closed { next_open: Some(opens) }
                | UnavailableReason::Paused { until: opens },
            ) => opens,
            Err(
                UnavailableReason::Closed { next_open: None }
                | UnavailableReason::NotApproved
                | UnavailableReason::FulfilmentOff,
            ) => break,
        };
        if opens > start {
            start = at_or_after(opens);
            continue;
        }
        looks += 1;
        let held = SlotHold { start, dishes: sought.dishes, money: sought.money };
        if in_time(rules, restaurant, sought, start)
            && capacity.has_room(city.slot(restaurant.id, start)?.as_deref(), &held)
        {
            free.push(start);
        }
        start = start.plus_ms(SLOT_MS);
    }
    Ok(free)
}

/// Returns whether an order can be cooked and delivered by `start`. The kitchen must take orders
/// without a break from the start of the cooking on.
pub(super) fn in_time(
    (founded, terms, level): (&City, &CityTerms, Level),
    restaurant: &Restaurant,
    &SlotQuery { fulfilment, door, now, way_ms, .. }: &SlotQuery,
    start: Timestamp,
) -> bool {
    let lead_ms = restaurant.slot_preparation_ms(start, way_ms, level).saturating_add(way_ms);
    let extra_ms = terms.disruptions_for(fulfilment, door, now).extra_ms(restaurant.id, start);
    let cooks_at = start.plus_ms(-lead_ms - extra_ms);
    let stays_open = || {
        let (zone, holidays) = (&founded.time_zone, terms.holidays.at(cooks_at));
        let closes = restaurant.calendar(fulfilment, zone, holidays).state_at(cooks_at).until;
        restaurant.taking_orders(cooks_at, fulfilment, zone, holidays).is_ok()
            && closes.is_none_or(|closes| closes > start)
    };
    cooks_at >= now && (!level.has(Rule::SlotsAfterCooking) || stays_open())
}

/// Start of the first slot at or after this moment.
fn at_or_after(at: Timestamp) -> Timestamp {
    slot_of(at.plus_ms(SLOT_MS - 1))
}
