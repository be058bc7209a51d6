//! Vouchers, adjustments of pay, and remedies for differences with the gateway.

use crate::choices;
use crate::wire::{Money, Time};
use domain::ids::OrderId;
use domain::order::Fault;
use domain::payment::DifferenceKind;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A voucher for one person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherRequest {
    /// Amount that the voucher pays for dishes, in minor units.
    #[schema(example = 500)]
    pub amount: i64,
    /// Reason for the audit chain.
    #[schema(example = "cold food")]
    pub reason: String,
    /// Order of this person that is the reason. From feature level 5 on, its timeline shows it.
    #[schema(value_type = Option<String>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<domain::ids::OrderId>,
}

/// A voucher that only its owner can redeem.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Voucher {
    /// Send it as `coupon_code`.
    #[schema(example = "GIFT-7KQ2M9XD41")]
    pub code: String,
    /// Amount that is left.
    pub amount: Money,
    /// True if what an order does not use stays for the next one. Vouchers from below feature level
    /// 5 are for one order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_rest: bool,
    /// End of its validity.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

/// Vouchers that are not used up, the oldest first.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Vouchers {
    pub data: Vec<Voucher>,
}

/// A bonus or a deduction.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdjustmentRequest {
    /// Id of a courier or restaurant.
    #[schema(example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: String,
    /// Amount in minor units. Negative for a deduction.
    #[schema(example = 1000)]
    pub amount: i64,
    /// Text on the statement, of up to 140 letters.
    #[schema(example = "Bonus for the storm")]
    pub reason: String,
}

/// A difference with the gateway that no operator has settled.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OpenDifference {
    pub difference: crate::reconcile::PaymentDifference,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    /// Amount that was refunded at the gateway and is not booked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbooked_refund: Option<Money>,
    pub found_at: Time,
    /// Names this state of the difference in its remedy.
    pub revision: u64,
}

/// Up to 100 open differences.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OpenDifferences {
    pub data: Vec<OpenDifference>,
}

/// Remedy for a difference. Without `fault` and `amount` it is closed, and nothing is booked.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemedyRequest {
    /// The gateway's id of the payment.
    #[schema(example = "ch_17")]
    pub gateway_ref: String,
    #[schema(value_type = choices::DifferenceKind)]
    pub kind: DifferenceKind,
    /// `revision` of the difference.
    pub revision: u64,
    /// Books the `unbooked_refund` at this party's cost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
    /// Books money at the gateway as the platform's, in minor units. Negative for a loss.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Reason for the audit chain.
    #[schema(example = "refunded in the dashboard")]
    pub reason: String,
}
