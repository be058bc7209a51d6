//! Steps of a delivery that its courier reports.

use crate::choices;
use crate::deliveries::Proof;
use crate::wire::Time;
use domain::delivery::FailReason;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `PATCH /delivery/{id}/order/{order_id}/status`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierStatusPatch {
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc/status")]
    pub status: CourierStatus,
    /// Fencing token (`fence`) of the offer or assignment; the current one if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fence: Option<u32>,
    /// Time of the step, if the phone was offline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurred_at: Option<Time>,
    /// Reason; required with `failed`. `customer_absent` needs 8 minutes at the door and two
    /// attempts to reach the customer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::FailReason>)]
    pub reason: Option<FailReason>,
    /// An id that the app chooses for this step. Repeating it is safe.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "3f6c1a52-9f0b-4f2e-8d53-1c5c2b0f7a11", min_length = 1, max_length = 100)]
    pub event_id: Option<String>,
    /// Proof, with `picked_up`, `delivered` or `returned`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<Proof>,
}

/// Delivery statuses that a courier can report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CourierStatus {
    Accepted,
    Declined,
    Dropped,
    AtStore,
    PickedUp,
    AtDoor,
    Delivered,
    Failed,
    Returning,
    Returned,
    /// Takes `at_door` back.
    LeftDoor,
}
