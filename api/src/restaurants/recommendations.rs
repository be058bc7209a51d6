//! Recommended dishes.

use crate::images::Picture;
use crate::wire::Money;
use domain::ids::{DishId, RestaurantId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// A list of recommended dishes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Recommendations {
    /// Dishes, best first.
    pub data: Vec<Recommendation>,
}

/// A recommended dish.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Recommendation {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    pub reason: RecommendationReason,
    /// Title in each language of the menu.
    #[schema(example = json!({"en": "Pork gyoza"}))]
    pub title: BTreeMap<String, String>,
    /// Price without options.
    pub price: Money,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Picture>,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    #[schema(example = "Casa Marisol")]
    pub restaurant_name: String,
}

/// Reason for recommending a dish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RecommendationReason {
    /// The caller has ordered it before.
    OrderAgain,
    /// It is often ordered together with a dish of the basket.
    GoesWell,
    /// It is one of the restaurant's most ordered dishes.
    Popular,
    /// Too few orders support any other reason.
    FromMenu,
}
