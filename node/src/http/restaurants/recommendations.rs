//! Recommends dishes for a restaurant's menu, for a basket, and for the home page.

use super::filters::listed;
use super::search::{reach, warm};
use crate::http::AppState;
use crate::http::request::auth::visitor::OptionalLogin;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::choices;
use api::codes::Code;
use api::recommendations::{Recommendation, Recommendations};
use api::wire::Time;
use axum::extract::{Path, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use domain::ids::{DishId, RestaurantId};
use domain::limits::BASKET_LINES;
use domain::order::Fulfilment;
use node_derived::recommendations::Recommender;
use node_process::clock;
use node_process::facts::CityFacts;
use search::Filters;
use serde::Deserialize;
use std::collections::BTreeSet;
use utoipa::IntoParams;

/// Number of dishes in an answer if the request names no limit.
const DISHES: usize = 10;

/// Query parameters of both kinds of recommendations.
#[derive(Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(super) struct DishQuery {
    /// Only dishes that fit all of these diets, such as vegan,gluten_free
    diet: Option<String>,
    /// Only dishes that contain none of these allergens, such as nuts,milk. Dishes without allergen
    /// information are left out
    without: Option<String>,
    /// Delivery or pickup; delivery if absent
    #[param(value_type = Option<choices::Fulfilment>)]
    fulfilment: Option<Fulfilment>,
    /// Time at which the dishes must be on sale; now if absent
    #[param(value_type = Option<String>)]
    at: Option<Time>,
    /// Most dishes, 1 to 100; 10 if absent
    #[param(minimum = 1, maximum = 100)]
    limit: Option<usize>,
}

impl DishQuery {
    fn recommender<'a>(
        &self,
        parts: &'a AppState,
        facts: &'a CityFacts,
        read: &'a ReadSnapshot,
        login: OptionalLogin,
    ) -> ApiResult<Recommender<'a>> {
        Ok(Recommender {
            histories: &parts.histories,
            view: &read.view,
            facts,
            filters: Filters {
                diets: listed("diet", self.diet.as_deref())?.into_iter().collect(),
                without: listed("without", self.without.as_deref())?.into_iter().collect(),
                ..Filters::default()
            },
            fulfilment: self.fulfilment.unwrap_or_default(),
            at: self.at.map_or_else(clock::now, |at| at.0),
            customer: login.0,
            limit: params::limit(self.limit.or(Some(DISHES)))?,
        })
    }
}

/// Dishes in the customer's basket.
#[derive(Debug, Deserialize)]
pub(super) struct BasketQuery {
    #[serde(default)]
    with: String,
}

/// Recommend dishes of a restaurant
///
/// With `with`, dishes that go well with that basket come first. Otherwise dishes that the caller
/// has ordered before come first, then popular ones. A login is optional. Dishes that are sold out,
/// not on sale at that time or for adults only are never recommended.
#[utoipa::path(get, path = "/restaurants/{id}/recommendations", tag = "browse",
    security((), ("bearer" = [])),
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("with" = Option<String>, Query,
            description = "Up to 100 dish ids, separated by commas; unknown ones are ignored"),
        DishQuery),
    responses((status = 200, body = Recommendations, description = "Dishes, best first")))]
pub(super) async fn for_basket(
    State(parts): State<AppState>,
    login: OptionalLogin,
    reads: Reads,
    Path(id): Path<String>,
    Params(basket): Params<BasketQuery>,
    Params(query): Params<DishQuery>,
) -> ApiResult<Response> {
    let id: RestaurantId = params::id(&id, Code::RestaurantUnknown)?;
    let basket: BTreeSet<DishId> =
        basket.with.split(',').filter_map(|id| id.trim().parse().ok()).collect();
    if basket.len() > BASKET_LINES {
        return Err(ApiError::field(Code::ParamInvalid, "with", "must have at most 100 dishes"));
    }
    let (read, clients) = (snapshot(&parts, &reads).await?, parts.clients.now());
    let kitchen = parts.kitchens.kitchen(id);
    let kitchen = kitchen.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let data =
        query.recommender(&parts, &clients.facts, &read, login)?.for_basket(&kitchen, basket)?;
    Ok(answer(read.index, data))
}

/// Position of the customer.
#[derive(Debug, Deserialize)]
pub(super) struct PlaceQuery {
    lat: f64,
    lng: f64,
}

/// Recommend dishes of the open restaurants that serve a place
///
/// Dishes that the caller has ordered before fill up to half of the limit. Popular dishes of the
/// nearest restaurants follow. A login is optional. The list is empty in a city without orders.
#[utoipa::path(get, path = "/recommendations", tag = "browse", security((), ("bearer" = [])),
    params(("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        DishQuery),
    responses((status = 200, body = Recommendations, description = "Dishes, best first")))]
pub(super) async fn for_place(
    State(parts): State<AppState>,
    login: OptionalLogin,
    reads: Reads,
    Params(place): Params<PlaceQuery>,
    Params(query): Params<DishQuery>,
) -> ApiResult<Response> {
    let place = params::place(place.lat, place.lng)?;
    let (read, clients) = (snapshot(&parts, &reads).await?, parts.clients.now());
    let recommender = query.recommender(&parts, &clients.facts, &read, login)?;
    let data = recommender.for_place(&parts.kitchens, place, read.index)?;
    Ok(answer(read.index, data))
}

/// Takes a view of the database, and waits briefly until the data in memory is as new.
pub(super) async fn snapshot(parts: &AppState, reads: &Reads) -> ApiResult<ReadSnapshot> {
    warm(&parts.reached)?;
    let read = reads.browsing().await?;
    reach(&parts.reached, read.index).await;
    Ok(read)
}

fn answer(index: u64, data: Vec<Recommendation>) -> Response {
    let personal = [(header::CACHE_CONTROL, "private, no-store")];
    (FdIndex(index), personal, axum::Json(Recommendations { data })).into_response()
}
