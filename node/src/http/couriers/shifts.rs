//! Times of shifts, and the coming hours for operators.

use crate::http::AppState;
use crate::http::request::auth::{Caller, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::{Log, WriteResult};
use crate::http::restaurants::search::reach;
use api::codes::Code;
use api::shifts as shape;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::courier::{SetCourierShift, Shift, ShiftChange};
use domain::delivery::DispatchCommand;
use domain::ids::CourierId;
use serde::Deserialize;

/// Number of coming hours if the request names none.
const HOURS: i64 = 12;
/// Maximum number of coming hours.
const HOURS_MOST: i64 = 192;

/// Set the end of a courier's current shift
///
/// For the courier and for operators. At that time the shift ends by itself. The courier gets no
/// more offers, and finishes the accepted deliveries.
#[utoipa::path(put, path = "/delivery/{id}/shift/end", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = shape::ShiftEndRequest,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn put_end(
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::ShiftEndRequest>,
) -> ApiResult<impl IntoResponse> {
    propose(caller, log, reads, id, ShiftChange::End(Some(body.until.0))).await
}

/// Make a courier's current shift open-ended
#[utoipa::path(delete, path = "/delivery/{id}/shift/end", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn drop_end(
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    propose(caller, log, reads, id, ShiftChange::End(None)).await
}

/// Announce a courier's next shift
///
/// For the courier and for operators. It replaces the first announced one. The courier still has
/// to go online, and is no longer expected 10 minutes after the start.
#[utoipa::path(put, path = "/delivery/{id}/shift/next", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = shape::NextShift,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn put_next(
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::NextShift>,
) -> ApiResult<impl IntoResponse> {
    let shift = Shift { from: body.from.0, until: body.until.0 };
    propose(caller, log, reads, id, ShiftChange::Next(Some(shift))).await
}

/// Withdraw a courier's next shift
#[utoipa::path(delete, path = "/delivery/{id}/shift/next", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn drop_next(
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    propose(caller, log, reads, id, ShiftChange::Next(None)).await
}

/// Announce, move or withdraw one of a courier's shifts
///
/// For the courier and for operators. Up to 28 shifts can be announced, without overlaps.
#[utoipa::path(patch, path = "/delivery/{id}/shifts", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = shape::ShiftPatch,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn patch_shifts(
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::ShiftPatch>,
) -> ApiResult<impl IntoResponse> {
    let shift = body.shift.map(|it| Shift { from: it.from.0, until: it.until.0 });
    propose(
        caller,
        log,
        reads,
        id,
        ShiftChange::One { replaces: body.replaces.map(|it| it.0), shift },
    )
    .await
}

async fn propose(
    caller: Caller,
    log: Log,
    reads: Reads,
    id: String,
    change: ShiftChange,
) -> ApiResult<(WriteResult, axum::Json<Confirmation>)> {
    let courier_id = if id == "me" {
        let account = reads.newest().await?.view.account(caller.account_id())?;
        account.and_then(|it| it.courier).ok_or_else(|| ApiError::new(Code::CourierUnknown))?
    } else {
        params::id(&id, Code::CourierUnknown)?
    };
    let wish = DispatchCommand::Shift(SetCourierShift { courier_id, change });
    let done = log.propose(caller.actor(), Command::Dispatch(Box::new(wish))).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Query of the coming hours.
#[derive(Debug, Deserialize)]
pub(super) struct HoursQuery {
    hours: Option<i64>,
}

/// Show the coming hours: orders expected, couriers needed and couriers there
#[utoipa::path(get, path = "/coming-hours", tag = "admin",
    params(("hours" = Option<u32>, Query,
        description = "Number of hours, 1 to 192; 12 if absent", minimum = 1, maximum = 192)),
    responses((status = 200, body = shape::ComingHours, description = "Hours and couriers")))]
pub(super) async fn coming_hours(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    Params(query): Params<HoursQuery>,
) -> ApiResult<impl IntoResponse> {
    let hours = query.hours.unwrap_or(HOURS);
    if !(1..=HOURS_MOST).contains(&hours) {
        return Err(ApiError::field(Code::ParamInvalid, "hours", "must be 1 to 192"));
    }
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    reach(&parts.reached, index).await;
    let aside = parts.long_reads.clone();
    let compute = move || -> Result<shape::ComingHours, storage::Error> {
        let (now, outside) = (parts.clock.now(), parts.clock.outside());
        let is_silent = |id: CourierId| {
            let known = parts.couriers.get(id, outside).zip(view.courier(id).ok().flatten());
            known.is_none_or(|(seen, courier)| !courier.is_reachable(&view, seen.age_ms, now))
        };
        let speed = i64::from(parts.plans.settings.simulated_speed);
        let mut answer = parts.outlook.coming_hours(now, hours, speed, &is_silent)?;
        for row in &mut answer.couriers {
            let account = view.account(row.account_id)?;
            row.name = account.and_then(|it| parts.vault.open(it.id, &it.name));
            row.vehicle = view.courier(row.courier_id)?.map_or(row.vehicle, |it| it.vehicle);
        }
        Ok(answer)
    };
    let answer = aside.block(compute).await.ok_or_else(|| ApiError::new(Code::Shedding))??;
    Ok((FdIndex(index), axum::Json(answer)))
}
