//! Claims: complaints of customers that ask for a refund.

pub(crate) mod answer;
pub(crate) mod make;
pub(crate) mod settle;

pub use answer::AnswerClaim;
pub use make::MakeClaim;
pub use settle::SettleClaim;

use crate::ids::{AccountId, ClaimId, OrderId, RefundId, RestaurantId};
use crate::image::ImageHash;
use crate::money::Money;
use crate::order::Fault;
use crate::refund::parts::RefundTarget;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A claim about one order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    pub id: ClaimId,
    pub order_id: OrderId,
    pub customer_id: AccountId,
    pub restaurant_id: RestaurantId,
    pub kind: ClaimKind,
    /// Order lines that the claim concerns. Empty for the whole order.
    pub lines: Vec<ClaimLine>,
    pub photos: Vec<ImageHash>,
    /// The customer's text, encrypted.
    pub text: Sealed,
    /// Claimed amount, from the receipt.
    pub asked: Money,
    /// Claimed share of a voucher, besides `asked`.
    #[serde(default, skip_serializing_if = "Money::is_zero")]
    pub to_voucher: Money,
    pub status: ClaimStatus,
    /// Text of the restaurant's answer.
    pub answer: Option<String>,
    /// Reason of the operator's decision.
    #[serde(default)]
    pub decision: Option<String>,
    pub made_at: Timestamp,
    pub made_index: u64,
    /// SHA-256 of the request that created the claim.
    pub request: Digest,
    pub revision: u64,
}

impl Claim {
    /// The items that a refund for this claim is meant for.
    fn target(&self) -> RefundTarget {
        match self.kind {
            ClaimKind::Missing | ClaimKind::Wrong | ClaimKind::Quality | ClaimKind::Allergy => {
                RefundTarget::Lines(self.lines.clone())
            }
            ClaimKind::Late => RefundTarget::DeliveryFee,
            ClaimKind::NeverCame => RefundTarget::Order,
        }
    }
}

/// A quantity of one order line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimLine {
    /// Position of the line on the receipt, from 0.
    pub line: u32,
    pub quantity: u32,
}

/// Problem that the claim reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClaimKind {
    Missing,
    Wrong,
    Quality,
    Late,
    NeverCame,
    Allergy,
}

/// Status of a customer's claim for a refund.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClaimStatus {
    /// Waits for the restaurant's answer until the deadline `ClaimAnswerBy`.
    Open { answer_by: Timestamp },
    /// Waits for an operator, because the restaurant contested it or cannot decide it.
    Contested,
    /// The customer was refunded.
    Settled { amount: Money, fault: Fault, refund_id: Option<RefundId> },
    /// The claim was refused, and nothing refunded.
    Refused,
}

/// Name of the status of a claim, without details such as a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClaimState {
    Open,
    Contested,
    Settled,
    Refused,
}

impl ClaimState {
    pub const ALL: [Self; 4] = [Self::Open, Self::Contested, Self::Settled, Self::Refused];
}

impl ClaimStatus {
    /// The name of the status, without details such as a time.
    pub fn state(&self) -> ClaimState {
        match self {
            Self::Open { .. } => ClaimState::Open,
            Self::Contested => ClaimState::Contested,
            Self::Settled { .. } => ClaimState::Settled,
            Self::Refused => ClaimState::Refused,
        }
    }
}
