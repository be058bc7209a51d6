//! Common form for what different gateways report about payments, refunds and disputes.

use domain::ids::{PaymentId, RefundId};
use domain::money::Money;
use domain::payment::{GatewayFact, Payment};
use domain::time::Timestamp;

/// A payment as the gateway reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemotePayment {
    /// Id that the gateway gave the payment.
    pub gateway_ref: String,
    /// Id of the payment in this city. `None` if the payment was not made by this city.
    pub payment_id: Option<PaymentId>,
    /// Amount that was requested.
    pub amount: Money,
    /// State of the payment at the gateway.
    pub state: RemoteState,
    /// Amount that was captured.
    pub captured: Money,
    /// Total refunded amount.
    pub refunded: Money,
    /// The refunds. Lists may omit them.
    pub refunds: Vec<RemoteRefund>,
    /// Dispute with the customer's bank.
    pub dispute: Option<RemoteDispute>,
    /// Time of creation at the gateway.
    pub created_at: Timestamp,
    /// True if the money is taken before the order is made.
    pub at_once: bool,
}

/// State of a payment at the gateway.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemoteState {
    /// The gateway has not decided yet.
    Pending,
    /// The customer must confirm the payment at `url`.
    ActionRequired { url: String },
    /// Declined by the gateway or the bank.
    Declined { reason: String },
    /// The amount is reserved on the card, but not charged yet.
    Authorized,
    /// The amount was charged.
    Captured,
    /// The reserved amount was released without a charge.
    Voided,
}

impl RemoteState {
    /// Name of the state for operators.
    pub fn label(&self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::ActionRequired { .. } => "action_required",
            Self::Declined { .. } => "declined",
            Self::Authorized => "authorized",
            Self::Captured => "captured",
            Self::Voided => "voided",
        }
    }
}

/// A refund as the gateway reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteRefund {
    /// Id of the refund in this city. `None` if the refund was made in the gateway's dashboard.
    pub refund_id: Option<RefundId>,
    /// Refunded amount.
    pub amount: Money,
    /// Whether the refund succeeded. `None` if it is pending.
    pub done: Option<bool>,
    /// The gateway's id of the refund, if it waits or has failed because the city's balance at the
    /// gateway is too low.
    pub lacks_funds: Option<String>,
}

/// A dispute: the customer's bank demands money back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteDispute {
    /// The gateway's id of the dispute.
    pub dispute_id: String,
    /// Disputed amount.
    pub amount: Money,
    /// Present stage.
    pub stage: DisputeStage,
}

/// Stage of a dispute. It says who has the disputed money.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisputeStage {
    /// The bank only asks for information, and an answer is due.
    Inquiry,
    /// The bank has taken the money until the dispute is decided.
    Taken,
    /// The dispute was won, and the bank has returned the money.
    GivenBack,
    /// The dispute was lost, and the bank keeps the money.
    Lost,
    /// The dispute ended without a transfer of money.
    Nothing,
}

impl RemoteDispute {
    /// Returns the dispute if money was transferred for it, and `None` otherwise.
    pub(crate) fn about_money(self) -> Option<Self> {
        match self.stage {
            DisputeStage::Inquiry | DisputeStage::Nothing => None,
            DisputeStage::Taken | DisputeStage::GivenBack | DisputeStage::Lost => Some(self),
        }
    }
}

/// An entry of the gateway's list of disputes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disputed {
    /// Id of the disputed payment in this city. `None` if the payment was not made by this city.
    pub payment_id: Option<PaymentId>,
    pub dispute: RemoteDispute,
}

/// One page of the list of disputes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DisputesPage {
    pub disputes: Vec<Disputed>,
    /// Cursor of the next page. `None` on the last page.
    pub next: Option<String>,
}

/// One page of the list of payments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaymentPage {
    pub sights: Vec<RemotePayment>,
    /// Cursor of the next page. `None` on the last page.
    pub next: Option<String>,
}

/// A verified event from a webhook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboundEvent {
    /// Id that the gateway gave the event. It is the same if the gateway sends the event again.
    pub event_id: String,
    /// Id of the payment in this city. `None` if the payment was not made by this city.
    pub payment_id: Option<PaymentId>,
    /// The gateway's id of the payment, if the event has one.
    pub gateway_ref: Option<String>,
    /// Change of the payment that the gateway reports.
    pub fact: GatewayFact,
}

impl InboundEvent {
    /// Whether the event belongs to a duplicate of this payment and must be ignored. After an error
    /// the gateway may have made a payment twice. Events about authorizations are never ignored, so
    /// that an authorization that no order needs is voided.
    pub fn is_about_a_twin(&self, payment: &Payment) -> bool {
        let ours = payment.gateway_ref.as_deref().filter(|known| !known.is_empty());
        let is_other = ours.is_some_and(|ours| self.gateway_ref.as_deref().unwrap_or(ours) != ours);
        is_other && !matches!(self.fact, GatewayFact::Authorized { .. })
    }
}
