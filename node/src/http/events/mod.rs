//! Pages of the event feed: all events that the caller may see, in order, from any cursor.

mod integrations;
mod keys;
pub(super) mod routes;
pub(crate) mod sockets;
pub(crate) mod stream_access;
mod stream_state;
pub(crate) mod streams;
mod webhooks;

use super::request::auth::Audience;
use super::request::error::{ApiError, ApiResult};
use super::request::names;
use super::request::params::Params;
use super::request::reading::FdIndex;
use api::codes::Code;
use api::events as shape;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::{Cursor, Event, Viewer};
use node_live::hub::{EventFilter, FeedFollower, FollowEnd};
use raft::CityHandle;
use serde::Deserialize;
use serde_json::json;
use std::time::Duration;
use storage::FEED_PAGE;
use streams::StreamContext;
use tokio::time::Instant;

/// Longest time that a request waits for new events, in seconds.
const WAIT_S: u64 = 25;
/// Most pages of the feed that one request reads. A caller who may see few events gets a cursor to
/// continue with, so that no request searches a whole month.
const PAGES: usize = 10;
/// Most event types in one request.
const TYPES: usize = 50;

/// Query of the event feed: start cursor, event types, page size, and seconds to wait for new
/// events.
#[derive(Debug, Deserialize)]
pub(super) struct FeedQuery {
    after: Option<String>,
    types: Option<String>,
    limit: Option<usize>,
    wait_s: Option<u64>,
}

/// List events of the city, such as placed orders, oldest first
///
/// In order and without gaps. Operators get all events, customers those of their orders and
/// account, couriers also those of their deliveries, and staff with `restaurant_id` those of their
/// restaurant. `wait_s` keeps the request open until there is a new event. Continue from `next`,
/// even if a page was empty. Without `after` the list starts at the oldest event kept.
#[utoipa::path(get, path = "/events", tag = "events",
    params(("after" = Option<String>, Query,
        description = "Only events after this event id or log index; all if absent"),
        ("types" = Option<String>, Query,
            description = "Only these event types, such as order.placed,order.*; all if absent"),
        ("restaurant_id" = Option<String>, Query,
            description = "Only events of this restaurant, res_..; required for its staff"),
        ("limit" = Option<u32>, Query,
            description = "Events per page; 1000 if absent", minimum = 1, maximum = 1000),
        ("wait_s" = Option<u32>, Query,
            description = "Seconds to wait for a new event, at most 25", maximum = 25)),
    responses((status = 200, body = shape::EventPage, description = "Events")))]
pub(super) async fn page(
    source: StreamContext,
    State(city): State<CityHandle>,
    audience: Audience,
    Params(asked): Params<FeedQuery>,
) -> ApiResult<impl IntoResponse> {
    let oldest = source.reader.view().feed_oldest()?;
    let after = match &asked.after {
        None => oldest,
        Some(text) => cursor("after", text)?,
    };
    let limit = match asked.limit {
        None => FEED_PAGE,
        Some(limit) if (1..=FEED_PAGE).contains(&limit) => limit,
        Some(_) => {
            return Err(ApiError::field(Code::ParamInvalid, "limit", "must be from 1 to 1000"));
        }
    };
    let wait = Duration::from_secs(asked.wait_s.unwrap_or(0).min(WAIT_S));
    let viewer = audience.viewer;
    let which = EventFilter { viewer, order: None, types: types(asked.types.as_deref())? };
    // A waiting request counts as an open stream.
    let _seat = source.live.seat(audience.caller.account_id())?;
    let head = city.applied();
    let follow = FeedFollower::new(&source.live, &source.reader, &source.facts, which, after);
    let read = read(&source, follow, limit, wait).await;
    let (events, next) = read.map_err(|end| match end {
        FollowEnd::Expired { oldest } => expired(oldest, source.live.head(), viewer),
        FollowEnd::Over => ApiError::new(Code::Internal),
    })?;
    let answer = shape::EventPage {
        events,
        next: next.to_string(),
        head: head.max(city.applied()),
        oldest: oldest.to_string(),
    };
    Ok((FdIndex(answer.head), axum::Json(answer)))
}

async fn read(
    source: &StreamContext,
    mut follow: FeedFollower,
    limit: usize,
    wait: Duration,
) -> Result<(Vec<shape::Event>, Cursor), FollowEnd> {
    let until = Instant::now() + wait;
    let (mut events, mut pages) = (Vec::new(), 0);
    loop {
        while events.len() < limit
            && let Some(told) = follow.try_next()?
        {
            events.push(told.shown());
        }
        if follow.is_behind() && events.len() < limit && pages < PAGES {
            pages += 1;
            tokio::task::yield_now().await;
            continue;
        }
        if !events.is_empty() || follow.is_behind() || Instant::now() >= until {
            return Ok((events, follow.passed()));
        }
        tokio::select! {
            told = follow.next() => events.push(told?.shown()),
            () = tokio::time::sleep_until(until) => {}
            () = source.live.stop.cancelled() => return Ok((events, follow.passed())),
        }
    }
}

/// Parses a cursor. `name` is the parameter or header that contained it.
pub(super) fn cursor(name: &str, text: &str) -> ApiResult<Cursor> {
    let wrong = |_| ApiError::field(Code::ParamInvalid, name, "must be an event id or a log index");
    text.parse().map_err(wrong)
}

/// Parses a list of event types. Each must be an existing type, or a prefix of one followed by `*`.
pub(super) fn types(text: Option<&str>) -> ApiResult<Vec<String>> {
    let Some(text) = text else { return Ok(Vec::new()) };
    let wanted: Vec<_> = text.split(',').map(|wanted| wanted.trim().to_owned()).collect();
    if wanted.len() > TYPES {
        return Err(ApiError::field(Code::ParamInvalid, "types", "must be at most 50 types"));
    }
    let exists = |wanted: &str| {
        Event::KINDS.iter().any(|kind| match wanted.strip_suffix('*') {
            Some(prefix) => kind.name.starts_with(prefix),
            None => kind.name == wanted,
        })
    };
    match wanted.iter().find(|wanted| !exists(wanted)) {
        None => Ok(wanted),
        Some(unknown) => {
            let kinds = Event::KINDS.iter().map(|kind| kind.name);
            Err(names::unknown("types", unknown, kinds))
        }
    }
}

/// Error for a cursor that is older than the oldest stored event. It contains the oldest valid
/// cursor, links to reload the present data, and the cursor `head` at which to continue after that.
pub(super) fn expired(oldest: Cursor, head: Cursor, viewer: Viewer) -> ApiError {
    let links = match viewer {
        Viewer::Operator => vec!["/v1/admin/orders".to_owned()],
        Viewer::Restaurant(id) | Viewer::Kitchen(id) => vec![
            format!("/v1/restaurant/{id}/orders"),
            format!("/v1/restaurant/{id}/menu"),
            format!("/v1/restaurant/{id}/stock"),
        ],
        Viewer::Courier(_) => vec!["/v1/delivery/assignments".to_owned()],
        Viewer::Person(_, courier) => {
            let work = courier.map(|_| "/v1/delivery/assignments".to_owned());
            ["/v1/orders".to_owned(), "/v1/me".to_owned()].into_iter().chain(work).collect()
        }
    };
    ApiError::new(Code::CursorExpired)
        .with("oldest", json!(oldest.to_string()))
        .with("head", json!(head.to_string()))
        .with("links", json!(links))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_event_types_are_rejected() {
        assert_eq!(types(None).unwrap(), [""; 0]);
        assert_eq!(types(Some("payment.failed, order.*")).unwrap(), ["payment.failed", "order.*"]);
        assert_eq!(types(Some("*")).unwrap(), ["*"]);
        for wrong in ["", "order", "order.eaten", "order.placed,,", "orders.*"] {
            assert!(types(Some(wrong)).is_err(), "{wrong}");
        }
        assert!(types(Some(&"order.*,".repeat(51))).is_err());
    }
}
