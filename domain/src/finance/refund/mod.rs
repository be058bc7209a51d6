//! Refunds. Each is a record with its own id, so that a repeated request does not refund twice.

pub(crate) mod answer;
pub(crate) mod hand_over;
pub(crate) mod make;
mod of_debt;
pub(crate) mod parts;
mod split;

pub use hand_over::HandOverRefund;
pub use make::{RefundContent, RefundOrder};
pub use parts::{PaidItem, PaidPart};
pub use split::RefundSplit;

use crate::claim::ClaimLine;
use crate::ids::{OrderId, PaymentId, RefundId};
use crate::money::Money;
use crate::order::Fault;
use crate::payment::WorkId;
use crate::sealed::Digest;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A refund to a customer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// Derived from the person and the request key. Also sent to the gateway as idempotency key.
    pub id: RefundId,
    pub order_id: OrderId,
    pub payment_id: PaymentId,
    pub amount: Money,
    /// Refunded order lines. They cannot be refunded again. Empty for a refund by amount.
    #[serde(default)]
    pub lines: Vec<ClaimLine>,
    /// Party that bears the cost.
    pub fault: Fault,
    /// Reason for operators and the audit chain.
    pub reason: String,
    pub status: RefundStatus,
    /// The request to the gateway. `None` if none is open.
    #[serde(default)]
    pub work: Option<WorkId>,
    pub made_at: Timestamp,
    /// Log index of the entry that created it.
    pub made_index: u64,
    /// SHA-256 of the request that created it.
    pub request: Digest,
    /// Log index of the last change.
    pub revision: u64,
    /// Contents of the amount, and who bears it. `None` below feature level 3, and for money that
    /// was captured without being owed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub split: Option<RefundSplit>,
    /// True until the customer has received the refund of a cash order. Below feature level 3 such
    /// a refund counts as handed over at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_owed: bool,
}

/// Status of a refund.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RefundStatus {
    /// The gateway has not confirmed the refund yet.
    Pending,
    /// The customer has the money.
    Done,
    /// The gateway refused the refund.
    Failed,
    /// The order was paid in cash, so somebody must hand the money back.
    ByHand,
}
