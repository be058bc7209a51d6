//! Disruptions: pauses, extra minutes and lines for customers, each for a period.

use crate::wire::Time;
use domain::ids::{DisruptionId, RestaurantId, ZoneId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A new disruption. Without zone and restaurant it concerns all deliveries.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DisruptionRequest {
    /// Start. Now if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Time>,
    /// End, up to 31 days after the start.
    pub until: Time,
    /// Zone of the concerned doors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub zone_id: Option<ZoneId>,
    /// Concerned restaurant. Without a zone, a pause holds for its pickups too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    /// True if no orders are taken for this period.
    #[serde(default)]
    pub pauses: bool,
    /// Minutes that each delivery takes longer, up to 120.
    #[serde(default)]
    pub extra_minutes: u16,
    /// Line for customers, of up to 200 letters.
    #[serde(default)]
    #[schema(example = "Heavy rain")]
    pub notice: String,
}

/// A present or planned disruption.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Disruption {
    #[schema(value_type = String, example = "dis_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub disruption_id: DisruptionId,
    pub from: Time,
    pub until: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub zone_id: Option<ZoneId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    /// Names of its zone and its restaurant. Empty for the whole city.
    #[schema(example = "Old town")]
    pub place: String,
    /// True if no orders are taken for this period.
    pub pauses: bool,
    /// Minutes that each delivery takes longer.
    pub extra_minutes: u16,
    /// Line for customers. It may be empty.
    #[schema(example = "Heavy rain")]
    pub notice: String,
}

/// Present and planned disruptions, the earliest first.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Disruptions {
    pub data: Vec<Disruption>,
}
