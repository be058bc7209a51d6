//! Reserves capacity in time slots.

use super::search::{SlotQuery, free_slots, in_time};
use super::{Slot, SlotHold, slot_of};
use crate::city::{City, terms_of};
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::RestaurantId;
use crate::limits::{SLOT_MS, SLOTS_LOOKED_AT};
use crate::money::Money;
use crate::order::place::OrderRequest;
use crate::order::schedule::{OrderPlan, OrderTiming};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::pricing::Receipt;
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::time::{DAY_MS, Timestamp};
use crate::view::View;
use std::sync::Arc;

/// Capacity that an order reserves in a time slot, with the slot's record before the reservation.
#[derive(Debug)]
pub(crate) struct SlotReservation {
    pub(crate) held: SlotHold,
    before: Option<Slot>,
    restaurant_id: RestaurantId,
}

impl SlotReservation {
    /// Writes the slot with the reservation. A new slot is deleted a day after its end.
    pub(crate) fn write(self, changes: &mut Changes) {
        let Self { held, before, restaurant_id } = self;
        let start = held.start;
        let slot = before.unwrap_or_else(|| {
            let due = Due::SlotGone(restaurant_id, start);
            let due_at = start.plus_ms(DAY_MS);
            changes.write(Write::Deadline(Deadline { due_at, due }));
            Slot { restaurant_id, start, orders: 0, dishes: 0, money: Money::ZERO, revision: 0 }
        });
        let revision = changes.stamp().index;
        changes.write(Write::Slot(Arc::new(slot.with(&held, revision))));
    }
}

/// Number of free slots that are suggested if the chosen one is full.
const NAMED: usize = 3;

/// Reserves capacity in the chosen slot, or for an immediate order in the slot in which it will be
/// ready.
pub(crate) fn take(
    city: &impl View,
    founded: &City,
    restaurant: &Restaurant,
    wanted: &OrderRequest,
    plan: &OrderPlan,
    receipt: &Receipt,
    &Stamp { at: now, level, .. }: &Stamp,
) -> Result<Option<SlotReservation>, Stop> {
    let way_ms = wanted.way_ms(restaurant);
    let start = match wanted.when {
        OrderTiming::Asap if restaurant.capacity_at(now).is_none() => return Ok(None),
        OrderTiming::Asap => slot_of(plan.ready_at),
        OrderTiming::Slot { start } => start,
    };
    let dishes = receipt.lines.iter().fold(0_u32, |sum, line| sum.saturating_add(line.quantity));
    let held = SlotHold { start, dishes, money: receipt.dishes };
    let before = city.slot(restaurant.id, start)?;
    let capacity = restaurant.capacity_at(now).unwrap_or_default();
    let sought = SlotQuery {
        door: wanted.destination.as_ref().map(|it| it.position),
        fulfilment: wanted.fulfilment,
        way_ms,
        dishes,
        money: receipt.dishes,
        now,
        from: start.plus_ms(SLOT_MS),
        to: Timestamp(i64::MAX),
        at_most: NAMED,
        looks: SLOTS_LOOKED_AT,
    };
    let terms = terms_of(city, founded)?;
    let is_late = wanted.when != OrderTiming::Asap
        && !in_time((founded, &terms, level), restaurant, &sought, start);
    if is_late || !capacity.has_room(before.as_deref(), &held) {
        let next = free_slots(city, founded, &terms, restaurant, &sought)?;
        return Err(Rejection::SlotFull { next }.into());
    }
    let before = before.map(Arc::unwrap_or_clone);
    Ok(Some(SlotReservation { held, before, restaurant_id: restaurant.id }))
}

/// Deletes a past slot.
pub(crate) fn forget_slot(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    restaurant_id: RestaurantId,
    start: Timestamp,
) -> Result<Outcome, Stop> {
    let ours = deadline.due_at == start.plus_ms(DAY_MS);
    if !ours || city.slot(restaurant_id, start)?.is_none() {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropSlot(restaurant_id, start));
    changes.write(Write::DropDeadline(deadline));
    Ok(changes.yes())
}
