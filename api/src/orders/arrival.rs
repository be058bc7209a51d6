//! Estimated arrival of an order.

use crate::choices;
use crate::wire::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Estimate of when the customer gets the food.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Arrival {
    /// Start of the arrival window to show. It equals `early` once the food has left the
    /// restaurant.
    pub from: Time,
    /// End of the arrival window to show. It equals `late` once the food has left the restaurant.
    /// Until then the window lasts at least 10 minutes.
    pub to: Time,
    /// Early estimate: the food arrives before this time with a probability of 20 %.
    pub early: Time,
    /// Median estimate: the food arrives before this time with a probability of 50 %.
    pub likely: Time,
    /// Late estimate: the food arrives before this time with a probability of 80 %.
    pub late: Time,
    /// Reason why the times are uncertain; absent while the delivery goes as planned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::WaitsFor>)]
    pub waits_for: Option<WaitsFor>,
}

/// Reason why an arrival is uncertain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WaitsFor {
    /// No courier can bring the food, or it is due and none has accepted it.
    Courier,
    /// The courier has sent nothing for some minutes.
    Signal,
}
