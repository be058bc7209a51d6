//! Tracker apps, which report a courier's positions while the screen is off, and their keys.

use crate::http::AppState;
use crate::http::cluster::members;
use crate::http::middleware::limits::Origin;
use crate::http::request::auth::CourierSelf;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::couriers::trackers::{TrackerPoint, osmand, owntracks};
use api::couriers::{NewTracker, Tracker};
use api::wire::Time;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::IntoResponse;
use data_encoding::{BASE64, HEXLOWER};
use domain::Command;
use domain::courier::Courier;
use domain::sealed::Digest;
use domain::tracking::{SetTrackerKey, TrackerKey, TrackingCommand};
use node_people::vault::PeerTopic;
use node_process::clock;
use std::sync::Arc;
use storage::CityView;

/// Make a key for my tracker app
///
/// The key can only report positions. It replaces any earlier one, and ends with a ban, with
/// erasure and when all logins of the account end. A repeated request makes another key.
#[utoipa::path(post, path = "/delivery/{id}/tracker", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 201, body = NewTracker, description = "The key")))]
pub(super) async fn make_tracker(
    State(parts): State<AppState>,
    courier: CourierSelf,
    log: Log,
) -> ApiResult<impl IntoResponse> {
    let key = format!("{}_{}", courier.courier_id, HEXLOWER.encode(&parts.vault.random::<16>()?));
    let done = set_key(&log, &courier, Some(digest(&parts, &key))).await?;
    Ok((StatusCode::CREATED, done, axum::Json(NewTracker { key })))
}

/// Get the state of my tracker app
#[utoipa::path(get, path = "/delivery/{id}/tracker", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = Tracker, description = "The state")))]
pub(super) async fn show_tracker(
    State(parts): State<AppState>,
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let record = read.view.courier(courier.courier_id)?;
    let record = record.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
    let made_at = valid_key(&read.view, &record)?.map(|key| key.made_at);
    let mut heard_at = None;
    if made_at.is_some() {
        // Off shift, only the node that the tracker reports to knows of it.
        let others = members::ask_others(&parts, PeerTopic::Tracker { courier: record.id }).await;
        let all = others.into_iter().chain(parts.pings.tracker_heard_at(record.id));
        heard_at = all.max().filter(|at| Some(*at) >= made_at).map(Time);
    }
    let state = Tracker { active: made_at.is_some(), made_at: made_at.map(Time), heard_at };
    Ok((FdIndex(read.index), axum::Json(state)))
}

/// End the key of my tracker app
#[utoipa::path(delete, path = "/delivery/{id}/tracker", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 204, description = "Ended")))]
pub(super) async fn end_tracker(courier: CourierSelf, log: Log) -> ApiResult<impl IntoResponse> {
    Ok((StatusCode::NO_CONTENT, set_key(&log, &courier, None).await?, ()))
}

/// Report a position from Traccar Client
///
/// Takes a query, a form or JSON in the OsmAnd protocol, with the tracker's key as `id` or
/// `device_id`. With a valid key the answer is 200, also if the position is dropped.
#[utoipa::path(post, path = "/track/osmand", tag = "couriers", security(()),
    request_body(content = String, content_type = "application/x-www-form-urlencoded",
        description = "`id`, `lat`, `lon`, `timestamp`, `speed` (knots), `bearing`, `accuracy`",
        example = "id=KEY&lat=43.55&lon=-5.92&timestamp=1798670405"),
    responses((status = 200, description = "The key is valid")))]
pub(super) async fn post_osmand(
    State(parts): State<AppState>,
    origin: Origin,
    uri: Uri,
    body: Bytes,
) -> ApiResult<StatusCode> {
    let (key, point) = osmand::read(uri.query().unwrap_or_default(), &body);
    take(&parts, origin, key.as_deref(), point).map(|()| StatusCode::OK)
}

/// Report a position in a query, in the OsmAnd protocol
///
/// Takes the fields of `POST /v1/track/osmand` as query parameters.
#[utoipa::path(get, path = "/track/osmand", tag = "couriers", security(()),
    responses((status = 200, description = "The key is valid")))]
pub(super) async fn get_osmand(
    parts: State<AppState>,
    origin: Origin,
    uri: Uri,
) -> ApiResult<impl IntoResponse> {
    let status = post_osmand(parts, origin, uri, Bytes::new()).await?;
    Ok((status, [(header::CACHE_CONTROL, "no-store")]))
}

/// Report a position from OwnTracks
///
/// The tracker's key is the password of Basic authentication. With a valid key the answer is 200,
/// also for other types of messages and if the position is dropped.
#[utoipa::path(post, path = "/track/owntracks", tag = "couriers", security(()),
    request_body(content = Object, description = "A message of OwnTracks",
        example = json!({"_type": "location", "lat": 43.55, "lon": -5.92, "tst": 1_798_670_405})),
    responses((status = 200, body = Vec<String>, description = "An empty list",
        example = json!([]))))]
pub(super) async fn post_owntracks(
    State(parts): State<AppState>,
    origin: Origin,
    headers: HeaderMap,
    body: Bytes,
) -> ApiResult<axum::Json<[String; 0]>> {
    take(&parts, origin, password(&headers).as_deref(), owntracks::read(&body))?;
    Ok(axum::Json([]))
}

/// Checks a key against this node's own data, so that no leader is needed, and takes the point.
fn take(
    parts: &AppState,
    origin: Origin,
    key: Option<&str>,
    point: Option<TrackerPoint>,
) -> ApiResult<()> {
    let (view, now) = (parts.reader.view(), clock::now());
    let Some(courier) = owner(parts, &view, key.unwrap_or_default())? else {
        parts.limits.stranger(origin)?;
        let advice = "this key is wrong or has ended: set up the tracker again in the courier app";
        return Err(ApiError::because(Code::KeyInvalid, advice));
    };
    parts.pings.hear_tracker(courier.id, now);
    if let Some(point) = point.filter(|_| courier.is_working()) {
        let point = point.in_city(&parts.facts.time_zone, now);
        let mut assigned = Vec::new();
        for id in &courier.carrying {
            assigned.extend(view.delivery(*id)?.and_then(|delivery| delivery.assigned_at));
        }
        parts.pings.take_tracked(courier.id, &point, assigned.into_iter().min(), now);
    }
    Ok(())
}

/// Finds the courier whose valid key this is.
fn owner(parts: &AppState, view: &CityView, key: &str) -> ApiResult<Option<Arc<Courier>>> {
    let Some(id) = key.rsplit_once('_').and_then(|(id, _)| id.parse().ok()) else {
        return Ok(None);
    };
    let Some(courier) = view.courier(id)? else { return Ok(None) };
    let is_own = valid_key(view, &courier)?.is_some_and(|own| own.digest == digest(parts, key));
    Ok(is_own.then_some(courier))
}

fn valid_key(view: &CityView, courier: &Courier) -> ApiResult<Option<TrackerKey>> {
    let Some(account) = view.account(courier.account_id)? else { return Ok(None) };
    Ok(courier.tracker.filter(|key| key.is_valid_for(&account)))
}

fn digest(parts: &AppState, key: &str) -> Digest {
    parts.vault.mark("tracker", key)
}

/// Reads the password of Basic authentication.
fn password(headers: &HeaderMap) -> Option<String> {
    let (scheme, login) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    let login = BASE64.decode(login.trim().as_bytes()).ok()?;
    let password = String::from_utf8_lossy(&login).rsplit_once(':')?.1.trim().to_owned();
    scheme.eq_ignore_ascii_case("basic").then_some(password)
}

async fn set_key(log: &Log, of: &CourierSelf, digest: Option<Digest>) -> ApiResult<WriteResult> {
    let wish = TrackingCommand::SetTrackerKey(SetTrackerKey { courier_id: of.courier_id, digest });
    log.propose(of.caller.actor(), Command::Tracking(Box::new(wish))).await
}
