//! Refunds, cancellations and their fees.

use crate::choices;
use crate::claims::LineCount;
use crate::receipts::TaxLine;
use crate::wire::{Money, Time};
use domain::ids::{PaymentId, RefundId};
use domain::order::{CancelReason, Fault};
use domain::refund::RefundStatus;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/order/{id}/cancel`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelRequest {
    #[schema(value_type = choices::CancelReason)]
    pub reason: CancelReason,
}

/// `POST /v1/admin/order/{id}/refund`: refunds an amount, lines of the receipt, fees or a tip.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RefundRequest {
    /// Amount to refund, in minor units (cents); or send `lines`. Alone, it is taken from the
    /// dishes, then from the fees, and last from the tip that was paid with the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 500)]
    pub amount: Option<i64>,
    /// Receipt lines to refund, with their share of tax and coupon; or send `amount`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lines: Option<Vec<LineCount>>,
    /// Refund the fees: all that are left, or `amount` of them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fees: bool,
    /// Refund the tip in this payment of the order, pay_..: all that is left, or `amount` of it.
    /// Its recipient gives it back, whatever `fault` says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "pay_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub tip: Option<PaymentId>,
    /// Party that pays for the refund: customer, restaurant, courier or platform.
    #[schema(value_type = choices::Fault)]
    pub fault: Fault,
    /// Reason for operators, also recorded in the audit chain.
    #[schema(example = "cold food")]
    pub reason: String,
    /// Reason that the person concerned reads, from feature level 4 on. `reason` stays internal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Three orders did not arrive")]
    pub explanation: Option<String>,
}

/// A refund of an order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Refund {
    #[schema(value_type = String)]
    pub refund_id: RefundId,
    pub amount: Money,
    /// `pending`, `done`, `failed`, or `by_hand` for cash.
    #[schema(value_type = choices::RefundState)]
    pub state: RefundStatus,
    #[schema(value_type = choices::Fault)]
    pub fault: Fault,
    pub made_at: Time,
    /// The refunded payment: that of the order, or a later tip.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub payment_id: Option<PaymentId>,
    /// Refunded tax by class, as on the receipt; absent for tips and below feature level 3.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taxes: Vec<TaxLine>,
    /// Fees in `amount`, with their tax; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fees: Option<Money>,
    /// Tip in `amount`; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tip: Option<Money>,
    /// Amount that went back to the order's voucher, besides `amount`; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to_voucher: Option<Money>,
    /// True until the customer has received the refund of a cash order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub owed: bool,
}

/// Costs of an ended order, and who pays them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Bill {
    /// Amount that the customer pays.
    pub customer_pays: Money,
    /// Whether the restaurant is paid for the dishes.
    pub restaurant_paid: bool,
    /// Whether the courier is paid for the delivery.
    pub courier_paid: bool,
    /// The courier's compensation for a useless trip.
    pub callout: Money,
    /// Party that pays for the loss; absent if there is no loss.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
}

/// Request body of `POST /v1/admin/order/{id}/cancel`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdminCancelRequest {
    /// Reason for the cancellation.
    #[schema(value_type = choices::CancelReason)]
    pub reason: CancelReason,
    /// Party that pays for the loss: customer, restaurant, courier or platform. If absent, it
    /// follows from the reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
    /// Reason that the restaurant or courier reads if it loses pay. From feature level 4 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "The kitchen never began")]
    pub explanation: Option<String>,
}
