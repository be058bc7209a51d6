//! Claims about orders, and their decisions.

use crate::choices;
use crate::wire::{Money, Time};
use domain::claim::{ClaimKind, ClaimState};
use domain::ids::{ClaimId, OrderId, RefundId, RestaurantId};
use domain::order::Fault;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A quantity of one receipt line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LineCount {
    /// Position of the line on the receipt, from 0.
    #[schema(example = 0)]
    pub line: u32,
    /// Number of portions of this line.
    #[schema(minimum = 1, example = 1)]
    pub quantity: u32,
}

/// Request body of `POST /v1/order/{order_id}/claims`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClaimRequest {
    /// Type of the problem: `missing`, `wrong`, `quality` or `allergy` for lines; `late` or
    /// `never_came` for the order.
    #[schema(value_type = choices::ClaimKind)]
    pub kind: ClaimKind,
    /// The affected lines; empty for the whole order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<LineCount>,
    /// Hashes of private pictures that you have uploaded.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(example = json!(["0f343b0931126a20f133d67c2b018a3b"]))]
    pub photos: Vec<String>,
    /// Description of the problem. It is stored encrypted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "One bowl was not in the bag")]
    pub text: Option<String>,
}

/// A customer's claim about a problem with an order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Claim {
    #[schema(value_type = String)]
    pub claim_id: ClaimId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    #[schema(value_type = choices::ClaimKind)]
    pub kind: ClaimKind,
    /// The affected lines of the receipt; empty for the whole order.
    pub lines: Vec<LineCount>,
    /// Hashes of the customer's photos.
    #[schema(example = json!(["0f343b0931126a20f133d67c2b018a3b"]))]
    pub photos: Vec<String>,
    /// The customer's description of the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "One bowl was not in the bag")]
    pub text: Option<String>,
    /// Requested amount, computed from the receipt.
    pub asked: Money,
    /// Claimed share of the order's voucher, besides `asked`; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to_voucher: Option<Money>,
    #[schema(value_type = choices::ClaimState)]
    pub state: ClaimState,
    /// Time by which the restaurant must answer an open claim. Without an answer the customer is
    /// refunded, up to the city's limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer_by: Option<Time>,
    /// The restaurant's answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Both bowls were in the bag")]
    pub answer: Option<String>,
    /// The operator's explanation of the decision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the photo shows it")]
    pub decision: Option<String>,
    /// Refunded amount of a decided claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Party that pays for a decided claim: customer, restaurant, courier or platform.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub refund_id: Option<RefundId>,
    pub made_at: Time,
    /// Increases with each change.
    pub revision: u64,
}

/// Request body of `POST /v1/restaurant/{id}/claims/{claim_id}/answer`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswerClaimRequest {
    /// `true` refunds the requested amount; `false` leaves the decision to an operator.
    pub accept: bool,
    /// Explanation; required if `accept` is `false`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Both bowls were in the bag")]
    pub text: Option<String>,
}

/// Request body of `POST /v1/admin/claims/{id}/settle`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SettleClaimRequest {
    /// Amount to refund, in minor units (cents). 0 refuses the claim.
    #[schema(minimum = 0, example = 600)]
    pub amount: i64,
    /// Grants a claim about dishes that a voucher has paid, with an `amount` of 0.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub to_voucher: bool,
    /// Party that pays for the refund: customer, restaurant, courier or platform.
    #[schema(value_type = choices::Fault)]
    pub fault: Fault,
    /// Explanation for the customer, the restaurant and the audit chain.
    #[schema(example = "the photo shows it")]
    pub reason: String,
    /// Reason that the restaurant or courier reads if it loses pay. From feature level 4 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "The soup was not packed")]
    pub explanation: Option<String>,
}
