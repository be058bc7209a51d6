//! Plans when an order is prepared and delivered.

use crate::field;
use crate::limits::{FORECAST_MS, SLOT_MS};
use crate::rejection::Rejection;
use crate::time::{MINUTE_MS, Timestamp};
use serde::{Deserialize, Serialize};

/// When a customer wants the food.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderTiming {
    #[default]
    Asap,
    /// Delivered or ready within the 15 minutes from `start`.
    Slot { start: Timestamp },
}

impl OrderTiming {
    /// The moment at which the kitchen must be open. The prices of this moment apply.
    pub fn sold_at(self, now: Timestamp) -> Timestamp {
        match self {
            Self::Asap => now,
            Self::Slot { start } => start,
        }
    }
}

/// A promised period of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Window {
    pub from: Timestamp,
    pub to: Timestamp,
}

/// Forecast for an order without a time slot, made by the node that received the request. Nodes
/// learn from finished orders each on their own, so the log carries the result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Forecast {
    /// Number of other orders that the kitchen is preparing.
    pub queue: u32,
    /// Period to promise, without the extra time of a busy kitchen. `None` if too few orders have
    /// finished: the restaurant's stated preparation time applies then.
    pub window: Option<RelativeWindow>,
}

/// A period of time, in milliseconds after an order is placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelativeWindow {
    pub from_ms: i64,
    pub to_ms: i64,
}

/// Load of a kitchen when an order was placed. Nodes learn from it how load delays the food.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KitchenLoad {
    /// Number of other orders that the kitchen was preparing.
    pub queue: u32,
    /// Time that the kitchen's busy mode added to each order.
    pub busy_ms: i64,
}

impl RelativeWindow {
    /// Checks the period's range, and converts it to timestamps counted from `start`.
    pub(crate) fn after(self, start: Timestamp) -> Result<Window, Rejection> {
        field::number("/forecast/window/from_ms", self.from_ms, 0..=FORECAST_MS)?;
        field::number("/forecast/window/to_ms", self.to_ms, self.from_ms..=FORECAST_MS)?;
        Ok(Window { from: start.plus_ms(self.from_ms), to: start.plus_ms(self.to_ms) })
    }
}

/// Shortest promised period for an order without a time slot.
pub const ASAP_WINDOW_MS: i64 = 10 * MINUTE_MS;
/// Time for the hand-overs at the kitchen and at the door.
const STOPS_MS: i64 = 3 * MINUTE_MS;
/// Travel time for each metre of straight distance, including detours and traffic lights.
const MS_PER_M: i64 = 250;

/// Estimated travel time in milliseconds.
pub fn travel_ms(distance_m: u32) -> i64 {
    STOPS_MS + i64::from(distance_m) * MS_PER_M
}

/// Times that follow from when an order is wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OrderPlan {
    /// Time promised to the customer.
    pub(crate) promised: Window,
    /// When the kitchen should start.
    pub(crate) kitchen_at: Timestamp,
    /// When the food should be ready.
    pub(crate) ready_at: Timestamp,
    /// True if a disruption has added minutes.
    pub(crate) is_slowed: bool,
}

/// Plans an order. `way_ms` is 0 for pickup.
pub(crate) fn plan(
    now: Timestamp,
    when: OrderTiming,
    preparation_ms: i64,
    way_ms: i64,
) -> OrderPlan {
    match when {
        OrderTiming::Asap => {
            let ready_at = now.plus_ms(preparation_ms);
            let from = ready_at.plus_ms(way_ms);
            let promised = Window { from, to: from.plus_ms(ASAP_WINDOW_MS) };
            OrderPlan { promised, kitchen_at: now, ready_at, is_slowed: false }
        }
        OrderTiming::Slot { start } => {
            let ready_at = start.plus_ms(-way_ms);
            let promised = Window { from: start, to: start.plus_ms(SLOT_MS) };
            OrderPlan {
                promised,
                kitchen_at: ready_at.plus_ms(-preparation_ms).max(now),
                ready_at,
                is_slowed: false,
            }
        }
    }
}
