//! Couriers: signup, shifts and positions.

mod batch;
mod courier_socket;
pub(crate) mod deliveries;
pub(super) mod doorstep;
pub(crate) mod export;
mod fleet;
mod meeting;
mod nav;
pub(crate) mod plans;
pub(super) mod routes;
mod shifts;
mod steps;
mod trackers;
mod trails;
mod vehicles;
pub(crate) mod waiting;
pub(crate) mod waiting_list;

use super::orders::render;
use super::request::auth::{AsKnown, Caller, CourierSelf};
use super::request::body::Json;
use super::request::error::{ApiError, ApiResult};
use super::request::marks::Device;
use super::request::params;
use super::request::reading::{FdIndex, Reads};
use super::request::writing::Log;
use api::codes::Code;
use api::couriers as shape;
use api::orders::CourierOnMap;
use api::wire::Confirmation;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Command;
use domain::courier::{SetCourierOnline, SignUpCourier};
use domain::ids::{CityNumber, CourierId};
use domain::limits::{CLOCK_AHEAD_MS, CLOCK_BEHIND_MS};
use domain::time::Timestamp;
use geo_index::{CourierSlot, Couriers, Ping, PingOutcome, Stamp};
use node_live::pings::{DeviceState, Pings};
use node_people::vault::Vault;
use node_process::clock;
use node_process::ping_counts::PingCounts;
use std::sync::Arc;
use storage::CityView;

/// Most positions in one request.
const POSITIONS: usize = 100;

/// Adds the courier's first name and vehicle to their position on the map, for the people who wait
/// for the delivery.
pub(super) fn introduce(view: &CityView, vault: &Vault, seen: &mut CourierOnMap) -> ApiResult<()> {
    let Some(courier) = view.courier(seen.courier_id)? else { return Ok(()) };
    let account = view.account(courier.account_id)?;
    let name = account.and_then(|account| vault.open(account.id, &account.name));
    seen.first_name = name.and_then(|name| name.split_whitespace().next().map(str::to_owned));
    seen.vehicle = Some(courier.vehicle);
    Ok(())
}

/// Sign up as a courier
///
/// You can take deliveries after an operator has approved you.
#[utoipa::path(post, path = "/delivery/signup", tag = "couriers",
    request_body = shape::CourierSignupRequest,
    responses((status = 201, body = shape::Courier, description = "Signed up")))]
pub(super) async fn signup(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    State(couriers): State<Arc<Couriers>>,
    caller: Caller,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::CourierSignupRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = caller.account_id();
    let courier_id = CourierId::derive(city, &[&account_id.0]);
    let wish = SignUpCourier { courier_id, account_id, vehicle: body.vehicle };
    let done = log.propose(caller.actor(), Command::SignUpCourier(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    let courier = view.courier(courier_id)?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
    let answer = render::courier(&vault, &view, &couriers, clock::now(), &courier)?;
    Ok((StatusCode::CREATED, done, axum::Json(answer)))
}

/// Get my courier profile
#[utoipa::path(get, path = "/delivery/{id}", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = shape::Courier, description = "The courier")))]
pub(super) async fn show(
    State(vault): State<Vault>,
    State(couriers): State<Arc<Couriers>>,
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let found = read.view.courier(courier.courier_id)?;
    let found = found.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
    let answer = render::courier(&vault, &read.view, &couriers, clock::now(), &found)?;
    Ok((FdIndex(read.index), axum::Json(answer)))
}

/// Start or end my shift as a courier
#[utoipa::path(put, path = "/delivery/{id}/online", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("Fd-Device" = Option<String>, Header,
            description = "Id that the app has chosen for this device, to detect fraud")),
    request_body = shape::OnlineRequest,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn online(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    courier: CourierSelf,
    device: Device,
    log: Log,
    Json(body): Json<shape::OnlineRequest>,
) -> ApiResult<impl IntoResponse> {
    let shape::OnlineRequest { online, vehicle, until } = body;
    let (device, until) = (device.mark(&vault, city), until.map(|until| until.0));
    let wish = SetCourierOnline { courier_id: courier.courier_id, online, vehicle, device, until };
    let done = log.propose(courier.caller.actor(), Command::SetCourierOnline(wish)).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Report my position as a courier
///
/// Works even while the city cannot accept other changes. The newest position counts.
#[utoipa::path(post, path = "/delivery/{id}/positions", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = shape::PositionsRequest,
    responses((status = 200, body = shape::PositionsTaken, description = "Taken")))]
pub(super) async fn positions(
    State(pings): State<Pings>,
    AsKnown(courier): AsKnown<CourierSelf>,
    Json(body): Json<shape::PositionsRequest>,
) -> ApiResult<impl IntoResponse> {
    if body.positions.is_empty() || body.positions.len() > POSITIONS {
        return Err(ApiError::field(
            Code::FieldInvalid,
            "/positions",
            "must have 1 to 100 positions",
        ));
    }
    let (now, slot) = (clock::now(), slot_of(&pings, courier.courier_id)?);
    let mut counts = PingCounts::default();
    let stored = body.positions.iter().enumerate().try_for_each(|(place, report)| {
        let stored = store_report(&pings, slot, report, now, &format!("/positions/{place}"));
        counts.add(stored.as_ref().ok().copied());
        stored.map(|_| ())
    });
    pings.count(counts);
    stored?;
    let (taken, stale) = (counts.taken as usize, counts.stale as usize);
    Ok(axum::Json(shape::PositionsTaken { taken, stale }))
}

/// Returns the slot for a courier's positions.
pub(super) fn slot_of(pings: &Pings, courier: CourierId) -> ApiResult<CourierSlot> {
    let full = |error| ApiError::because(Code::Shedding, format!("{error}")).retry_after_ms(1_000);
    pings.slot(courier).map_err(full)
}

/// Checks a position that was sent as JSON, and stores it. `pointer` is its place in the body.
pub(super) fn store_report(
    pings: &Pings,
    slot: CourierSlot,
    report: &shape::PositionReport,
    now: Timestamp,
    pointer: &str,
) -> ApiResult<PingOutcome> {
    let invalid =
        |member, rule| ApiError::field(Code::FieldInvalid, [pointer, member].concat(), rule);
    let position = params::point(&format!("{pointer}/point"), report.point)?;
    let taken_at = report.occurred_at.map_or(now, |time| time.0);
    if !(-CLOCK_BEHIND_MS..=CLOCK_AHEAD_MS).contains(&taken_at.ms_since(now)) {
        let rule = "must be at most 12 hours ago and at most 5 minutes ahead of the city's clock";
        return Err(invalid("/occurred_at", rule));
    }
    let mock_location = report.mock_location.unwrap_or(false);
    let accuracy_m = report.accuracy_m.map(|metres| metres as u8);
    pings.take_device(slot, DeviceState { mock_location, accuracy_m, tracker_at: None });
    // A report from an offline phone keeps its original time. A time in the future would make the
    // courier's next positions seem older.
    let at = taken_at.min(now);
    let ping = Ping {
        courier: slot.courier(),
        stamp: Stamp::of_time(0, at),
        at,
        position,
        speed_mps: report.speed_mps.filter(|speed| speed.is_finite() && *speed >= 0.0),
        heading_deg: report.heading_deg.filter(|heading| *heading < 360),
    };
    pings.take(slot, &ping).map_err(|_| invalid("/point", "is outside of the city"))
}
