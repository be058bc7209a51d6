//! Money: payment retries, tips, earnings, the ledger and payouts.

pub mod methods;
pub mod papers;
pub mod payouts;
pub mod reconcile;
pub mod refunds;
pub mod remedies;
pub mod reports;
pub mod sellers;
mod uncollected;

use crate::choices;
use crate::orders::{Payment, TimelineStep};
use crate::payouts::{PayoutStatus, PayoutWay};
use crate::receipts::Receipt;
use crate::reconcile::Attempt;
use crate::wire::{Money, Time};
use domain::calendar::LocalDate;
use domain::ids::{AccountId, DeliveryId, OrderId, PaperId, PaymentId, PayoutId, RunId};
use domain::ledger::{LedgerKind, PostingKind};
use domain::payment::{PaymentStatus, TipRecipient};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Maximum number of rows in one answer with earnings. `next_cursor` leads to the next rows.
pub const EARNINGS_MOST: usize = 2_000;

/// `POST /v1/order/{id}/payment`: pays by another card or in cash, while the order waits for
/// payment.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RetryRequest {
    pub payment: Payment,
}

/// Request body of `POST /v1/order/{id}/tip`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TipRequest {
    /// Amount of the tip, in minor units (cents).
    #[schema(example = 200)]
    pub amount: i64,
    /// Recipient of the tip: `courier` or `kitchen`.
    #[schema(value_type = choices::TipFor)]
    pub to: TipRecipient,
    /// Payment by card or wallet.
    pub payment: Payment,
}

/// A payment, as the payer sees it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = PaymentShown)]
pub struct PaymentView {
    #[schema(value_type = String)]
    pub payment_id: PaymentId,
    #[schema(value_type = choices::PaymentState)]
    pub state: PaymentStatus,
    pub amount: Money,
    /// Recipient of the tip; absent if the payment is for the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::TipFor>)]
    pub tip_for: Option<TipRecipient>,
    /// Link to confirm the payment with your bank, if needed: a URL, or `stripe:` and the client
    /// secret for Stripe's library. Keep it secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "https://bank.example/confirm/17")]
    pub action_url: Option<String>,
    /// Why the payment failed: `card_declined`, `insufficient_funds`, `expired_card`,
    /// `incorrect_number`, `incorrect_cvc`, `authentication_required`, `card_not_supported`,
    /// `try_again`, `amount_too_small` or `card_unusable`. More reasons may be added.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "card_declined")]
    pub decline: Option<String>,
    pub created_at: Time,
    /// Name of the local method; absent for cards and cash.
    #[schema(example = "iDEAL")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method_name: Option<String>,
    /// True if the money is already taken in the state `authorized`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub at_once: bool,
    /// Part that was taken without being owed, and goes back by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unowed: Option<Money>,
}

/// A part of an amount, by purpose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Part)]
pub struct AmountPart {
    #[schema(value_type = choices::PostingKind)]
    pub kind: PostingKind,
    pub amount: Money,
}

/// Earnings or costs from one event.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EarningsRow {
    pub at: Time,
    #[schema(value_type = choices::LedgerWhat)]
    pub what: LedgerKind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    /// Sum of the parts. Negative for costs and payouts.
    pub amount: Money,
    pub parts: Vec<AmountPart>,
}

/// Answer to `GET /v1/restaurant/{id}/earnings`, `GET /v1/delivery/{id}/earnings`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Earnings {
    /// Earnings and costs, one row for each event, oldest first.
    pub data: Vec<EarningsRow>,
    /// Totals of these rows, by purpose.
    pub totals: Vec<AmountPart>,
    /// Current balance over all time. Negative if you owe the city.
    pub balance: Money,
    /// Cash that you have collected for the city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<Money>,
    /// `cursor` for the next page; absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4711.0")]
    pub next_cursor: Option<String>,
    /// Whether there are more pages.
    pub has_more: bool,
}

/// One account line of a ledger entry.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = PostingShown)]
pub struct PostingView {
    /// Holder of the balance: `gateway`, `till`, `bank`, `platform`, `tax`, `disputed`,
    /// `in_transit`, `refunds_owed`, an id, or `cash:cou_..`.
    #[schema(example = "platform")]
    pub holder: String,
    #[schema(value_type = choices::PostingKind)]
    pub kind: PostingKind,
    /// Amount. Positive if the holder has or owes more.
    pub amount: Money,
}

/// A ledger entry. The sum of its postings is 0.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct LedgerRow {
    /// Position of the entry in the ledger, such as `4711.0`: the log index, and a counter within
    /// that log entry.
    #[schema(example = "4711.0")]
    pub place: String,
    pub at: Time,
    #[schema(value_type = choices::LedgerWhat)]
    pub what: LedgerKind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub payment_id: Option<PaymentId>,
    pub postings: Vec<PostingView>,
}

/// Balance of a holder. Positive if they have or owe the city's money, negative if the city owes
/// them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BalanceRow {
    /// Holder of the balance, as in the postings of ledger entries.
    #[schema(example = "platform")]
    pub holder: String,
    pub amount: Money,
    /// Number of ledger entries.
    #[schema(example = 17)]
    pub entries: u64,
    /// Name of the restaurant or courier; absent for other holders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Casa Lola")]
    pub name: Option<String>,
}

/// Request body of `POST /v1/admin/payouts`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PayoutRequest {
    /// Id of the restaurant or courier.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: String,
    /// Expected amount in minor units (cents): earnings minus collected cash. If it has changed,
    /// the answer is `version_changed`. Negative if the payee pays the city.
    #[schema(example = 1964)]
    pub amount: i64,
    /// Reference on the bank statement.
    #[serde(default)]
    #[schema(example = "week 12")]
    pub reason: String,
}

/// A payout to a restaurant or courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = PayoutShown)]
pub struct PayoutView {
    #[schema(value_type = String, example = "pot_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payout_id: PayoutId,
    /// Id of the restaurant or courier.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: String,
    pub amount: Money,
    /// Collected cash that was deducted.
    pub cash: Money,
    /// Reference on the bank statement.
    #[schema(example = "week 12")]
    pub reason: String,
    /// The operator who recorded the payout.
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub made_by: AccountId,
    pub made_at: Time,
    /// Name of the restaurant or courier.
    #[serde(default)]
    #[schema(example = "Casa Lola")]
    pub name: String,
    /// Absent for a payout that was recorded alone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "run_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub run_id: Option<RunId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PayoutWay>)]
    pub way: Option<PayoutWay>,
    /// Absent for old payouts, which are all paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PayoutState>)]
    pub state: Option<PayoutStatus>,
    /// Code of the gateway, or the reason of an operator, if it is `refused` or `failed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "balance_insufficient")]
    pub problem: Option<String>,
    /// Last day whose earnings are included.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-29")]
    pub through: Option<LocalDate>,
    /// Earnings in it by purpose.
    #[serde(default)]
    pub parts: Vec<AmountPart>,
    /// Balance brought from or carried to other payouts. `parts` and `other`, less `cash`, are
    /// `amount`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other: Option<Money>,
    /// Its statement; absent until it is paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "doc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub statement_id: Option<PaperId>,
}

/// `GET /v1/admin/payments/{id}/evidence`: evidence for the bank that an order was placed and
/// delivered.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Evidence {
    pub payment: Attempt,
    /// The gateway's id of the dispute, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "dp_17")]
    pub dispute_id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disputed: Option<Money>,
    /// Whether the dispute was won; absent while it is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub won: Option<bool>,
    pub receipt: Receipt,
    pub timeline: Vec<TimelineStep>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub delivery_id: Option<DeliveryId>,
    /// Proof of delivery: `pin`, `photo` or `signature`.
    #[schema(example = json!(["pin"]))]
    pub proofs: Vec<String>,
    /// Number of attempts to reach the customer at the door.
    #[schema(example = 2)]
    pub contacts: usize,
    pub entries: Vec<LedgerRow>,
}
