//! Counts the restaurants near a place for each cuisine and price level, so that apps can show the
//! numbers next to these filters.

use super::filters::FilterQuery;
use super::search::{DerivedIndex, SearchContext, SearchRequest, searchable, warm};
use crate::http::request::cached_json::{RowWriter, sent};
use crate::http::request::error::ApiResult;
use crate::http::request::params::Params;
use crate::http::request::reading::Reads;
use api::search::{CuisineCount, Cuisines};
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::IntoResponse;
use node_derived::lists::door::Effort;
use node_derived::lists::kitchens::Kitchens;
use node_process::facts::CityFacts;
use search::MenuIndex;
use serde::Deserialize;
use std::sync::Arc;

/// Place of the customer, and an optional search text.
#[derive(Debug, Deserialize)]
pub(super) struct CuisinesQuery {
    lat: f64,
    lng: f64,
    q: Option<String>,
}

/// Count restaurants by cuisine, by price level and with offers
///
/// Takes the filters of `GET /v1/restaurants` and counts the restaurants that match. The counts by
/// cuisine ignore the filter `cuisine`, those by price level ignore `price_level`, and the count of
/// offers ignores `offers`, so that an app can show all choices beside the list. With `q` only
/// results of that search are counted.
#[utoipa::path(get, path = "/cuisines", tag = "browse", security(()),
    params(("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("q" = Option<String>, Query, description = "Count only results of this search text"),
        FilterQuery,
        ("after" = Option<u64>, Query,
            description = "Wait for the change with this log index (`Fd-Index` in its answer)")),
    responses((status = 200, body = Cuisines,
            description = "Cuisines, the most common first, and price levels"),
        (status = 304, description = "Your copy is current")))]
pub(super) async fn count(
    State(index): State<MenuIndex>,
    State(kitchens): State<Arc<Kitchens>>,
    State(facts): State<Arc<CityFacts>>,
    State(reached): State<DerivedIndex>,
    reads: Reads,
    headers: HeaderMap,
    query: (Params<CuisinesQuery>, Params<FilterQuery>),
) -> ApiResult<impl IntoResponse> {
    let (Params(asked), Params(wishes)) = query;
    let (question, filters) = (wishes.question(asked.lat, asked.lng)?, wishes.filters()?);
    let text = asked.q.as_deref().filter(|text| !text.trim().is_empty());
    let reading = text.map(|text| search::Reading::of(text, &facts.currency));
    let request =
        reading.map(|it| SearchRequest::of(it, &wishes, (asked.lat, asked.lng), &kitchens));
    let request = request.transpose()?;
    warm(&reached)?;
    let wanted = reads.derived().await?;
    let head = searchable(&kitchens, wanted).await;
    let (counted, door) = if let Some(request) = &request {
        let finding = SearchContext::of(&index, &kitchens, &facts, request, Effort::Unlimited);
        (finding.found(&request.reading, (0, 1), None, true)?.counted, finding.door)
    } else {
        let door = kitchens.door(question, &filters);
        (door.count(), door)
    };
    let cuisines = door.cuisines(&counted).into_iter().map(|(cuisine, restaurants)| CuisineCount {
        cuisine: String::from(&*cuisine),
        restaurants,
    });
    let price_levels = door.price_levels(&counted).to_vec();
    let offers = door.offers(&counted);
    let answer = Cuisines { cuisines: cuisines.collect(), price_levels, offers };
    Ok(sent(&headers, head, wanted <= head, RowWriter::of(&answer, 0)?.finish()))
}
