//! The city's map: tiles whose content never changes under their URL, and the search for places.

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use api::codes::Code;
use api::places as shape;
use api::problem::Problem;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use city_map::{MatchKind, PlaceMatch, unpacked};
use node_derived::maps::CityMap;
use serde::Deserialize;

/// Default number of places in one answer, which fits below an input field.
const PLACES: usize = 8;
/// Highest number of places in one answer.
const MOST_PLACES: usize = 20;

/// Get a part (tile) of the city map
///
/// `GET /v1/city` names the map and its zoom levels. A tile never changes, so cache it without a
/// limit.
#[utoipa::path(get, path = "/map/{hash}/{level}/{x}/{tile}", tag = "browse", security(()),
    params(("hash" = String, Path, description = "Hash of the map, `map.hash` in `GET /v1/city`"),
        ("level" = String, Path, description = "Zoom level, one of `map.levels` in `GET /v1/city`"),
        ("x" = String, Path, description = "Column of the tile, numbered as in other web maps"),
        ("tile" = String, Path,
            description = "Row of the tile, numbered as in other web maps, and .json",
            example = "12267.json")),
    responses((status = 200, body = shape::MapTile, description = "The tile"),
        (status = 204, description = "The tile is empty"),
        (status = 404, body = Problem, description = "The city has no map with this hash")))]
pub(super) async fn tile(
    State(map): State<CityMap>,
    headers: HeaderMap,
    Path((hash, level, x, tile)): Path<(String, String, String, String)>,
) -> ApiResult<Response> {
    let unknown = || ApiError::new(Code::MapUnknown);
    let map = map.newest();
    let map = map.get().filter(|map| map.facts().hash == hash).ok_or_else(unknown)?;
    let (level, x, y) = place(&level, &x, &tile).ok_or_else(unknown)?;
    let json = (header::CONTENT_TYPE, "application/json");
    let mut response = match map.tile(level, x, y) {
        None => StatusCode::NO_CONTENT.into_response(),
        Some(tile) if takes_gzip(&headers) => {
            ([json, (header::CONTENT_ENCODING, "gzip")], tile).into_response()
        }
        Some(tile) => {
            let plain = unpacked(&tile).map_err(|error| ApiError::internal("unpacking", &error))?;
            ([json], plain).into_response()
        }
    };
    let forever = HeaderValue::from_static("public, max-age=31536000, immutable");
    response.headers_mut().insert(header::CACHE_CONTROL, forever);
    response.headers_mut().insert(header::VARY, HeaderValue::from_static("accept-encoding"));
    Ok(response)
}

/// Parses the zoom level, column and row of a map tile.
fn place(level: &str, x: &str, tile: &str) -> Option<(u8, u32, u32)> {
    let y = tile.strip_suffix(".json")?;
    let place: (u8, u32, u32) = (level.parse().ok()?, x.parse().ok()?, y.parse().ok()?);
    // Accepts only one way to write a URL, so that caches store each tile once.
    let spelled = format!("{}/{}/{}", place.0, place.1, place.2);
    (spelled == format!("{level}/{x}/{y}")).then_some(place)
}

/// Whether the client accepts gzip.
fn takes_gzip(headers: &HeaderMap) -> bool {
    let said = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|it| it.to_str().ok());
    let mut all = said.flat_map(|line| line.split(','));
    all.any(|one| {
        let (name, weight) = one.split_once(';').unwrap_or((one, "q=1"));
        let weight = weight.trim().trim_start_matches("q=").parse::<f32>();
        name.trim().eq_ignore_ascii_case("gzip") && weight.is_ok_and(|weight| weight > 0.0)
    })
}

/// Text of a search for places, and the position of the person.
#[derive(Debug, Deserialize)]
pub(super) struct PlacesQuery {
    q: String,
    lat: Option<f64>,
    lng: Option<f64>,
    limit: Option<usize>,
}

/// Search addresses, streets and places
///
/// For suggestions while the customer types. The beginning of a word is enough; case, accents, word
/// order and one typing error are ignored. Among equally good results the nearest comes first.
/// The text may have short forms, a floor, a postcode and a town. If it can mean two houses, both
/// are listed. If the map lacks the house, the result is its street.
#[utoipa::path(get, path = "/places", tag = "browse", security(()),
    params(("q" = String, Query, description = "Text typed so far, such as Calle Mayor 1"),
        ("lat" = Option<f64>, Query, description = "Latitude in degrees; the city centre if absent",
            minimum = -90, maximum = 90),
        ("lng" = Option<f64>, Query,
            description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("limit" = Option<u32>, Query, description = "Number of results, 1 to 20; 8 if absent",
            minimum = 1, maximum = 20)),
    responses((status = 200, body = shape::PlacesFound, description = "The places found")))]
pub(super) async fn find(
    State(map): State<CityMap>,
    Params(asked): Params<PlacesQuery>,
) -> ApiResult<axum::Json<shape::PlacesFound>> {
    let PlacesQuery { q, lat, lng, limit } = asked;
    let limit = most(limit)?;
    let near = match (lat, lng) {
        (Some(lat), Some(lng)) => params::place(lat, lng)?,
        (None, None) => map.centre(),
        (Some(_), None) => {
            return Err(ApiError::field(
                Code::ParamInvalid,
                "lng",
                "is required together with lat",
            ));
        }
        (None, Some(_)) => {
            return Err(ApiError::field(
                Code::ParamInvalid,
                "lat",
                "is required together with lng",
            ));
        }
    };
    let found = map.newest().get().map(|map| map.places().find(&q, near, limit));
    Ok(answer(found.unwrap_or_default()))
}

/// A point that a person chose on the map.
#[derive(Debug, Deserialize)]
pub(crate) struct Point {
    lat: f64,
    lng: f64,
    limit: Option<usize>,
}

/// List addresses, streets and places near a point
///
/// Nearest first, within about two kilometres.
#[utoipa::path(get, path = "/places/near", tag = "browse", security(()),
    params(("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("limit" = Option<u32>, Query, description = "Number of results, 1 to 20; 8 if absent",
            minimum = 1, maximum = 20)),
    responses((status = 200, body = shape::PlacesFound, description = "The places nearby")))]
pub(super) async fn near(
    State(map): State<CityMap>,
    Params(Point { lat, lng, limit }): Params<Point>,
) -> ApiResult<axum::Json<shape::PlacesFound>> {
    let (at, limit) = (params::place(lat, lng)?, most(limit)?);
    let found = map.newest().get().map(|map| map.places().near(at, limit));
    Ok(answer(found.unwrap_or_default()))
}

fn most(limit: Option<usize>) -> ApiResult<usize> {
    match limit {
        None => Ok(PLACES),
        Some(limit) if (1..=MOST_PLACES).contains(&limit) => Ok(limit),
        Some(_) => Err(ApiError::field(Code::ParamInvalid, "limit", "must be from 1 to 20")),
    }
}

fn answer(found: Vec<PlaceMatch>) -> axum::Json<shape::PlacesFound> {
    axum::Json(shape::PlacesFound { data: found.into_iter().map(shown_place).collect() })
}

pub(crate) fn shown_place(found: PlaceMatch) -> shape::PlaceFound {
    let kind = match found.kind {
        MatchKind::Address => shape::PlaceKind::Address,
        MatchKind::Street => shape::PlaceKind::Street,
        MatchKind::Place => shape::PlaceKind::Place,
    };
    let PlaceMatch { label, detail, position, .. } = found;
    shape::PlaceFound { label, detail, position: position.into(), kind }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tile_url_is_accepted_only_in_its_canonical_form() {
        assert_eq!(place("15", "15600", "12267.json"), Some((15, 15_600, 12_267)));
        for (level, x, tile) in [
            ("15", "15600", "12267"),
            ("15", "015600", "12267.json"),
            ("+15", "15600", "12267.json"),
            ("15", "15600", "-1.json"),
            ("999", "15600", "12267.json"),
            ("", "", ".json"),
        ] {
            assert_eq!(place(level, x, tile), None, "{level}/{x}/{tile}");
        }
    }

    #[test]
    fn gzip_is_used_only_if_the_client_accepts_it() {
        let takes = |said: &str| {
            let mut headers = HeaderMap::new();
            headers.insert(header::ACCEPT_ENCODING, said.parse().unwrap());
            takes_gzip(&headers)
        };
        assert!(takes("gzip, deflate, br, zstd") && takes("br;q=1.0, GZIP;q=0.5"));
        assert!(!takes("br") && !takes("gzip;q=0, br") && !takes("identity"));
        assert!(!takes_gzip(&HeaderMap::new()));
    }
}
