//! Steps on the timeline of an order.

use super::OrderState;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A step on the timeline of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderStep {
    /// When the step was recorded.
    pub at: Timestamp,
    pub what: StepKind,
    /// When the step happened, if an offline phone reported it later.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurred_at: Option<Timestamp>,
}

/// Kind of step on a timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepKind {
    Order(OrderState),
    Delivery(crate::delivery::DeliveryState),
    Delayed,
    /// The kitchen should start a scheduled order.
    KitchenDue,
    SubstitutionProposed,
    SubstitutionAnswered,
    Refunded,
    /// Another courier is sent to fetch the food from the first one.
    HandOver,
    /// The kitchen is asked to cook the order again.
    Remake,
    /// Door, contact, note, time or dishes have changed.
    Changed,
    /// The kitchen has a new note or time, or is asked for more dishes.
    TicketChanged,
    ReadyUndone,
    /// The desk has corrected a wrong "delivered".
    Corrected,
}
