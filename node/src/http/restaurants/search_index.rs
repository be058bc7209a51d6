//! Search index of this node, for operators: its size, and why something is found.

use super::filters::FilterQuery;
use super::search::{SearchContext, SearchRequest, warm};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::error::ApiResult;
use crate::http::request::params::Params;
use crate::http::request::writing::Log;
use api::search as shape;
use axum::extract::State;
use domain::city::Operate;
use node_derived::lists::door::Effort;
use search::{Section, Way, WordMeaning};
use serde::Deserialize;

/// Maximum number of restaurants, and of dishes, whose scores the explanation of a search shows.
const EXPLAINED: usize = 20;

/// Search text to explain, and the position of the customer.
#[derive(Debug, Deserialize)]
pub(super) struct ExplainQuery {
    q: String,
    lat: f64,
    lng: f64,
}

/// Get the size of this node's search index
#[utoipa::path(get, path = "/search", tag = "admin",
    responses((status = 200, body = shape::SearchStats, description = "Size of the index")))]
pub(super) async fn stats(
    State(parts): State<AppState>,
    _: Operator,
) -> ApiResult<axum::Json<shape::SearchStats>> {
    Ok(axum::Json(counted(&parts)?))
}

/// Rebuild the search index of this node
///
/// The old index is used until the new one is ready. Other nodes are not affected.
#[utoipa::path(post, path = "/search/rebuild", tag = "admin",
    responses((status = 200, body = shape::SearchStats,
            description = "Size of the old index; the rebuild has started")))]
pub(super) async fn rebuild(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
) -> ApiResult<axum::Json<shape::SearchStats>> {
    let id = parts.city.status().node_id;
    log.note(&operator.caller, Operate::RebuildSearch { id }).await?;
    parts.kitchens.rebuild.notify_one();
    Ok(axum::Json(counted(&parts)?))
}

fn counted(parts: &AppState) -> ApiResult<shape::SearchStats> {
    let mut expected = 0;
    for restaurant in parts.reader.view().restaurants() {
        expected += u64::from(restaurant?.is_listed());
    }
    let stats = parts.menus.stats();
    Ok(shape::SearchStats {
        restaurants: stats.restaurants,
        expected,
        dishes: stats.dishes,
        segments: stats.segments as u64,
        kept: stats.decoded as u64,
        kept_bytes: stats.decoded_bytes as u64,
        covers: stats.covers,
    })
}

/// Explain why a search finds its results, and how they are scored
///
/// Shows which words of the menus match each typed word, also by typos and synonyms, and how the
/// first results are scored.
#[utoipa::path(get, path = "/search/explain", tag = "admin",
    params(("q" = String, Query, description = "Search text, as a customer types it"),
        ("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        FilterQuery),
    responses((status = 200, body = shape::SearchExplanation,
            description = "Matching words and scores")))]
pub(super) async fn explain(
    State(parts): State<AppState>,
    _: Operator,
    query: (Params<ExplainQuery>, Params<FilterQuery>),
) -> ApiResult<axum::Json<shape::SearchExplanation>> {
    let (Params(asked), Params(wishes)) = query;
    let reading = search::Reading::of(&asked.q, &parts.facts.currency);
    let request = SearchRequest::of(reading, &wishes, (asked.lat, asked.lng), &parts.kitchens)?;
    warm(&parts.reached)?;
    let finding =
        SearchContext::of(&parts.menus, &parts.kitchens, &parts.facts, &request, Effort::Unlimited);
    let found = finding.found(&request.reading, (0, EXPLAINED), None, false)?;
    let words = finding.with_query(&request.reading, |query| parts.menus.explain(&query));
    let words = words.map_err(|error| {
        crate::http::request::error::ApiError::internal("explaining a search", &error)
    })?;
    let restaurants = found.restaurants.iter().map(|hit| (hit.number, None, hit.score, hit.text));
    let dishes = found.dishes.iter().map(|hit| (hit.number, Some(hit.dish), hit.score, hit.text));
    let row = |(number, dish, score, text): (u32, Option<u32>, f32, f32)| {
        let seen = finding.door.see(number)?;
        let cards = seen.kitchen.cards_so_far();
        Some(shape::FoundExplained {
            restaurant_id: seen.kitchen.restaurant.id,
            name: seen.kitchen.restaurant.profile.name.clone(),
            dish_id: dish.and_then(|dish| cards?.id(dish)),
            open: seen.state.open,
            distance_m: seen.to.distance_m,
            score: score.into(),
            words: text.into(),
        })
    };
    Ok(axum::Json(shape::SearchExplanation {
        words: words.into_iter().map(word).collect(),
        found: restaurants.chain(dishes).filter_map(row).collect(),
    }))
}

fn word(meaning: WordMeaning) -> shape::WordExplained {
    let section = match meaning.section {
        Section::Restaurants => "restaurants",
        Section::Dishes => "dishes",
    };
    let way = match meaning.way {
        Way::Typed => "typed",
        Way::Synonym => "synonym",
        Way::Beginning => "beginning",
        Way::Typo => "typo",
    };
    shape::WordExplained {
        typed: meaning.typed,
        section: section.to_owned(),
        field: meaning.field.to_owned(),
        word: meaning.word,
        way: way.to_owned(),
        documents: meaning.documents,
        weight: meaning.weight.into(),
    }
}
