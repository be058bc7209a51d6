//! Wallets and local methods, the way back from a bank, and the trial of Stripe.

use crate::choices;
use crate::wire::Money;
use domain::ids::OrderId;
use domain::order::OrderState;
use domain::payment::{MethodFlow, PayerField};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A wallet or local method.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WayToPay {
    /// Stripe's type.
    #[schema(example = "ideal")]
    #[serde(rename = "type")]
    pub kind: String,
    /// Name that customers see.
    #[schema(example = "iDEAL")]
    pub name: String,
    #[schema(value_type = choices::MethodFlow)]
    pub flow: MethodFlow,
    /// Fields of `payer` that a payment must have.
    #[schema(value_type = Vec<choices::PayerField>)]
    pub needs: Vec<PayerField>,
    /// True if customers can choose it.
    pub is_on: bool,
}

/// The methods for the city's currency, and those that operators have added.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WaysToPay {
    pub methods: Vec<WayToPay>,
}

/// Request body of `PUT /v1/admin/payment-methods/{type}`. Absent fields stay as they are.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WayToPayRequest {
    pub is_on: bool,
    /// Required for a type that is not listed.
    #[schema(example = "iDEAL")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Required for a type that is not listed.
    #[schema(value_type = Option<choices::MethodFlow>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flow: Option<MethodFlow>,
    #[schema(value_type = Option<Vec<choices::PayerField>>)]
    /// Details that the provider needs from a customer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub needs: Option<Vec<PayerField>>,
}

/// Details for the provider of a local method. Those that it does not need are dropped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PayerDetails {
    #[schema(example = "Ana Peeters")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[schema(example = "ana@example.com")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Six digits from the bank's app.
    #[schema(example = "123456")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// Result of a payment, for the page to which a bank returns.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PaymentResult {
    #[schema(value_type = String, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: OrderId,
    /// Short number of the order.
    #[schema(example = "M7ZC")]
    pub number: String,
    #[schema(example = "Casa Lola")]
    pub restaurant_name: String,
    #[schema(value_type = choices::OrderState)]
    pub order_state: OrderState,
    pub amount: Money,
    #[schema(value_type = choices::PaymentOutcome)]
    pub result: String,
}

/// Result of a trial of Stripe.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PaymentTrial {
    pub steps: Vec<PaymentTrialStep>,
}

/// One step of a trial of Stripe.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PaymentTrialStep {
    #[schema(value_type = choices::TrialStep)]
    pub step: String,
    #[schema(value_type = choices::TrialOutcome)]
    pub result: String,
    /// Stripe's id of the object, the reason of a failure, or the page that `waits` for test data.
    #[schema(example = "pi_3Nx1")]
    pub detail: String,
}
