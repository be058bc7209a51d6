//! Time slots of 15 minutes with a limited capacity for orders, dishes and money.

pub(crate) mod capacity;
pub(crate) mod hold;
pub(crate) mod search;

pub use capacity::SetCapacity;
pub use search::{SlotQuery, free_slots};

use crate::ids::RestaurantId;
use crate::limits::SLOT_MS;
use crate::money::Money;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Capacity of a restaurant in 15 minutes. A missing value is unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capacity {
    pub orders: Option<u32>,
    pub dishes: Option<u32>,
    /// Price of the dishes, before coupons and fees.
    pub money: Option<Money>,
}

/// Reserved capacity of one time slot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slot {
    pub restaurant_id: RestaurantId,
    /// Start of the slot, a multiple of 15 minutes.
    pub start: Timestamp,
    pub orders: u32,
    pub dishes: u32,
    pub money: Money,
    /// Log index of the last change.
    pub revision: u64,
}

/// Capacity that one order reserves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlotHold {
    pub start: Timestamp,
    pub dishes: u32,
    pub money: Money,
}

/// Start of the slot that contains this moment. Every time zone differs from UTC by a whole number
/// of slots.
pub fn slot_of(at: Timestamp) -> Timestamp {
    Timestamp(at.0.div_euclid(SLOT_MS) * SLOT_MS)
}

impl Capacity {
    /// Whether the slot has room for another order of this size.
    pub fn has_room(&self, taken: Option<&Slot>, wanted: &SlotHold) -> bool {
        let (orders, dishes, money) =
            taken.map_or((0, 0, Money::ZERO), |slot| (slot.orders, slot.dishes, slot.money));
        let fits = |bound: Option<u32>, taken: u32, more: u32| {
            bound.is_none_or(|bound| u64::from(taken) + u64::from(more) <= u64::from(bound))
        };
        // An order larger than the capacity gets an empty slot. Otherwise nobody could ever order
        // it.
        let alone = orders == 0 && self.orders != Some(0);
        alone
            || (fits(self.orders, orders, 1)
                && fits(self.dishes, dishes, wanted.dishes)
                && self.money.is_none_or(|bound| {
                    money.checked_add(wanted.money).is_some_and(|sum| sum <= bound)
                }))
    }
}

impl Slot {
    /// Adds the order to the slot.
    pub(crate) fn with(mut self, held: &SlotHold, revision: u64) -> Self {
        self.orders = self.orders.saturating_add(1);
        self.dishes = self.dishes.saturating_add(held.dishes);
        self.money = Money(self.money.0.saturating_add(held.money.0));
        self.revision = revision;
        self
    }

    /// Removes the order from the slot.
    pub(crate) fn without(mut self, held: &SlotHold, revision: u64) -> Self {
        self.orders = self.orders.saturating_sub(1);
        self.dishes = self.dishes.saturating_sub(held.dishes);
        self.money = Money(self.money.0.saturating_sub(held.money.0));
        self.revision = revision;
        self
    }
}
