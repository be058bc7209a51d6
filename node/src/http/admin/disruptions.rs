//! Disruptions: the desk pauses orders, adds minutes, or tells customers a line.

use super::table::table_page;
use crate::http::AppState;
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::ApiResult;
use crate::http::request::headers::KEY;
use crate::http::request::params;
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::admin::disruptions as shape;
use api::codes::Code;
use api::orders::Order as OrderShape;
use api::wire::{Confirmation, Page, Time};
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::city::{CityTerms, Disruption, EndDisruption};
use domain::ids::{CityNumber, DisruptionId};
use domain::order::Fulfilment;
use domain::{Command, Rejection};
use node_people::vault::Vault;
use node_process::clock;
use serde::Deserialize;
use storage::CityView;

/// Announce a pause, extra minutes or a line for customers
///
/// It begins and ends by itself. During a pause, lists show restaurants as closed, slots are
/// missing, and quotes and orders get `restaurant_paused`. Orders already taken stay.
#[utoipa::path(post, path = "/disruptions", tag = "admin",
    params(("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = shape::DisruptionRequest,
    responses((status = 201, body = shape::Disruption, description = "The disruption")))]
pub(super) async fn announce_disruption(
    State(city): State<CityNumber>,
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    KeyedJson { body, key, .. }: KeyedJson<shape::DisruptionRequest>,
) -> ApiResult<impl IntoResponse> {
    let key = Key::or_drawn(key, &vault)?.text;
    let id = DisruptionId::derive(city, &[&operator.caller.account_id().0, key.as_bytes()]);
    let wish = Disruption {
        id,
        from: body.from.map(|it| it.0).unwrap_or_default(),
        until: body.until.0,
        zone_id: body.zone_id,
        restaurant_id: body.restaurant_id,
        pauses: body.pauses,
        extra_minutes: body.extra_minutes,
        notice: body.notice.trim().to_owned(),
    };
    let done = log.propose(operator.caller.actor(), Command::AnnounceDisruption(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    let terms = view.terms()?.ok_or(Rejection::CityUnknown)?;
    let stored = terms.disruptions.iter().find(|it| it.id == id).ok_or(Rejection::TooLate)?;
    Ok((StatusCode::CREATED, [(KEY, key)], done, axum::Json(converted(&view, &terms, stored)?)))
}

/// End a disruption now, or withdraw a planned one
#[utoipa::path(delete, path = "/disruptions/{id}", tag = "admin",
    params(("id" = String, Path, description = "Id of the disruption, dis_..")),
    responses((status = 200, body = Confirmation, description = "It has ended")))]
pub(super) async fn end_disruption(
    operator: Operator<Writes>,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let id = params::id(&id, Code::ParamInvalid)?;
    super::act(&operator, &log, Command::EndDisruption(EndDisruption { id })).await
}

/// List the running orders that fall into a disruption
///
/// At most 100, the earliest promise first.
#[utoipa::path(get, path = "/disruptions/{id}/orders", tag = "admin",
    params(("id" = String, Path, description = "Id of the disruption, dis_..")),
    responses((status = 200, body = Page<OrderShape>, description = "The orders")))]
pub(super) async fn disrupted_orders(
    State(parts): State<AppState>,
    operator: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let id: DisruptionId = params::id(&id, Code::ParamInvalid)?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (terms, now) = (view.terms()?, clock::now());
    let mut orders = view.running_orders(|order| {
        let mut all =
            terms.iter().flat_map(|it| it.disruptions_for(order.fulfilment, order.door(), now).0);
        all.any(|it| {
            it.id == id
                && it.restaurant_id.is_none_or(|own| own == order.restaurant_id)
                && order.kitchen_at < it.until
                && order.promised.to.max(now) >= it.from
        })
    })?;
    orders.sort_by_key(|order| order.promised.from);
    Ok((FdIndex(index), axum::Json(table_page(&parts, &view, operator.role, &orders)?)))
}

/// Position of a door, for the disruptions that concern it.
#[derive(Debug, Deserialize)]
pub(super) struct DoorQuery {
    lat: Option<f64>,
    lng: Option<f64>,
}

/// List present and planned pauses, extra minutes and lines for customers
///
/// With a position, those of other zones are left out.
#[utoipa::path(get, path = "/disruptions", tag = "browse", security(()),
    params(("lat" = Option<f64>, Query,
            description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = Option<f64>, Query,
            description = "Longitude in degrees", minimum = -180, maximum = 180)),
    responses((status = 200, body = shape::Disruptions, description = "The disruptions")))]
pub(super) async fn disruptions(
    reads: Reads,
    Params(door): Params<DoorQuery>,
) -> ApiResult<impl IntoResponse> {
    let door = door.lat.zip(door.lng).map(|(lat, lng)| params::place(lat, lng)).transpose()?;
    let ReadSnapshot { view, index, .. } = reads.browsing().await?;
    let (now, mut data) = (clock::now(), Vec::new());
    if let Some(terms) = view.terms()? {
        let near = door.map(|_| terms.disruptions_for(Fulfilment::Delivery, door, now).0);
        for it in near
            .as_ref()
            .unwrap_or(&terms.disruptions)
            .iter()
            .filter(|it| now.max(it.from) < it.until)
        {
            data.push(converted(&view, &terms, it)?);
        }
    }
    data.sort_by_key(|it| it.from.0);
    Ok((FdIndex(index), axum::Json(shape::Disruptions { data })))
}

fn converted(view: &CityView, terms: &CityTerms, it: &Disruption) -> ApiResult<shape::Disruption> {
    let zone = terms.zones.at(clock::now()).iter().find(|zone| Some(zone.id) == it.zone_id);
    let restaurant = it.restaurant_id.map(|id| view.restaurant(id)).transpose()?.flatten();
    let names =
        zone.map(|it| &*it.name).into_iter().chain(restaurant.as_ref().map(|it| &*it.profile.name));
    Ok(shape::Disruption {
        disruption_id: it.id,
        from: Time(it.from),
        until: Time(it.until),
        zone_id: it.zone_id,
        restaurant_id: it.restaurant_id,
        place: Vec::from_iter(names).join(", "),
        pauses: it.pauses,
        extra_minutes: it.extra_minutes,
        notice: it.notice.clone(),
    })
}
