//! Baskets and their prices.

use crate::choices;
use crate::orders::{Address, EtaWindow, OrderTiming, Receipt};
use crate::wire::Time;
use domain::ids::{AddressId, DishId, OptionGroupId, OptionId, QuoteId, RestaurantId};
use domain::order::Fulfilment;
use domain::pricing::IfUnavailable;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A line of a basket.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BasketLine {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    /// Number of portions; 1 if absent.
    #[serde(default = "one")]
    #[schema(minimum = 1, maximum = 99)]
    pub quantity: u32,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub options: Vec<BasketOption>,
    /// Ids of option groups from which nothing is wanted. Any other group without a chosen option
    /// gets its default options.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, example = json!([]))]
    pub none_of: Vec<OptionGroupId>,
    /// Note for the restaurant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no onions")]
    pub note: Option<String>,
    /// Action if the dish is not available: `remove`, `substitute` or `cancel_order`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::IfUnavailable>)]
    pub if_unavailable: Option<IfUnavailable>,
}

/// A chosen option.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BasketOption {
    #[schema(value_type = String)]
    pub option_id: OptionId,
    /// Quantity of the option for one portion; 1 if absent.
    #[serde(default = "one")]
    pub quantity: u32,
}

fn one() -> u32 {
    1
}

/// Request body of `POST /v1/quotes`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuoteRequest {
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    pub basket: Vec<BasketLine>,
    /// Delivery address; or send `address_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// Id of a saved address from `GET /v1/me/addresses`, instead of `address`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub address_id: Option<AddressId>,
    /// Delivery or pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fulfilment>)]
    pub fulfilment: Option<Fulfilment>,
    /// As soon as possible, or a time slot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<OrderTiming>,
    /// Coupon code. Case is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "WELCOME10")]
    pub coupon_code: Option<String>,
}

/// A priced basket.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Quote {
    #[schema(value_type = String)]
    pub quote_id: QuoteId,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    #[schema(value_type = choices::Fulfilment)]
    pub fulfilment: Fulfilment,
    pub when: OrderTiming,
    /// Promised time of delivery, or when the food is ready for pickup.
    pub promised: EtaWindow,
    /// Current shortage for this delivery; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_shortage: Option<crate::restaurants::CourierShortage>,
    pub receipt: Receipt,
    /// The price is valid until then, for one order.
    pub expires_at: Time,
}
