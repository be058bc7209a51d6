//! Deliveries that wait for a courier, and those that a courier has lost.

use crate::choices;
use crate::deliveries::Offer;
use crate::wire::Time;
use domain::delivery::PassReason;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Answer to `GET /v1/delivery/{id}/waiting`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WaitingDeliveries {
    /// Up to 10 deliveries, the nearest restaurant first. `expires_at` is the end of the search for
    /// a courier. After taking one, read its `fence` from `GET /delivery/assignments`.
    pub data: Vec<Offer>,
}

/// Answer to `GET /v1/delivery/{id}/order/{order_id}/loss`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryLoss {
    #[schema(value_type = choices::LossReason)]
    pub reason: LossReason,
    pub at: Time,
    /// True if the courier can take the delivery again now.
    pub may_take: bool,
}

/// Reason why a courier no longer has an offer or a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LossReason {
    /// The offer expired.
    Missed,
    /// The courier declined the offer.
    Declined,
    /// The courier gave the delivery back.
    GaveBack,
    /// An operator took the delivery away.
    Removed,
    /// The courier's shift was ended.
    ShiftEnded,
    /// The courier sent neither positions nor steps.
    Silent,
    /// The courier came no nearer to the restaurant.
    NoProgress,
    /// The food was late, and other food was ready.
    KitchenLate,
}

impl From<PassReason> for LossReason {
    fn from(reason: PassReason) -> Self {
        match reason {
            PassReason::Missed => Self::Missed,
            PassReason::Declined => Self::Declined,
            PassReason::GaveBack => Self::GaveBack,
            PassReason::Removed => Self::Removed,
            PassReason::ShiftEnded => Self::ShiftEnded,
            PassReason::Silent => Self::Silent,
            PassReason::NoProgress => Self::NoProgress,
            PassReason::KitchenLate => Self::KitchenLate,
        }
    }
}
