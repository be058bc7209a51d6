//! Trails: the ways that couriers took for orders.

use crate::wire::{Point, Time};
use domain::ids::{CourierId, OrderId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Way that the last courier of an order took, from the assignment to the end of the order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Trail {
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Absent if the order has no courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub courier_id: Option<CourierId>,
    /// When the stored trail is deleted. Absent if the points come from the memory of this node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
    /// At most 200 points, oldest first. Empty if there is no trail, or it has expired or was
    /// erased.
    pub points: Vec<TrailPoint>,
}

/// Position of a courier at one time, exact to about a metre. Stored trails have whole seconds.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct TrailPoint {
    pub at: Time,
    pub point: Point,
}
