//! Ratings of orders.

use crate::choices;
use crate::wire::Time;
use domain::ids::{DishId, OrderId, RatingId, RestaurantId};
use domain::rating::ReportReason;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// `POST /rate/{restaurant_id}`: stars from 1 to 5. A thumb up is 5, a thumb down 1.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RateRequest {
    /// Stars for the restaurant, 1 to 5.
    #[schema(minimum = 1, maximum = 5)]
    pub stars: u8,
    /// The rated order; your newest unrated order there if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 5)]
    pub food: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 5)]
    pub packaging: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 5)]
    pub accuracy: Option<u8>,
    /// Stars for the courier, 1 to 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 5)]
    pub courier: Option<u8>,
    /// Stars by dish of the order.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, u8>,
        example = json!({"dsh_0004hnq5w1k60vy4q8d3j2m7zc": 5}))]
    pub dishes: BTreeMap<DishId, u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hot and quick")]
    pub text: Option<String>,
}

/// `POST /v1/rate/order/{order_id}`: all ratings of an order. Ratings that are not sent are
/// removed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RateOrderRequest {
    pub restaurant: RestaurantStars,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier: Option<CourierStars>,
    /// Stars by dish of the order.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, u8>,
        example = json!({"dsh_0004hnq5w1k60vy4q8d3j2m7zc": 5}))]
    pub dishes: BTreeMap<DishId, u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hot and quick")]
    pub text: Option<String>,
}

/// Stars for a restaurant, 1 to 5 each.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RestaurantStars {
    /// Stars for the restaurant as a whole.
    #[schema(minimum = 1, maximum = 5)]
    pub stars: u8,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub food: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub packaging: Option<u8>,
    /// Stars for an order without missing or wrong dishes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accuracy: Option<u8>,
}

/// Stars for a courier, 1 to 5 each.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierStars {
    /// Stars for the courier as a whole.
    #[schema(minimum = 1, maximum = 5)]
    pub stars: u8,
    /// Stars for careful handling of the food.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub care: Option<u8>,
    /// Stars for friendliness.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manner: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub speed: Option<u8>,
}

/// `POST /v1/rate/courier/{courier_id}`: rates the courier. The rating of the restaurant stays.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RateCourierRequest {
    #[schema(minimum = 1, maximum = 5)]
    pub stars: u8,
    /// The rated order; the newest one that the courier delivered to you if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub care: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manner: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub speed: Option<u8>,
}

/// The saved rating.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Rated)]
pub struct SavedRating {
    #[schema(value_type = String)]
    pub rating_id: RatingId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Stars for the restaurant; 0 if only the courier was rated.
    pub stars: u8,
}

/// Answer to `GET /v1/restaurants/{id}/reviews`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Reviews {
    /// Average rating, weighted by the number of ratings (Bayesian mean); absent below five
    /// ratings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 4.61)]
    pub rating: Option<f64>,
    /// Number of ratings.
    pub rating_count: u64,
    /// Newest first.
    pub data: Vec<Review>,
    /// `cursor` for the next page; absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "AAABnK8JEQA")]
    pub next_cursor: Option<String>,
    /// Whether there are more pages.
    pub has_more: bool,
}

/// A customer's review of a restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Review {
    #[schema(value_type = String)]
    pub rating_id: RatingId,
    pub stars: u8,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub food: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub packaging: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accuracy: Option<u8>,
    /// Text of the review; not shown while it contains contact data, or an operator hides it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hot and quick")]
    pub text: Option<String>,
    pub rated_at: Time,
    /// Public reply of the restaurant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Thank you, come again")]
    pub reply: Option<String>,
}

/// Request body of `POST /v1/restaurant/{id}/reviews/{rating_id}/reply`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplyRequest {
    /// The public reply. It cannot be changed later.
    #[schema(example = "Thank you, come again")]
    pub text: String,
}

/// A review with its report and the decisions about it. Only operators get a hidden text.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ModeratedReview {
    #[serde(flatten)]
    pub review: Review,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Name of the restaurant.
    #[schema(example = "Casa Marisol")]
    pub restaurant_name: String,
    /// The rated order; for operators only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    /// The restaurant's report; absent if it has made none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<ReviewReport>,
    /// True if an operator has hidden the customer's text.
    pub text_hidden: bool,
    /// True if an operator has hidden the restaurant's reply.
    pub reply_hidden: bool,
}

/// A restaurant's request to hide a review.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReviewReport {
    #[schema(value_type = choices::ReportReason)]
    pub reason: ReportReason,
    pub at: Time,
    /// True once an operator has hidden or kept the text.
    pub decided: bool,
}

/// Request body of `POST /v1/restaurant/{id}/reviews/{rating_id}/report`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReportReviewRequest {
    #[schema(value_type = choices::ReportReason)]
    pub reason: ReportReason,
}

/// Request body of `POST /v1/admin/reviews/{rating_id}/moderate`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ModerateReviewRequest {
    /// Hides or shows the customer's text. Either value decides a report.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text_hidden: Option<bool>,
    /// Hides or shows the restaurant's reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_hidden: Option<bool>,
    /// Reason, kept in the audit chain.
    #[schema(example = "names a private address")]
    pub reason: String,
    /// Reason that the person concerned reads, from feature level 4 on. `reason` stays internal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Three orders did not arrive")]
    pub explanation: Option<String>,
}
