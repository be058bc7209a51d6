//! The choice of a payment in a request.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A payment method. `token` comes from the gateway's payment form; never send card numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"method": "card", "token": "tok_visa", "save_card": true}))]
pub struct Payment {
    pub method: PaymentMethod,
    /// The gateway's token for the card or wallet; not needed for cash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "tok_visa")]
    pub token: Option<String>,
    /// `false` if the gateway must not keep a new card: its token then pays only once, and cannot
    /// be saved. Default: `true`. Has no effect while the city is below feature level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub save_card: Option<bool>,
    /// Type of a local method from `GET /v1/city`, with `wallet` and in place of `token`.
    #[schema(example = "ideal")]
    #[serde(rename = "type")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// Page or app link to which a local method returns, with `payment_id` and `proof` added; the
    /// city's own page if absent.
    #[schema(example = "https://food.example/app/paid")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_url: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payer: Option<crate::money::methods::PayerDetails>,
}

/// Type of a payment method.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaymentMethod {
    Card,
    Wallet,
    Cash,
}
