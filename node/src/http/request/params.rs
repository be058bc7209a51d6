//! Parses path and query parameters. An error contains the name of the wrong parameter.

use super::error::ApiError;
use api::codes::Code;
use api::wire::{PAGE_DEFAULT, PAGE_MOST, Page};
use axum::extract::{FromRequestParts, Query};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Uri, header};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::OrderId;
use domain::position::{Position, PositionError};
use domain::time::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use storage::OrderCursor;

/// Query string parsed into a known type.
#[derive(Clone, Debug)]
pub(crate) struct Params<T>(pub(crate) T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequestParts<S> for Params<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        query(&parts.uri).map(Self)
    }
}

/// Parses the query string into `T`. Parameters that `T` lacks are left to other extractors.
pub(crate) fn query<T: DeserializeOwned>(uri: &Uri) -> Result<T, ApiError> {
    match Query::<T>::try_from_uri(uri) {
        Ok(Query(params)) => Ok(params),
        Err(error) => {
            // Message format: "Failed to deserialize query string: lat: invalid float literal"
            let full = error.to_string();
            let said = full.split_once(": ").map_or(full.as_str(), |(_, said)| said);
            let named = said.split_once(": ").filter(|(name, _)| !name.contains(' '));
            let (name, said) = match named {
                Some((name, said)) => (name, said),
                None => (said.split('`').nth(1).unwrap_or("query"), said),
            };
            Err(ApiError::field(Code::ParamInvalid, name, said))
        }
    }
}

/// Query parameters `?limit=` and `?cursor=`.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Paging {
    limit: Option<usize>,
    cursor: Option<String>,
}

impl Paging {
    /// Number of rows on this page.
    pub(crate) fn limit(&self) -> Result<usize, ApiError> {
        limit(self.limit)
    }

    /// Cursor of a list of orders, if one was sent.
    pub(crate) fn order_cursor(&self) -> Result<Option<OrderCursor>, ApiError> {
        let found = self.time_cursor()?;
        Ok(found.map(|(placed_at, id)| OrderCursor { placed_at, id: OrderId(id) }))
    }

    /// Cursor of a list that is sorted by time, newest first. It contains a time and an id.
    pub(crate) fn time_cursor(&self) -> Result<Option<(Timestamp, [u8; 16])>, ApiError> {
        let Some(text) = &self.cursor else { return Ok(None) };
        let wrong =
            || ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
        let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|_| wrong())?;
        let (at, id) = bytes.split_first_chunk::<8>().ok_or_else(wrong)?;
        let id = id.try_into().map_err(|_| wrong())?;
        Ok(Some((Timestamp(i64::from_be_bytes(*at)), id)))
    }

    /// Cursor that is the last id of the previous page.
    pub(crate) fn id_cursor<T: std::str::FromStr>(&self) -> Result<Option<T>, ApiError> {
        let Some(text) = &self.cursor else { return Ok(None) };
        let wrong =
            |_| ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
        text.parse().map(Some).map_err(wrong)
    }
}

/// Validates `?limit=` and returns the number of rows.
pub(crate) fn limit(asked: Option<usize>) -> Result<usize, ApiError> {
    match asked {
        None => Ok(PAGE_DEFAULT),
        Some(limit) if (1..=PAGE_MOST).contains(&limit) => Ok(limit),
        Some(_) => Err(ApiError::field(Code::ParamInvalid, "limit", "must be from 1 to 100")),
    }
}

/// Builds the cursor after a row of a list that is sorted by time, newest first.
pub(crate) fn after(at: Timestamp, id: [u8; 16]) -> String {
    let mut bytes = at.0.to_be_bytes().to_vec();
    bytes.extend_from_slice(&id);
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Converts a page of orders with `render`.
pub(crate) fn order_page<T>(
    page: storage::OrderPage,
    render: impl FnMut(Arc<domain::order::Order>) -> Result<T, ApiError>,
) -> Result<Page<T>, ApiError> {
    let next_cursor = page.next.map(|cursor| after(cursor.placed_at, cursor.id.0));
    let has_more = next_cursor.is_some();
    let data = page.orders.into_iter().map(render).collect::<Result<_, _>>()?;
    Ok(Page { data, next_cursor, has_more })
}

/// Position from `?lat=` and `?lng=`.
pub(crate) fn place(lat: f64, lng: f64) -> Result<Position, ApiError> {
    Position::from_degrees(lat, lng).map_err(|error| {
        let name = match error {
            PositionError::Latitude => "lat",
            PositionError::Longitude => "lng",
        };
        ApiError::field(Code::ParamInvalid, name, error.to_string())
    })
}

/// Validates coordinates from a request body. `pointer` is their JSON pointer, for error messages.
pub(crate) fn point(pointer: &str, point: api::wire::Point) -> Result<Position, ApiError> {
    Position::from_degrees(point.lat, point.lng).map_err(|error| {
        let name = match error {
            PositionError::Latitude => "lat",
            PositionError::Longitude => "lng",
        };
        ApiError::field(Code::FieldInvalid, format!("{pointer}/{name}"), error.to_string())
    })
}

/// Formats a version as an ETag.
pub(crate) fn etag(version: u64) -> String {
    format!("\"{version}\"")
}

/// Version in the `If-Match` header, if it was sent.
pub(crate) fn if_match(headers: &HeaderMap) -> Result<Option<u64>, ApiError> {
    let Some(tag) = headers.get(header::IF_MATCH) else { return Ok(None) };
    let version = tag.to_str().ok().and_then(|tag| tag.trim_matches('"').parse().ok());
    let wrong =
        || ApiError::field(Code::ParamInvalid, "If-Match", "must be a version, such as \"7\"");
    version.map(Some).ok_or_else(wrong)
}

/// Parses an id from a path. An invalid one gets the same error as an unknown one.
pub(crate) fn id<T: std::str::FromStr>(text: &str, unknown: Code) -> Result<T, ApiError> {
    text.parse().map_err(|_| ApiError::new(unknown))
}

/// Parses a day in a query.
pub(crate) fn day(
    name: &str,
    text: Option<&str>,
) -> Result<Option<domain::calendar::LocalDate>, ApiError> {
    let wrong = |_| ApiError::field(Code::ParamInvalid, name, "must be a date, such as 2026-03-29");
    text.map(|text| text.parse().map_err(wrong)).transpose()
}
