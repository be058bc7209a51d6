//! Data of the event `state`, with which a stream saves its reader the requests after each event.

use crate::deliveries::{Assignments, Offer};
use crate::orders::{Order, OrderStatus};
use domain::ids::OrderId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Data of the event `state` in the stream of an order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StreamedOrder {
    /// Log index that the state includes.
    #[schema(example = 1021)]
    pub index: u64,
    /// Answer of `GET /v1/order/{order_id}`.
    pub order: Order,
    /// Answer of `GET /v1/order/{order_id}/status`.
    pub status: OrderStatus,
}

/// Data of the event `state` in the stream of a restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StreamedTickets {
    /// Log index that the state includes.
    #[schema(example = 1021)]
    pub index: u64,
    /// Orders that have changed: remove them from both of your lists, then add those that follow.
    /// Absent if the lists are complete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    pub changed: Option<Vec<OrderId>>,
    /// Rows of `GET /v1/restaurant/{id}/orders` from `placed` to `handed_off`, at most 500.
    pub orders: Vec<Order>,
    /// Rows of `GET /v1/restaurant/{id}/cancellations`, at most 100.
    pub cancellations: Vec<Order>,
    /// True if a list has older rows beyond its limit, which only the requests return.
    pub has_more: bool,
}

/// Data of the event `state` in the stream of a courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StreamedWork {
    /// Log index that the state includes.
    #[schema(example = 1021)]
    pub index: u64,
    /// Answer of `GET /v1/delivery/assignments`.
    pub assignments: Assignments,
    /// Rows of `GET /v1/delivery/{id}/waiting`. Only with `only_changes=true`, and empty while the
    /// courier has a delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting: Option<Vec<Offer>>,
}
