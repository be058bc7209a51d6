//! Converts a basket with its address and time to the types of the domain. Quotes and orders share
//! this.

use super::distance;
use crate::http::accounts::addresses::{chosen, destination, note};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::orders::{Address, OrderTiming};
use api::quotes as shape;
use domain::account::Belongings;
use domain::ids::{AccountId, AddressId, RestaurantId};
use domain::order::{Fulfilment, OrderRequest};
use domain::pricing::{BasketLine, BasketOption};
use node_derived::lists::kitchens::Kitchens;
use node_people::vault::Vault;

/// Basket, address, time and coupon from a request body.
pub(super) struct BasketInput {
    pub(crate) restaurant_id: RestaurantId,
    pub(super) basket: Vec<shape::BasketLine>,
    pub(crate) address: Option<Address>,
    pub(super) address_id: Option<AddressId>,
    pub(crate) fulfilment: Option<Fulfilment>,
    pub(crate) when: Option<OrderTiming>,
    pub(super) coupon_code: Option<String>,
}

/// Encrypts personal data and calculates the distance. `saved` contains the customer's saved
/// addresses, if the body refers to one.
pub(super) async fn convert_basket(
    vault: &Vault,
    kitchens: &Kitchens,
    reads: &Reads,
    customer: AccountId,
    saved: Option<&Belongings>,
    said: BasketInput,
) -> ApiResult<OrderRequest> {
    let BasketInput { restaurant_id, basket, address, address_id, fulfilment, when, coupon_code } =
        said;
    let address = chosen(vault, customer, saved, address, address_id)?;
    let fulfilment = fulfilment.unwrap_or_default();
    let destination = match (&address, fulfilment) {
        (Some(address), _) => Some(destination(vault, customer, address)?),
        (None, Fulfilment::Pickup) => None,
        (None, Fulfilment::Delivery) => {
            return Err(ApiError::field(
                Code::FieldInvalid,
                "/address",
                "is required for delivery",
            ));
        }
    };
    let distance_m = match &destination {
        Some(destination) => distance(kitchens, reads, restaurant_id, destination.position).await?,
        None => None,
    };
    Ok(OrderRequest {
        restaurant_id,
        basket: lines(vault, customer, basket)?,
        fulfilment,
        when: when.unwrap_or_default().into(),
        destination,
        // The distance to an unknown restaurant is 0. `apply` rejects the restaurant.
        distance_m: distance_m.unwrap_or(0),
        road: None,
        coupon_code,
        forecast: None,
    })
}

/// Converts basket lines to the types of the domain, with encrypted notes for the kitchen.
pub(super) fn lines(
    vault: &Vault,
    customer: AccountId,
    basket: Vec<shape::BasketLine>,
) -> ApiResult<Vec<BasketLine>> {
    let option = |option: shape::BasketOption| BasketOption {
        option_id: option.option_id,
        quantity: option.quantity,
    };
    let mut lines = Vec::with_capacity(basket.len());
    for (place, line) in basket.into_iter().enumerate() {
        let words = note(&format!("/basket/{place}/note"), line.note.as_deref())?;
        lines.push(BasketLine {
            dish_id: line.dish_id,
            quantity: line.quantity,
            options: line.options.into_iter().map(option).collect(),
            // Most lines have no note. An empty one is not encrypted.
            note: match words {
                "" => domain::sealed::Sealed::default(),
                words => vault.seal(customer, words)?,
            },
            if_unavailable: line.if_unavailable.unwrap_or_default(),
            none_of: line.none_of,
        });
    }
    Ok(lines)
}
