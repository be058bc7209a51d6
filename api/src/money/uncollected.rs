//! Pay for which no money came in.

use crate::choices;
use crate::wire::Money;
use domain::ids::OrderId;
use domain::payout::UncollectedCause;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Part of a payee's balance for which no money came in.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Uncollected {
    /// Sum of `orders`.
    pub amount: Money,
    /// Oldest first. An order can have a row for each cause.
    pub orders: Vec<UncollectedOrder>,
}

/// Pay for one order for which no money came in.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct UncollectedOrder {
    /// Absent in a sum of the orders after the first 100.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: Option<OrderId>,
    /// Short number of the order, as people say it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "K7M2")]
    pub number: Option<String>,
    pub amount: Money,
    #[schema(value_type = choices::UncollectedCause)]
    pub cause: UncollectedCause,
}

/// Request body of `POST /v1/admin/uncollected-pay`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UncollectedDecision {
    /// Id of the restaurant or courier.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: String,
    /// Order to decide about; all of the payee's if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: Option<OrderId>,
    /// Their sum in the preview, in minor units (cents). If it has changed, the answer is
    /// `version_changed`.
    #[schema(example = 11520)]
    pub amount: i64,
    /// True lets the next run pay it. False takes it out of the balance for good.
    pub pay: bool,
    /// Reason for the audit chain.
    #[schema(example = "the kitchen has cooked it")]
    pub reason: String,
    /// Reason that the person concerned reads, from feature level 4 on. `reason` stays internal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Three orders did not arrive")]
    pub explanation: Option<String>,
}
