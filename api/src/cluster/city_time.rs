//! The city's time, and its correction after a wrong clock.

use crate::wire::Time;
use domain::ids::OrderId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The time by which the city decides, compared with the clock.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CityTime {
    /// Time that opening hours, deadlines and new papers follow.
    pub now: Time,
    /// Time of the node's clock.
    pub clock: Time,
    /// True if `now` is more than 30 seconds ahead of `clock`.
    pub ahead: bool,
    /// Time before a jump of more than a day; absent if no such jump waits for an operator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unconfirmed_since: Option<Time>,
    /// True while deletions and invoices wait.
    pub deletions_wait: bool,
    /// The problem and its solution; absent if no operator is needed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the city's time is ahead of the clock")]
    pub warning: Option<String>,
    /// Open orders, among the newest 200, that have a step in the future. After the time is set
    /// back, their deadlines and offers come late.
    #[schema(value_type = Vec<String>, example = json!([]))]
    pub orders_ahead: Vec<OrderId>,
}

/// Body of `POST /v1/admin/cluster/time/set-back`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetTimeBackRequest {
    /// Also go back to more than a day before a time that the city has trusted.
    #[serde(default)]
    pub force: bool,
}
