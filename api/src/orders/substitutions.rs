//! Substitutions: proposals of the restaurant, answers of the customer, and repeated orders.

use crate::choices;
use crate::orders::ReceiptLine;
use crate::quotes::{BasketLine, Quote};
use crate::wire::{Money, Time};
use domain::ids::DishId;
use domain::menu::Allergen;
use domain::order::SubstitutionAnswer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/restaurant/{id}/order/{order_id}/substitution`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProposeRequest {
    /// Position of the line on the receipt, from 0.
    #[schema(example = 0)]
    pub line: u32,
    /// Proposed change of the line.
    pub instead: ItemChange,
}

/// `"remove"`, `{"fewer": {"quantity": 1}}` or `{"replace": {"dish_id": ".."}}`. It never costs
/// more than the original line.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schema(as = Instead)]
pub enum ItemChange {
    Remove,
    Fewer { quantity: u32 },
    Replace(BasketLine),
}

/// Request body of `POST /v1/order/{order_id}/substitution`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswerRequest {
    /// `accept`, `refuse`, `cancel_line` or `cancel_order`.
    #[schema(value_type = choices::SubstitutionAnswer)]
    pub answer: SubstitutionAnswer,
    /// `revision` of the proposal, so that the answer cannot apply to a later one; required with
    /// `accept`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 0)]
    pub revision: Option<u32>,
}

/// A substitution that waits for the customer's answer.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Substitution {
    /// Position of the line on the receipt, from 0.
    pub line: u32,
    /// The new line of the receipt; absent if the line would be removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instead: Option<ReceiptLine>,
    /// Allergens that the original dish did not declare, and the new one declares or names. Such a
    /// substitution is never accepted automatically, nor is one without `allergens_stated` or with
    /// a higher `min_age`.
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["milk"]))]
    pub new_allergens: Vec<Allergen>,
    /// When it was proposed.
    pub proposed_at: Time,
    /// Deadline. Without an answer the line's `if_unavailable` applies.
    pub answer_by: Time,
    /// Revision of the receipt. Send it with the answer.
    pub revision: u32,
}

/// Answer to `POST /v1/order/{order_id}/reorder`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Reorder {
    /// The quote, valid for one order.
    pub quote: Quote,
    /// Dishes that have changed since the original order.
    pub changes: Vec<DishChange>,
    /// Lines of the quote that may contain allergens which the original order did not declare.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub allergen_warnings: Vec<AllergenWarning>,
    /// Allergies of the original order. The new order gets them too, unless it names its own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["peanuts"]))]
    pub allergies: Vec<Allergen>,
}

/// A reordered dish with further allergens, or whose allergens are no longer stated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AllergenWarning {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    #[schema(example = "Tonkotsu ramen")]
    pub title: String,
    /// Allergens that the menu declares or names now, and the original order did not declare.
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["milk"]))]
    pub new_allergens: Vec<Allergen>,
    /// Whether the allergens of the dish and of all its options are stated now.
    pub allergens_stated: bool,
}

/// A dish that has changed since the original order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Change)]
pub struct DishChange {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    #[schema(example = "Tonkotsu ramen")]
    pub title: String,
    pub what: DishChangeKind,
    /// Price of one portion in the original order.
    pub was: Money,
    /// Current price of one portion; absent if the dish is not available.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub now: Option<Money>,
}

/// Type of a change to a dish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Changed)]
pub enum DishChangeKind {
    /// No longer on the menu, or not with these options.
    Gone,
    /// Sold out at the moment.
    OutOfStock,
    /// The price has changed.
    Price,
}
