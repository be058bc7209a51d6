//! Corrections of orders, and messages in them.

use super::{Address, OrderTiming, Payment, ReceiptLine};
use crate::choices;
use crate::wire::{Money, Time};
use domain::correction::{AdditionState, DeliveryTruth, MessageParty};
use domain::order::Fault;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Changes of a running order. Absent fields stay as they are.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrderPatch {
    /// The whole new address, with its note for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// Number for the courier's calls. An empty text removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub phone: Option<String>,
    /// Note for the kitchen, until the food is ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no onions")]
    pub note: Option<String>,
    /// New time, until the kitchen starts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<OrderTiming>,
    /// New total in minor units, from the answer `price_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<i64>,
    /// Card for a higher total. That of the order if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<Payment>,
    /// True leaves the price as it is. For support only.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keep_price: bool,
}

/// Request for more dishes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdditionRequest {
    /// Dishes to add. An empty list withdraws the open request.
    pub basket: Vec<crate::quotes::BasketLine>,
    /// New total in minor units, from the answer `price_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<i64>,
    /// Card for the new total. That of the order if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<Payment>,
}

/// The restaurant's answer to a request for more dishes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdditionAnswer {
    /// True if the kitchen adds the dishes.
    pub accept: bool,
    /// `revision` of the request.
    pub revision: u64,
}

/// The last request for more dishes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Addition {
    /// Requested dishes. Once accepted, they are on the receipt too.
    pub lines: Vec<ReceiptLine>,
    #[schema(value_type = choices::AdditionState)]
    pub state: AdditionState,
    /// Names this request in the answer.
    pub revision: u64,
}

/// A change that waits for the customer. Absent fields stay as they are.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposedChange {
    /// Total of the order after the change.
    pub total: Money,
    /// Dishes to add.
    pub lines: Vec<ReceiptLine>,
    /// New address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// New time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<OrderTiming>,
    /// Names this proposal in the answer.
    pub revision: u64,
}

/// Answer to a proposed change.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeAnswer {
    /// True if the customer agrees to the change and its price.
    pub accept: bool,
    /// `revision` of the proposal.
    pub revision: u64,
    /// Total in minor units, from the answer `price_changed`. That of the proposal if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<i64>,
    /// Card for the new total. That of the order if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<Payment>,
}

/// Correction of a wrong "delivered".
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeliveredCorrection {
    #[schema(value_type = choices::DeliveryTruth)]
    pub truth: DeliveryTruth,
    /// Party that bears the loss of `not_delivered`. The courier if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
    /// Reason for the audit chain.
    #[schema(example = "tapped by mistake")]
    pub reason: String,
}

/// A new message, with either `text` or `phrase`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MessageRequest {
    #[schema(value_type = choices::MessageParty)]
    pub to: MessageParty,
    /// Plain text of up to 300 letters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "The bell is broken")]
    pub text: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Phrase>)]
    pub phrase: Option<Phrase>,
}

/// Ready-made message, which apps show in their reader's language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Phrase {
    AtDoor,
    BackEntrance,
    CannotFind,
    RunningLate,
    ComingDown,
    BellBroken,
    PleaseCall,
    Understood,
}

/// A message in an order. It has either `text` or `phrase`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderMessage {
    pub at: Time,
    #[schema(value_type = choices::MessageParty)]
    pub from: MessageParty,
    #[schema(value_type = choices::MessageParty)]
    pub to: MessageParty,
    /// The author's own words. Show them as plain text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "The bell is broken")]
    pub text: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Phrase>)]
    pub phrase: Option<Phrase>,
}

/// Messages of a running order, as one party sees them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Conversation {
    /// The messages, oldest first.
    pub messages: Vec<OrderMessage>,
    /// Parties to which you may write now.
    #[schema(value_type = Vec<choices::MessageParty>)]
    pub may_write_to: Vec<MessageParty>,
}
