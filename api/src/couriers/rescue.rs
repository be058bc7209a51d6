//! Help from operators for a delivery: a choice of couriers, a hand-over, or a new meal.

use crate::choices;
use crate::wire::{Money, Point};
use domain::courier::Vehicle;
use domain::delivery::DeliveryState;
use domain::ids::{AccountId, CourierId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/admin/delivery/{id}/hand-over`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierHandOverRequest {
    /// Courier who has the food. If another one has it by now, the answer is `not_yours`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub from: Option<CourierId>,
    /// Courier who is asked first; the city chooses if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub to: Option<CourierId>,
    /// Meeting place; the last position of the courier who has the food if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Point>,
    /// Directions to the meeting place, for the courier who accepts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "In front of the pharmacy", max_length = 200)]
    pub note: Option<String>,
    /// True if the first courier gets the pay for a wasted trip; true if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_courier: Option<bool>,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "flat tyre")]
    pub reason: String,
}

/// Request body of `POST /v1/admin/delivery/{id}/remake`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemakeRequest {
    /// Courier who has the food. If another one has it by now, the answer is `not_yours`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub from: Option<CourierId>,
    /// True if the courier who loses the delivery gets the pay for a wasted trip; true if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_courier: Option<bool>,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "the soup was spilt")]
    pub reason: String,
}

/// Answer to `GET /v1/admin/delivery/{id}/couriers`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryCouriers {
    #[schema(value_type = choices::DeliveryState)]
    pub state: DeliveryState,
    /// Place of the food: restaurant, meeting place, or last position of its courier. Absent if
    /// that is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub food_at: Option<Point>,
    /// Pay for a wasted trip.
    pub callout: Money,
    /// At most 30 couriers, sorted by `fit`, then by distance.
    pub data: Vec<CourierOption>,
}

/// A courier whom an operator could ask or call about a delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierOption {
    #[schema(value_type = String, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub courier_id: CourierId,
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub account_id: AccountId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Garcia")]
    pub name: Option<String>,
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    #[schema(value_type = choices::CourierFit)]
    pub fit: CourierFit,
    /// True if the courier has missed, declined or lost this delivery.
    pub passed: bool,
    /// Straight line from the last position to the food, in metres.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 900)]
    pub distance_m: Option<i64>,
    /// Age of the last position in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 4000)]
    pub age_ms: Option<i64>,
}

/// Relation of a courier to a delivery, the most useful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CourierFit {
    HasFood,
    /// The courier has accepted the delivery, and does not have the food yet.
    Assigned,
    /// The courier has an open offer of this delivery.
    Asked,
    Free,
    /// The courier has other deliveries, and room for this one.
    Busy,
    /// The courier is on shift and sends no positions.
    Unreachable,
    /// The delivery is out of the vehicle's range.
    TooFar,
    /// The order does not fit into the empty vehicle.
    TooLarge,
    /// The courier has a full bag, or an offer of another delivery.
    NoRoom,
    OffShift,
}

impl CourierFit {
    /// All values.
    pub const ALL: [Self; 10] = [
        Self::HasFood,
        Self::Assigned,
        Self::Asked,
        Self::Free,
        Self::Busy,
        Self::Unreachable,
        Self::TooFar,
        Self::TooLarge,
        Self::NoRoom,
        Self::OffShift,
    ];
}
