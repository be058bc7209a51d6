//! Reconciliation of payments with the gateway's records.

use crate::choices;
use crate::refunds::Refund;
use crate::wire::{Money, Time};
use domain::ids::{AccountId, OrderId, PaymentId, RefundId};
use domain::payment::{DifferenceKind, PaymentStatus, TipRecipient};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Maximum number of rows of `GET /v1/admin/payments/unsettled`.
pub const UNSETTLED_MOST: usize = 500;

/// An attempt to pay for an order, or a tip.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Attempt {
    #[schema(value_type = String)]
    pub payment_id: PaymentId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[schema(value_type = String)]
    pub customer_id: AccountId,
    /// Recipient of the tip; absent if the payment is for the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::TipFor>)]
    pub tip_for: Option<TipRecipient>,
    #[schema(value_type = choices::PaymentState)]
    pub state: PaymentStatus,
    pub amount: Money,
    /// Amount that was or will be captured.
    pub to_capture: Money,
    pub refunded: Money,
    /// Amount that is being refunded.
    pub refunding: Money,
    /// The gateway's id of the payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ch_17")]
    pub gateway_ref: Option<String>,
    /// Why the gateway declined the payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "card_declined")]
    pub decline: Option<String>,
    /// Number of gateway events that arrived too early and wait to be applied.
    #[schema(example = 0)]
    pub waiting_facts: usize,
    pub created_at: Time,
}

/// `GET /v1/admin/payments/unsettled`: payments that still wait for the gateway.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Unsettled)]
pub struct UnsettledPayments {
    /// Payments, oldest first.
    pub data: Vec<Attempt>,
    /// Whether there are more than this list contains.
    pub has_more: bool,
}

/// Answer to `GET /v1/admin/payments/{id}`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PaymentCase {
    pub ours: Attempt,
    pub refunds: Vec<Refund>,
    /// The gateway's records of this payment. Empty for the embedded gateway.
    pub theirs: Vec<GatewayView>,
    /// Why the gateway's records are missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the gateway cannot be reached")]
    pub silence: Option<String>,
}

/// The gateway's record of a payment.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GatewayView {
    /// The gateway's id of the payment.
    #[schema(example = "ch_17")]
    pub gateway_ref: String,
    /// `pending`, `action_required`, `declined`, `authorized`, `captured` or `voided`.
    #[schema(example = "captured")]
    pub state: String,
    pub amount: Money,
    pub captured: Money,
    pub refunded: Money,
    pub refunds: Vec<GatewayRefund>,
    /// Amount that the customer's bank reclaims.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disputed: Option<Money>,
    pub created_at: Time,
}

/// The gateway's record of a refund.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GatewayRefund {
    /// Refund id; absent if the refund was made in the gateway's own dashboard.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub refund_id: Option<RefundId>,
    pub amount: Money,
    /// Whether the refund succeeded; absent while it is under way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub done: Option<bool>,
}

/// Request body of `POST /v1/admin/payments/reconcile`.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReconcileRequest {
    /// Check only payments that changed in this number of seconds before now: an hour if absent, at
    /// most 30 days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 2_592_000, example = 3600)]
    pub since_s: Option<u32>,
    /// Whether to change nothing, and only show what would be repaired.
    #[serde(default)]
    pub dry_run: bool,
}

/// Result of a comparison with the gateway.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReconcileReport {
    /// Number of the gateway's payments that were compared.
    #[schema(example = 1200)]
    pub checked: u64,
    /// Gateway events that the city had missed and that the reconciliation added.
    pub repaired: Vec<RepairedFact>,
    /// The gateway's ids of authorizations without an order, which are being voided.
    #[schema(example = json!(["ch_17"]))]
    pub let_go: Vec<String>,
    /// Differences that a person must check.
    pub differences: Vec<PaymentDifference>,
    /// Number of differences that were found but not handled yet. Run the reconciliation again to
    /// handle them.
    #[schema(example = 0)]
    pub left: u64,
    /// `false` if the time was not sufficient for all payments. The nodes' automatic checks cover
    /// the rest.
    pub complete: bool,
}

/// A gateway event that had been missed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RepairedFact {
    #[schema(value_type = String)]
    pub payment_id: PaymentId,
    /// The gateway's id of the payment.
    #[schema(example = "ch_17")]
    pub gateway_ref: String,
    /// Type of the missed event, in one word.
    #[schema(example = "captured")]
    pub fact: String,
}

/// A difference between the city's and the gateway's record.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Differs)]
pub struct PaymentDifference {
    /// The gateway's id of the payment.
    #[schema(example = "ch_17")]
    pub gateway_ref: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub payment_id: Option<PaymentId>,
    /// `only_theirs`, `only_ours`, `status`, `captured`, `refunded`, `refused` or `inquiry`.
    #[schema(value_type = choices::DifferenceKind)]
    pub kind: DifferenceKind,
    /// The city's record, in words.
    #[schema(example = "1250")]
    pub ours: String,
    /// The gateway's record, in words.
    #[schema(example = "900")]
    pub theirs: String,
}

/// Answer to `POST /v1/admin/payments/{id}/retry`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Retried)]
pub struct PaymentRetryAnswer {
    /// Requests that were sent to the gateway again, with their results, one line each; empty if
    /// none was pending.
    #[schema(example = json!(["capture: done"]))]
    pub asked: Vec<String>,
}
