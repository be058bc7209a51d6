//! Payments. The state decides what should happen, and the leader asks the gateway to do it.
//!
//! The leader carries out each [`Work`] and proposes the answer. The gateway also sends webhooks.
//! Both become a [`GatewayFact`], and `fact.rs` applies them in any order.

pub(crate) mod answer;
mod capture;
pub mod decline;
pub(crate) mod difference;
mod dispute;
pub(crate) mod fact;
pub(crate) mod inbox;
mod local;
mod prepaid;
pub(crate) mod remedy;
pub(crate) mod retry;
pub(crate) mod stuck;
pub(crate) mod tip;

pub use answer::{GatewayAnswer, RecordGatewayAnswer};
pub use difference::{Difference, DifferenceKind, RecordDifference, difference_key};
pub use fact::GatewayFact;
pub use inbox::{GatewayEvent, RecordGatewayEvent, gateway_event_key};
pub use local::{LocalMethod, MethodFlow, OfferedMethod, PayerField};
pub use remedy::{Remedy, SettleDifference};
pub use retry::RetryPayment;
pub use tip::TipOrder;

use crate::correction::is_default;
use crate::entry::Stamp;
use crate::ids::{AccountId, OrderId, PaymentId, RefundId};
use crate::level::Level;
use crate::money::Money;
use crate::sealed::Digest;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A payment attempt for an order, or a tip.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payment {
    /// Id of the payment, and its idempotency key at the gateway.
    pub id: PaymentId,
    pub order_id: OrderId,
    pub customer_id: AccountId,
    #[serde(default)]
    pub purpose: Purpose,
    pub method: Method,
    /// Total of the receipt.
    pub amount: Money,
    /// Amount that was or will be captured. Less than `amount` after some cancellations.
    pub to_capture: Money,
    /// Amount refunded to the customer.
    #[serde(default)]
    pub refunded: Money,
    /// Amount of refunds that the gateway has not confirmed.
    #[serde(default)]
    pub refunding: Money,
    pub status: PaymentStatus,
    /// The gateway's id of the payment.
    pub gateway_ref: Option<String>,
    /// The request to the gateway that the payment waits for. Requests for refunds are separate.
    #[serde(default)]
    pub work: Option<WorkId>,
    /// Address where the customer confirms the payment with their bank.
    #[serde(default)]
    pub action_url: Option<String>,
    /// Reason of the decline.
    #[serde(default)]
    pub decline: Option<String>,
    /// Gateway reports that arrived out of order, and wait until the payment's status allows them.
    #[serde(default)]
    pub waiting: Vec<GatewayFact>,
    /// When operators are alerted that the payment makes no progress. The deadline `MoneyStuck` is
    /// set for this time.
    #[serde(default)]
    pub stuck_at: Option<Timestamp>,
    /// The latest dispute. `None` if there was none.
    #[serde(default)]
    pub dispute: Option<Dispute>,
    /// SHA-256 of the request that created the payment. `None` if the payment was created with the
    /// order.
    #[serde(default)]
    pub request: Option<Digest>,
    pub created_at: Timestamp,
    /// Index of the log entry that created the payment.
    #[serde(default)]
    pub created_index: u64,
    /// Log index of the last change.
    pub revision: u64,
    /// Part of a payment at once that nobody owes, and for which refunds were begun.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unowed: Money,
    /// Part of that whose refund has failed, so that operators return it by transfer.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unreturned: Money,
}

/// Purpose of a payment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// The payment is for an order.
    #[default]
    Order,
    /// A tip after the order.
    Tip { to: TipRecipient },
}

/// Recipient of a tip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TipRecipient {
    Courier,
    Kitchen,
}

/// A dispute with the customer's bank.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    /// The gateway's id of the dispute.
    pub id: String,
    /// Disputed part of the payment.
    pub amount: Money,
    /// When the city learned of the dispute.
    pub opened_at: Timestamp,
    /// Result of the dispute. `None` while it is open.
    pub closed: Option<DisputeClosed>,
}

/// Result of a dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisputeClosed {
    pub won: bool,
    pub at: Timestamp,
}

impl Payment {
    /// Creates a payment attempt or a tip. The gateway has not been asked yet.
    pub(crate) fn open(
        id: PaymentId,
        order: (OrderId, AccountId),
        purpose: Purpose,
        method: Method,
        amount: Money,
        stamp: &Stamp,
    ) -> Self {
        let status = match method {
            _ if amount == Money::ZERO => PaymentStatus::None,
            Method::Cash => PaymentStatus::CashDue,
            Method::Card { .. }
            | Method::Wallet { .. }
            | Method::SingleUse { .. }
            | Method::Local(_) => PaymentStatus::Authorizing,
        };
        Self {
            id,
            order_id: order.0,
            customer_id: order.1,
            purpose,
            method,
            amount,
            to_capture: amount,
            refunded: Money::ZERO,
            refunding: Money::ZERO,
            unowed: Money::ZERO,
            unreturned: Money::ZERO,
            status,
            gateway_ref: None,
            work: None,
            action_url: None,
            decline: None,
            waiting: Vec::new(),
            stuck_at: None,
            dispute: None,
            request: None,
            created_at: stamp.at,
            created_index: stamp.index,
            revision: stamp.index,
        }
    }
}

impl Payment {
    /// Removes the card's token and the payer's details. Refunds need only the gateway's reference.
    pub(crate) fn forget_payer(&mut self) {
        self.action_url = None;
        match &mut self.method {
            Method::Card { token } | Method::Wallet { token } | Method::SingleUse { token } => {
                token.clear();
            }
            Method::Local(local) => local.payer = crate::sealed::Sealed::default(),
            Method::Cash => {}
        }
    }
}

/// Payment method. Contains the gateway's token of a card, never its number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Method {
    Card {
        token: String,
    },
    Wallet {
        token: String,
    },
    Cash,
    /// A card or wallet that the gateway must not keep for later payments.
    SingleUse {
        token: String,
    },
    /// A method that the customer confirms at their bank or provider.
    Local(Box<LocalMethod>),
}

impl Method {
    /// The gateway's token for the card or wallet. `None` for cash and local methods.
    pub fn token(&self) -> Option<&str> {
        match self {
            Self::Card { token } | Self::Wallet { token } | Self::SingleUse { token } => {
                Some(token)
            }
            Self::Cash | Self::Local(_) => None,
        }
    }

    /// Lowest feature level of a command with this method.
    pub(crate) fn since(&self) -> Level {
        match self {
            Self::Card { .. } | Self::Wallet { .. } | Self::Cash => Level::ONE,
            Self::SingleUse { .. } => Level::THREE,
            Self::Local(_) => Level::FOUR,
        }
    }
}

/// Status of a payment. The crate's documentation has the state diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStatus {
    /// Nothing has to be paid.
    None,
    /// The courier will collect cash at the door.
    CashDue,
    /// Cash was collected.
    CashCollected,
    /// The gateway was asked for an authorization.
    Authorizing,
    /// The customer must confirm with their bank.
    ActionRequired,
    /// Declined or failed.
    Failed,
    /// The amount is authorized.
    Authorized,
    /// The gateway was asked to capture the amount.
    Capturing,
    /// The amount was captured.
    Captured,
    /// The gateway was asked to release the authorization.
    Voiding,
    /// The authorization was released.
    Voided,
    /// The customer's bank has withdrawn the money for a dispute.
    Disputed,
    /// The dispute was lost.
    Lost,
}

impl PaymentStatus {
    /// Every status: first those of a successful payment in order, then the others.
    pub const ALL: [Self; 13] = [
        Self::None,
        Self::CashDue,
        Self::CashCollected,
        Self::Authorizing,
        Self::ActionRequired,
        Self::Failed,
        Self::Authorized,
        Self::Capturing,
        Self::Captured,
        Self::Voiding,
        Self::Voided,
        Self::Disputed,
        Self::Lost,
    ];
}

/// A request that the leader must send to the gateway. The call's idempotency key consists of the
/// payment's id and the kind of request, so repeating it is safe.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    Authorize {
        payment_id: PaymentId,
    },
    /// Asks for the payment's status until the customer has confirmed it or it has failed.
    Confirm {
        payment_id: PaymentId,
    },
    Capture {
        payment_id: PaymentId,
    },
    Void {
        payment_id: PaymentId,
    },
    Refund {
        payment_id: PaymentId,
        refund_id: RefundId,
    },
}

/// Id of a request to the gateway: log index, and number within that log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WorkId {
    pub index: u64,
    pub number: u32,
}

impl Work {
    pub fn payment_id(&self) -> PaymentId {
        match self {
            Self::Authorize { payment_id }
            | Self::Confirm { payment_id }
            | Self::Capture { payment_id }
            | Self::Void { payment_id }
            | Self::Refund { payment_id, .. } => *payment_id,
        }
    }
}
