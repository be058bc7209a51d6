//! Converts a basket with its address and time to the types of the domain. Quotes and orders share
//! this.

use super::rounded_door;
use crate::http::accounts::addresses::{chosen, note};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::orders::{Address, OrderTiming};
use api::quotes as shape;
use domain::Rule;
use domain::account::Belongings;
use domain::ids::{AccountId, AddressId, RestaurantId};
use domain::order::{Fulfilment, OrderRequest};
use domain::pricing::{BasketLine, BasketOption};
use geo_index::haversine_m;
use node_derived::lists::kitchens::{Kitchens, metres};
use node_derived::lists::trip::has_road_fees;
use node_live::roads::CityRoads;
use node_people::vault::Vault;
use node_process::clock;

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
    roads: &CityRoads,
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
        (Some(address), _) => {
            Some(rounded_door::of_request(&reads.here(), vault, customer, address)?)
        }
        (None, Fulfilment::Pickup) => None,
        (None, Fulfilment::Delivery) => {
            return Err(ApiError::field(
                Code::FieldInvalid,
                "/address",
                "is required for delivery",
            ));
        }
    };
    let wanted = OrderRequest {
        restaurant_id,
        basket: lines(vault, customer, basket)?,
        fulfilment,
        when: when.unwrap_or_default().into(),
        destination,
        distance_m: 0,
        road: None,
        coupon_code,
        forecast: None,
    };
    measured(kitchens, roads, reads, wanted).await
}

/// Adds the distances from the restaurant to the door.
pub(super) async fn measured(
    kitchens: &Kitchens,
    roads: &CityRoads,
    reads: &Reads,
    mut wanted: OrderRequest,
) -> ApiResult<OrderRequest> {
    let Some(door) = wanted.destination.as_ref().map(|it| it.position) else { return Ok(wanted) };
    // The map in memory is empty right after a start.
    let restaurant = match kitchens.get(wanted.restaurant_id) {
        Some(restaurant) => Some(restaurant),
        None => reads.newest().await?.view.restaurant(wanted.restaurant_id)?,
    };
    // `apply` rejects an unknown restaurant.
    let Some(kitchen) = restaurant.map(|it| it.profile.position) else { return Ok(wanted) };
    wanted.distance_m = metres(haversine_m(kitchen, door));
    if !reads.here().has_rule(Rule::PayByRoad)? {
        return Ok(wanted);
    }
    let is_loading = roads.are_still_loading().await;
    if is_loading && has_road_fees(reads.here().terms()?.as_deref(), clock::now()) {
        let why = "This node is still loading the roads, on which the delivery fee depends. \
            Ask another node, or wait.";
        return Err(ApiError::because(Code::Warming, why));
    }
    Ok(OrderRequest { road: roads.delivery(kitchen, door), ..wanted })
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
