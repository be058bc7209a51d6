//! Saved data of a customer: addresses, favourites and payment methods.

use crate::orders::PaymentMethod;
use crate::wire::Point;
use domain::ids::{AddressId, DishId, PaymentMethodId, RestaurantId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/me/addresses` and `PUT /v1/me/addresses/{id}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddressRequest {
    /// Name of the address, such as Home.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Home")]
    pub label: Option<String>,
    /// Location of the door.
    pub point: Point,
    /// Street, number, floor.
    #[schema(example = "Calle Mayor 1, 2B")]
    pub lines: String,
    /// Directions for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ring twice")]
    pub door_note: Option<String>,
}

/// A saved address. Orders can name it by its id.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SavedAddress {
    /// Address id, for `address_id` of `POST /order` and `POST /v1/quotes`.
    #[schema(value_type = String)]
    pub address_id: AddressId,
    /// Name of the address, such as Home.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Home")]
    pub label: Option<String>,
    /// Location of the door.
    pub point: Point,
    /// Street, number, floor.
    #[schema(example = "Calle Mayor 1, 2B")]
    pub lines: String,
    /// Directions for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ring twice")]
    pub door_note: Option<String>,
}

/// Answer to `GET /v1/me/addresses`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SavedAddresses {
    /// At most 20, in the order in which they were added.
    pub addresses: Vec<SavedAddress>,
}

/// `GET /v1/me/favourites`: up to 200 restaurants and dishes together, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Favourites {
    /// Ids of the favourite restaurants.
    #[schema(value_type = Vec<String>)]
    pub restaurant_ids: Vec<RestaurantId>,
    /// Favourite dishes, each with its restaurant.
    pub dishes: Vec<FavouriteDish>,
}

/// A favourite dish. It may no longer be on the menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FavouriteDish {
    /// Id of the dish's restaurant.
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Id of the dish.
    #[schema(value_type = String)]
    pub dish_id: DishId,
}

/// Request body of `POST /v1/me/payment-methods`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentMethodRequest {
    /// `card` or `wallet`.
    pub method: PaymentMethod,
    /// The gateway's token for the card or wallet. It is never shown again.
    #[schema(example = "tok_visa")]
    pub token: String,
    /// Brand, such as Visa.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "visa")]
    pub brand: Option<String>,
    /// Last four digits of the card, to recognise it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4242", min_length = 4, max_length = 4)]
    pub last_four: Option<String>,
    /// Whether this becomes the default payment method. The first one always does.
    #[serde(default)]
    pub default: bool,
}

/// A saved card or wallet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SavedPaymentMethod {
    /// Payment method id.
    #[schema(value_type = String)]
    pub payment_method_id: PaymentMethodId,
    /// `card` or `wallet`.
    pub method: PaymentMethod,
    /// Brand, such as Visa.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "visa")]
    pub brand: Option<String>,
    /// The last four digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4242")]
    pub last_four: Option<String>,
    /// Whether this is the default payment method.
    pub default: bool,
}

/// Answer to `GET /v1/me/payment-methods`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SavedPaymentMethods {
    /// At most 10, oldest first. One of them is the default.
    pub payment_methods: Vec<SavedPaymentMethod>,
}
