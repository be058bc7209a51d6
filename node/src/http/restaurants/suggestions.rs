//! Suggests search texts while the customer types.

use super::filters::FilterQuery;
use super::search::{DerivedIndex, SearchParams, warm};
use crate::http::request::error::ApiResult;
use crate::http::request::params::{self, Params};
use api::choices;
use api::search as shape;
use axum::extract::State;
use axum::http::header::CACHE_CONTROL;
use axum::response::IntoResponse;
use node_derived::lists::kitchens::Kitchens;
use node_process::facts::CityFacts;
use search::meaning::may_exclude;
use search::{MenuIndex, Standing, Worth};
use std::sync::Arc;

/// Suggest search texts while the customer types
///
/// Only texts with results at this place are suggested, those of open restaurants first. If
/// nothing begins with a text of three or more letters, one typing mistake is corrected.
#[utoipa::path(get, path = "/autocomplete", tag = "browse", security(()),
    params(("q" = String, Query, description = "Text typed so far"),
        ("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("fulfilment" = Option<choices::Fulfilment>, Query,
            description = "Delivery or pickup; delivery if absent"),
        ("open_now" = Option<bool>, Query,
            description = "Only texts with results that can be ordered now"),
        ("diet" = Option<String>, Query,
            description = "Only dishes that fit all of these diets, such as vegan,gluten_free"),
        ("without" = Option<String>, Query,
            description = "Only dishes that contain none of these allergens, such as nuts,milk"),
        ("limit" = Option<u32>, Query,
            description = "Number of results, 1 to 20; 20 if absent", minimum = 1, maximum = 20)),
    responses((status = 200, body = shape::Suggestions, description = "Suggested search texts")))]
pub(super) async fn autocomplete(
    State(index): State<MenuIndex>,
    State(kitchens): State<Arc<Kitchens>>,
    State(facts): State<Arc<CityFacts>>,
    State(reached): State<DerivedIndex>,
    Params(asked): Params<SearchParams>,
    Params(wishes): Params<FilterQuery>,
) -> ApiResult<impl IntoResponse> {
    let limit = params::limit(asked.limit)?.min(search::MAX_SUGGESTIONS);
    let (question, mut filters) = (wishes.question(asked.lat, asked.lng)?, wishes.filters()?);
    warm(&reached)?;
    if may_exclude(&asked.q) {
        let mut typed = filters.clone();
        search::Reading::of(&asked.q, &facts.currency).narrow(&mut typed);
        filters.without = typed.without;
    }
    let door = kitchens.door(question, &filters);
    let worth = |restaurant, dish: Option<u32>| {
        let Standing { worth, dishes, fails } = door.standing(restaurant, None);
        let only = |dish: u32| dishes.get(dish as usize..=dish as usize).unwrap_or_default();
        let fits = fails == 0 && filters.fit_one_of(dish.map_or(dishes, only));
        if fits { worth } else { Worth::Nothing }
    };
    let suggestions = index.suggest_by_dish(&asked.q, limit, &worth);
    let suggestions = suggestions.into_iter().map(|suggestion| suggestion.text).collect();
    Ok(([(CACHE_CONTROL, "no-cache")], axum::Json(shape::Suggestions { suggestions })))
}
