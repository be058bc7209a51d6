//! Price quotes: baskets with a guaranteed price, each for one order.

pub(crate) mod make;

pub use make::MakeQuote;

use crate::ids::{AccountId, OrderId, QuoteId, RestaurantId};
use crate::order::{
    Destination, Forecast, Fulfilment, OrderRequest, OrderTiming, RoadDistance, Window,
};
use crate::pricing::{BasketLine, Receipt};
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A basket with a guaranteed price.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    pub id: QuoteId,
    pub customer_id: AccountId,
    pub restaurant_id: RestaurantId,
    pub basket: Vec<BasketLine>,
    #[serde(default)]
    pub fulfilment: Fulfilment,
    #[serde(default)]
    pub when: OrderTiming,
    pub destination: Option<Destination>,
    /// Straight line from the kitchen to the door in metres, measured by the node that received the
    /// request. 0 for pickup.
    #[serde(default)]
    pub distance_m: u32,
    /// Way to the door by road. `None` for pickup, in a city without roads, and below feature
    /// level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub road: Option<RoadDistance>,
    /// Code of a coupon, as the customer typed it. `None` for no coupon.
    #[serde(default)]
    pub coupon_code: Option<String>,
    /// Period in which the order will be delivered or ready for pickup if it is placed at once.
    #[serde(default)]
    pub promised: Window,
    /// Predicted delivery or pickup time, which is promised to the order placed from this quote.
    /// `None` at feature level 1 and for scheduled orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forecast: Option<Forecast>,
    /// Receipt without a tip.
    pub receipt: Receipt,
    pub made_at: Timestamp,
    pub made_index: u64,
    /// End of the quote. No order can use it from this moment on, even if its deadline fires later.
    pub expires_at: Timestamp,
    pub used_by: Option<OrderId>,
    pub request: Digest,
    /// Allergies of the order that the quote repeats, encrypted. `None` if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allergies: Option<Sealed>,
}

impl Quote {
    /// The basket, fulfilment and time that were quoted.
    pub fn order_request(&self) -> OrderRequest {
        OrderRequest {
            restaurant_id: self.restaurant_id,
            basket: self.basket.clone(),
            fulfilment: self.fulfilment,
            when: self.when,
            destination: self.destination.clone(),
            distance_m: self.distance_m,
            road: self.road,
            coupon_code: self.coupon_code.clone(),
            forecast: self.forecast,
        }
    }
}
