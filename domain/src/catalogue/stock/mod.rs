//! Stock of dishes and options. An item without a record is always available.

pub(crate) mod hold;
pub(crate) mod returns;
pub(crate) mod set;

pub use set::{SetStock, StockChange, StockExpiry};

use crate::ids::{DishId, OptionId, RestaurantId};
use crate::sealed::Digest;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// An item whose stock is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum StockTarget {
    Dish(DishId),
    Option(OptionId),
}

/// Stock of one dish or option.
///
/// `added = free + reserved + sold` always holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stock {
    pub restaurant_id: RestaurantId,
    pub target: StockTarget,
    /// Rule for the availability of the item: always, never, or by quantity.
    pub supply: Supply,
    /// Number of portions that staff have ever added, less those that they have removed.
    pub added: i64,
    /// Portions available to customers.
    pub free: u32,
    /// Portions reserved by orders that the kitchen has not started.
    pub reserved: u32,
    /// Portions used by orders that the kitchen has started.
    pub sold: u64,
    /// When the item returns to `InStock`. The deadline `StockReturns` is set for this time.
    pub returns_at: Option<Timestamp>,
    /// Id of the request with which staff last set the stock. `None` if it had no id.
    #[serde(default)]
    pub set_by: Option<Digest>,
    /// Log index of the last change.
    pub revision: u64,
}

/// Rule for an item's availability: unlimited, out of stock, by quantity or hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Supply {
    /// Available without a limit.
    InStock,
    /// Not available.
    OutOfStock,
    /// Available while the stock has free portions.
    Quantity,
    /// Not shown to customers.
    Hidden,
}

/// Portions reserved by an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StockHold {
    pub target: StockTarget,
    pub quantity: u32,
}

impl Stock {
    pub fn key(&self) -> (RestaurantId, StockTarget) {
        (self.restaurant_id, self.target)
    }

    /// Availability at a moment. A temporary state ends on time, even if its deadline fires later.
    pub fn supply_at(&self, at: Timestamp) -> Supply {
        if self.returns_at.is_some_and(|returns_at| at >= returns_at) {
            Supply::InStock
        } else {
            self.supply
        }
    }

    /// Portions available at a moment.
    pub fn left_at(&self, at: Timestamp) -> u32 {
        match self.supply_at(at) {
            Supply::InStock => u32::MAX,
            Supply::OutOfStock | Supply::Hidden => 0,
            Supply::Quantity => self.free,
        }
    }

    /// Whether this many portions are available.
    pub fn has(&self, quantity: u32) -> bool {
        match self.supply {
            Supply::InStock => true,
            Supply::OutOfStock | Supply::Hidden => false,
            Supply::Quantity => self.free >= quantity,
        }
    }
}

impl Stock {
    /// Reserves portions. The caller must check [`Stock::has`] first.
    pub(crate) fn reserve(&mut self, quantity: u32) {
        self.free = self.free.saturating_sub(quantity);
        self.reserved = self.reserved.saturating_add(quantity);
    }

    /// Marks reserved portions as used.
    pub(crate) fn sell(&mut self, quantity: u32) {
        self.reserved = self.reserved.saturating_sub(quantity);
        self.sold = self.sold.saturating_add(quantity.into());
    }

    /// Returns reserved portions.
    pub(crate) fn give_back(&mut self, quantity: u32) {
        self.reserved = self.reserved.saturating_sub(quantity);
        self.free = self.free.saturating_add(quantity);
    }
}
