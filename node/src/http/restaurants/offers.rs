//! Lists the offers of a restaurant as they apply to one customer.

use super::recommendations::snapshot;
use crate::http::AppState;
use crate::http::request::auth::visitor::OptionalLogin;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, Reads};
use api::choices;
use api::codes::Code;
use api::coupons::{RestaurantOffer, RestaurantOffers};
use api::wire::Time;
use axum::extract::{Path, State};
use axum::http::header;
use axum::response::IntoResponse;
use domain::coupon::{CouponProblem, Payer, Shopper, standing};
use domain::ids::RestaurantId;
use domain::order::Fulfilment;
use node_process::clock;
use serde::Deserialize;
use utoipa::IntoParams;

/// Most offers in an answer: twice the number of those that can apply without a code.
const SHOWN: usize = 80;

/// Kind and time of the order that the customer plans.
#[derive(Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(super) struct OfferQuery {
    /// Delivery or pickup; delivery if absent
    #[param(value_type = Option<choices::Fulfilment>)]
    fulfilment: Option<Fulfilment>,
    /// Start of the time slot for which the food is ordered; now if absent
    #[param(value_type = Option<String>)]
    at: Option<Time>,
}

/// List the offers and public coupons of a restaurant
///
/// Offers for other hours are included. A login is optional. With one, the answer has the caller's
/// stamps, and leaves out what the caller cannot use any more.
#[utoipa::path(get, path = "/restaurants/{id}/offers", tag = "browse",
    security((), ("bearer" = [])),
    params(("id" = String, Path, description = "Restaurant id, res_.."), OfferQuery),
    responses((status = 200, body = RestaurantOffers, description = "The offers")))]
pub(super) async fn list(
    State(parts): State<AppState>,
    login: OptionalLogin,
    reads: Reads,
    Path(id): Path<String>,
    Params(query): Params<OfferQuery>,
) -> ApiResult<impl IntoResponse> {
    let restaurant_id: RestaurantId = params::id(&id, Code::RestaurantUnknown)?;
    let read = snapshot(&parts, &reads).await?;
    let restaurant = read.view.restaurant(restaurant_id)?;
    let restaurant = restaurant.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let (at, menu) = (query.at.map_or_else(clock::now, |at| at.0), read.view.menu(restaurant_id)?);
    let (offers, mut data) = (parts.kitchens.offers(), Vec::new());
    for offer in offers.running(restaurant_id, query.fulfilment.unwrap_or_default(), at).take(SHOWN)
    {
        let (coupon, terms) = (&offer.coupon, &offer.coupon.terms);
        let shopper = login.0.map(|account_id| Shopper { account_id, restaurant_id });
        let own = shopper.map(|it| standing(&read.view, coupon, it)).transpose();
        let own =
            own.map_err(|error| ApiError::internal("reading the uses of a coupon", &error))?;
        let dish_ids = menu.as_ref().filter(|_| coupon.needs_menu()).and_then(|menu| {
            let covered = menu.dish_ids.iter().copied().filter(|id| coupon.covers(*id, menu, at));
            Some(Vec::from_iter(covered)).filter(|it| it.len() < menu.dish_ids.len())
        });
        let is_refused =
            own.and_then(|it| it.problem).is_some_and(|it| it != CouponProblem::StampsMissing);
        let pays_own_fee = terms.payer == Payer::Platform
            && terms.is_for_delivery()
            && restaurant.own_ride_ms().is_some();
        if is_refused || pays_own_fee || dish_ids.as_ref().is_some_and(Vec::is_empty) {
            continue;
        }
        data.push(RestaurantOffer {
            coupon_id: coupon.id,
            offer: offer.shape.clone(),
            in_hours: offer.is_in_hours((at, &parts.kitchens.time_zone)),
            dish_ids,
            stamps: terms.offer.every_nth_order.map(|_| own.map_or(0, |it| it.stamps)),
        });
    }
    let personal = [(header::CACHE_CONTROL, "private, no-store")];
    Ok((FdIndex(read.index), personal, axum::Json(RestaurantOffers { data })))
}
