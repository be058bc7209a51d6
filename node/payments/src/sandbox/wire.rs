//! Types of the requests and answers of the simulated payment gateway. Amounts are in the smallest
//! unit of the currency, times in milliseconds since 1970.

use serde::{Deserialize, Serialize};

/// Header with a webhook's signature, see `crate::signature`.
pub const SIGNATURE_HEADER: &str = "sandbox-signature";
/// Header that sets [`Charge::mark`]. It is not in the body, which older sandboxes would refuse.
pub const MARK_HEADER: &str = "sandbox-mark";

/// Card tokens with this prefix are declined.
pub const DECLINED_TOKENS: &str = "tok_declined";
/// Card tokens with this prefix can be charged but not refunded.
pub const UNREFUNDABLE_TOKENS: &str = "tok_norefund";
/// Card tokens with this prefix are authorized, but their capture fails.
pub const UNCAPTURABLE_TOKENS: &str = "tok_nocapture";
/// Card tokens with this prefix require a confirmation at the charge's `url`.
pub const CONFIRMED_TOKENS: &str = "tok_3ds";
/// Card tokens with this prefix are authorized some seconds after the request.
pub const LATE_TOKENS: &str = "tok_late";

/// A card payment at the sandbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Charge {
    /// Id that the sandbox gave this charge.
    pub id: String,
    /// Reference that the caller gave this charge, such as a payment id. Several charges may have
    /// the same one, as at real gateways.
    pub reference: String,
    /// Text by which the caller tells its charges from those of other callers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
    /// Token of the test card that pays.
    pub token: String,
    /// Amount that the caller requested.
    pub amount: i64,
    /// Currency as an ISO 4217 code.
    pub currency: String,
    /// Present state of the charge.
    pub state: ChargeState,
    /// Reason why the charge was declined. `None` if it was not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Address of the page on which the card's owner must confirm the payment. `None` if that is
    /// not needed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// Amount that was captured.
    pub captured: i64,
    /// Refunds, including failed ones.
    pub refunds: Vec<Refund>,
    /// Dispute that the card's bank has opened. `None` if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute: Option<Dispute>,
    /// Time at which the charge was requested.
    pub created_ms: i64,
    /// Time at which a delayed approval is due. `None` if the charge waits for none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due_ms: Option<i64>,
    /// Time of the charge's last change.
    pub changed_ms: i64,
    /// Number of the journal line with the last change. Readers of lists continue after this
    /// number.
    pub changed: u64,
    /// Set for a local method, whose type is the token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub redirect: Option<Redirect>,
}

/// A payment that its customer confirms on the bank's page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Redirect {
    /// True if the money is taken with the confirmation, even after a failure or a cancellation.
    pub at_once: bool,
    /// Page to which the bank's page leads back.
    pub return_url: String,
}

/// State of a charge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChargeState {
    /// The bank has not decided about the charge yet.
    Pending,
    /// The card's owner must confirm the charge.
    ActionRequired,
    /// The bank declined the charge.
    Declined,
    /// The amount is reserved on the card, but not charged yet.
    Authorized,
    /// The amount was charged.
    Captured,
    /// The reserved amount was released without a charge.
    Voided,
}

/// A refund of a charge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// Reference that the caller gave the refund.
    pub reference: String,
    /// Refunded amount.
    pub amount: i64,
    /// Whether the refund succeeded.
    pub done: bool,
}

/// A dispute: a bank demands money back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    /// Id that the sandbox gave the dispute.
    pub id: String,
    /// Disputed amount.
    pub amount: i64,
    /// Whether the city won the dispute. `None` while the dispute is not decided.
    pub won: Option<bool>,
}

/// Body of `POST /v1/charges`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Authorize {
    pub reference: String,
    pub token: String,
    pub amount: i64,
    pub currency: String,
    /// Value of [`MARK_HEADER`].
    #[serde(skip)]
    pub mark: Option<String>,
    /// Set for a local method, whose type is the token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub redirect: Option<Redirect>,
}

/// A transfer to a connected account, and the body of `POST /v1/transfers`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Transfer {
    /// The caller's id of the payout.
    pub reference: String,
    pub destination: String,
    pub amount: i64,
    /// Tag of the city that has made the transfer.
    pub mark: String,
}

/// Body of `POST /v1/charges/{id}/capture`. The amount must not exceed the authorized one, and what
/// remains of that is released.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Capture {
    pub amount: i64,
}

/// Body of `POST /v1/charges/{id}/refunds`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MakeRefund {
    pub reference: String,
    pub amount: i64,
}

/// Body of two requests that decide something. `POST /confirm/{id}`: whether the card's owner
/// confirms the payment. `POST /v1/charges/{id}/dispute/close`: whether the city wins the dispute.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecisionBody {
    pub yes: bool,
}

/// Answer to `GET /v1/charges?after=&since_ms=`. Charges are in the order of their last changes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Charges {
    pub data: Vec<Charge>,
    /// Whether more charges follow. The next page begins after the number in `changed` of the last
    /// charge.
    pub has_more: bool,
}

/// Body of a webhook: an event about a charge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// Id of the event. Repeated deliveries have the same one.
    pub id: String,
    /// Type of the event.
    #[serde(rename = "type")]
    pub kind: EventKind,
    /// Time of the event.
    pub at_ms: i64,
    /// Reference of the refund that the event is about. `None` for other events.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund: Option<String>,
    /// The charge as it is after the event.
    pub charge: Charge,
}

/// Type of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    #[serde(rename = "charge.authorized")]
    Authorized,
    #[serde(rename = "charge.action_required")]
    ActionRequired,
    #[serde(rename = "charge.declined")]
    Declined,
    #[serde(rename = "charge.captured")]
    Captured,
    #[serde(rename = "charge.voided")]
    Voided,
    #[serde(rename = "refund.done")]
    Refunded,
    #[serde(rename = "refund.failed")]
    RefundFailed,
    #[serde(rename = "dispute.opened")]
    DisputeOpened,
    #[serde(rename = "dispute.closed")]
    DisputeClosed,
}

/// A message to a person: body of `POST /messages` and entry of `GET /messages`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Message {
    /// Id of the message. It is the same if the caller sends the message again.
    pub key: String,
    /// Channel: `sms`, `email`, `push` or `voice`.
    pub channel: String,
    /// Phone number, mail address or device token.
    pub to: String,
    /// Title, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Text of the message.
    pub text: String,
}

/// Answer to `GET /messages`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Messages {
    pub data: Vec<Message>,
    pub has_more: bool,
}

/// Body of the answer to a rejected request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErrorBody {
    pub error: String,
}
