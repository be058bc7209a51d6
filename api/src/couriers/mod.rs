//! Couriers: signup, shifts and positions.

pub mod deliveries;
pub mod nav;
pub mod pings;
pub mod plans;
pub mod replays;
pub mod rescue;
pub mod rota;
pub mod shifts;
pub mod trackers;
pub mod trails;
pub mod vehicles;
pub mod waiting;
pub mod worked;

use crate::choices;
use crate::wire::{Point, Time};
use domain::courier::Vehicle;
use domain::ids::{AccountId, CourierId, DeliveryId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// `POST /v1/delivery/signup`: registers the caller as a courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierSignupRequest {
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
}

/// A courier with shift, position and current deliveries.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Courier {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    #[schema(value_type = String)]
    pub account_id: AccountId,
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    /// Whether an operator has approved the courier.
    pub approved: bool,
    /// Name of the courier; absent if the person was erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Garcia")]
    pub name: Option<String>,
    /// True if the person has confirmed their phone number or e-mail address with a code.
    #[serde(default)]
    pub verified: bool,
    /// True if an operator still has to approve or reject the courier.
    #[serde(default)]
    pub awaits_approval: bool,
    /// Reason why the application was rejected; absent unless it is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Please send us your licence")]
    pub rejection: Option<String>,
    /// Whether the courier is on shift.
    pub online: bool,
    /// End of the courier's current shift; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift_until: Option<Time>,
    /// Next shift of the courier; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_shift: Option<crate::shifts::NextShift>,
    /// Announced shifts after the next one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_shifts: Vec<crate::shifts::NextShift>,
    /// True if the courier is paid by the hour, and not for each delivery.
    #[serde(default)]
    pub is_employed: bool,
    /// Whether orders of a restaurant that the courier is going to are added without asking.
    #[serde(default)]
    pub auto_accept: bool,
    /// True if the courier gets no new offers because their positions seem faked.
    #[serde(default)]
    pub quarantined: bool,
    /// Ids of the deliveries that the courier has accepted.
    #[schema(value_type = Vec<String>, example = json!(["dlv_0004hnq5w1k60vy4q8d3j2m7zc"]))]
    pub carrying: Vec<DeliveryId>,
    /// Id of the delivery that is offered to the courier now, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dlv_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub offered: Option<DeliveryId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Point>,
    /// Age of the position in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_ms: Option<i64>,
}

/// Request body of `PUT /v1/delivery/{id}/online`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OnlineRequest {
    /// `true` starts a shift, and `false` ends it.
    pub online: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Vehicle>)]
    pub vehicle: Option<Vehicle>,
    /// Time at which the shift ends by itself, within the next 24 hours. If absent, the shift keeps
    /// the end that it has or that was announced for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

/// `POST /v1/delivery/{id}/positions`: at most 100 positions, oldest first.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PositionsRequest {
    pub positions: Vec<PositionReport>,
}

/// A position of the courier.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PositionReport {
    /// Location of the courier.
    pub point: Point,
    /// Time of the position; now if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurred_at: Option<Time>,
    /// Speed in metres per second.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub speed_mps: Option<f32>,
    /// Direction in degrees, clockwise from north.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 359)]
    pub heading_deg: Option<u16>,
    /// Accuracy of the position in metres, as the device reports it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accuracy_m: Option<f32>,
    /// True if the device says that an app simulates the position.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mock_location: Option<bool>,
}

/// Result of a position report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PositionsTaken {
    /// Number of new positions.
    pub taken: usize,
    /// Number of positions that were older than the known one.
    pub stale: usize,
}

/// Answer to `POST /v1/delivery/{id}/tracker`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NewTracker {
    /// Key that can only report this courier's positions. It is shown only this once.
    #[schema(example = "cou_0004hnq5w1k60vy4q8d3j2m7zc_9f86d081884c7d659a2feaa0c55ad015")]
    pub key: String,
}

/// Answer to `GET /v1/delivery/{id}/tracker`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Tracker {
    /// True if the courier has a valid key.
    #[schema(example = true)]
    pub active: bool,
    /// When that key was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub made_at: Option<Time>,
    /// Last request with that key that this node knows of, also off shift.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub heard_at: Option<Time>,
}
