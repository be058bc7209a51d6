//! States of an order.

use super::{CancelReason, Fault, RejectReason};
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Status of an order. The crate's documentation has the state diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderStatus {
    /// Waits for its payment. The kitchen does not see it yet.
    Pending { pay_by: Timestamp },
    /// Waits for the kitchen's answer.
    Placed { accept_by: Timestamp },
    /// Accepted by the kitchen.
    Accepted,
    /// Being prepared.
    Preparing,
    /// Ready to be picked up.
    Ready,
    /// On its way with the courier.
    HandedOff,
    /// Delivered or picked up.
    Completed,
    /// Rejected by the kitchen.
    Rejected { reason: RejectReason },
    /// Not answered by the kitchen.
    Expired,
    /// Cancelled.
    Cancelled { reason: CancelReason, fault: Fault },
    /// Not accepted at the door, or not picked up.
    NoShow,
}

/// Name of the status of an order, without details such as a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderState {
    Pending,
    Placed,
    Accepted,
    Preparing,
    Ready,
    HandedOff,
    Completed,
    Rejected,
    Expired,
    Cancelled,
    NoShow,
}

impl OrderStatus {
    /// The name of the status, without details such as a time.
    pub fn state(&self) -> OrderState {
        match self {
            Self::Pending { .. } => OrderState::Pending,
            Self::Placed { .. } => OrderState::Placed,
            Self::Accepted => OrderState::Accepted,
            Self::Preparing => OrderState::Preparing,
            Self::Ready => OrderState::Ready,
            Self::HandedOff => OrderState::HandedOff,
            Self::Completed => OrderState::Completed,
            Self::Rejected { .. } => OrderState::Rejected,
            Self::Expired => OrderState::Expired,
            Self::Cancelled { .. } => OrderState::Cancelled,
            Self::NoShow => OrderState::NoShow,
        }
    }
}

impl OrderState {
    /// Every state: first those of a successful order in order, then the others.
    pub const ALL: [Self; 11] = [
        Self::Pending,
        Self::Placed,
        Self::Accepted,
        Self::Preparing,
        Self::Ready,
        Self::HandedOff,
        Self::Completed,
        Self::Rejected,
        Self::Expired,
        Self::Cancelled,
        Self::NoShow,
    ];

    /// Whether the order has ended.
    pub fn is_terminal(self) -> bool {
        match self {
            Self::Completed | Self::Rejected | Self::Expired | Self::Cancelled | Self::NoShow => {
                true
            }
            Self::Pending
            | Self::Placed
            | Self::Accepted
            | Self::Preparing
            | Self::Ready
            | Self::HandedOff => false,
        }
    }
}
