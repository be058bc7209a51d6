//! Stock of dishes and options.

use crate::choices;
use crate::menus::LocalizedText;
use crate::wire::Time;
use domain::ids::{DishId, OptionId};
use domain::stock::Supply;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Availability of a dish or option, for customers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Stock {
    /// `in_stock`, `out_of_stock`, `quantity` or `hidden`; the last is shown to staff only.
    #[schema(value_type = choices::Supply)]
    pub state: Supply,
    /// Number of portions left, if `state` is `quantity`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left: Option<u32>,
    /// When the dish or option is in stock again, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

impl Default for Stock {
    fn default() -> Self {
        Self { state: Supply::InStock, left: None, until: None }
    }
}

/// `GET /v1/restaurant/{id}/stock`: all dishes of the menu, then all options.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StockList {
    pub lines: Vec<StockLine>,
}

/// Stock of one dish or option. `added = left + reserved + sold` always holds.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StockLine {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub dish_id: Option<DishId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub option_id: Option<OptionId>,
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ramen")]
    pub own_ref: Option<String>,
    #[schema(example = json!({"en": "Tonkotsu ramen"}))]
    pub title: LocalizedText,
    #[serde(flatten)]
    pub stock: Stock,
    /// Portions reserved by orders that the kitchen has not started.
    pub reserved: u32,
    /// Portions sold since counting began.
    pub sold: u64,
}

/// `PATCH /v1/restaurant/{id}/stock`: lines that are not sent stay as they are.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"lines": [
    {"ref": "ramen", "state": "quantity", "quantity": 12},
    {"ref": "gyoza", "state": "out_of_stock", "until": "next_reset"}]}))]
pub struct StockPatch {
    /// Up to 500 lines; each dish or option once.
    pub lines: Vec<StockChange>,
}

/// New stock of a dish or option, which is named by its id or, for a dish, by the restaurant's own
/// key.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StockChange {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "dsh_00400000000000000000000000")]
    pub dish_id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "opt_00400000000000000000000000")]
    pub option_id: Option<String>,
    /// The restaurant's own key for the dish.
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ramen")]
    pub own_ref: Option<String>,
    /// `in_stock`, `out_of_stock`, `quantity` or `hidden`.
    #[schema(value_type = choices::Supply)]
    pub state: Supply,
    /// Number of portions that can be sold from now on, if `state` is `quantity`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 1_000_000)]
    pub quantity: Option<u32>,
    /// When the dish is in stock again: a time within 31 days, or `next_reset` for after the
    /// kitchen's working day. That is 05:00, unless it closes after midnight or opens earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "next_reset")]
    pub until: Option<String>,
}

/// One result for each line, in order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StockResults {
    pub results: Vec<StockResult>,
}

/// Result of one stock change.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StockResult {
    /// HTTP status: 200, 404 for an unknown dish or option, 422 for an invalid change.
    #[schema(example = 200)]
    pub status: u16,
    /// Error code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "dish_unknown")]
    pub code: Option<String>,
    /// Explanation of the error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "dish or option not found on the menu")]
    pub detail: Option<String>,
}
