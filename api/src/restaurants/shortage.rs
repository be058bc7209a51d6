//! Shortage of couriers, as customers and restaurants see it before and after an order.

use crate::choices;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Warning that no courier can come when the food is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CourierShortage {
    #[schema(value_type = choices::ShortageCause)]
    pub why: ShortageCause,
    /// True if the city refuses such a delivery with `no_courier`.
    pub refused: bool,
}

/// Reason why no courier can come when the food is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShortageCause {
    /// A courier comes later, and the shown times include the wait.
    Busy,
    /// No courier is on shift nearby, or none is free in time.
    Nobody,
    /// The order fits no available vehicle.
    TooLarge,
    /// The door is out of the range of all available vehicles.
    TooFar,
}

impl ShortageCause {
    /// Every cause.
    pub const ALL: [Self; 4] = [Self::Busy, Self::Nobody, Self::TooLarge, Self::TooFar];
}

impl CourierShortage {
    /// Creates the warning. `refuses` is the city's setting, which spares orders that only wait.
    pub fn new(why: ShortageCause, refuses: bool) -> Self {
        Self { why, refused: refuses && why != ShortageCause::Busy }
    }
}
