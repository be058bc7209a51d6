//! Ratings of orders: stars for the restaurant, the courier and the dishes, and a review.

mod contact;
pub(crate) mod moderate;
pub(crate) mod rate;
pub(crate) mod reply;
mod tally;
pub(crate) mod withdraw;

pub use contact::holds_contact;
pub use moderate::{ModerateReview, ReportReason, ReportReview, ReviewModeration, ReviewReport};
pub use rate::RateOrder;
pub use reply::ReplyRating;

use crate::ids::{AccountId, CourierId, DishId, OrderId, RatingId, RestaurantId};
use crate::sealed::Sealed;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Rating of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rating {
    /// Id of the rating, derived from the order's id.
    pub id: RatingId,
    pub order_id: OrderId,
    pub customer_id: AccountId,
    pub restaurant_id: RestaurantId,
    pub courier_id: Option<CourierId>,
    pub stars: Stars,
    /// Stars for dishes on the receipt.
    #[serde(default)]
    pub dishes: BTreeMap<DishId, u8>,
    /// The review, encrypted with the customer's key. Empty if there is none.
    #[serde(default)]
    pub words: Sealed,
    /// True if the rating is hidden and not counted, because its author is banned or
    /// operators have hidden its review.
    #[serde(default)]
    pub withdrawn: bool,
    /// Answer of the restaurant.
    #[serde(default)]
    pub reply: Option<RatingReply>,
    /// `None` if the review was never reported or hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moderation: Option<ReviewModeration>,
    pub rated_at: Timestamp,
    pub revision: u64,
}

/// Public answer of a restaurant. It can answer once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RatingReply {
    pub text: String,
    pub at: Timestamp,
}

/// Star ratings from 1 to 5. The restaurant's rating is required, but is 0 if only the courier is
/// rated. Thumbs up is 5 and thumbs down is 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Stars {
    pub restaurant: u8,
    pub food: Option<u8>,
    pub packaging: Option<u8>,
    pub accuracy: Option<u8>,
    pub courier: Option<u8>,
    pub care: Option<u8>,
    pub manner: Option<u8>,
    pub speed: Option<u8>,
}

/// Sum and number of star ratings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub sum: u64,
    pub count: u64,
}

/// Star ratings of a dish.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DishScore {
    pub restaurant_id: RestaurantId,
    pub dish_id: DishId,
    pub tally: Tally,
    pub revision: u64,
}
