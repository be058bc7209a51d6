//! Shows the city's time, confirms it after a jump, and sets it back after a wrong clock.

use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::Log;
use api::city_time::{CityTime, SetTimeBackRequest};
use api::codes::Code;
use api::wire::{Confirmation, Time};
use axum::extract::State;
use axum::response::IntoResponse;
use domain::Command;
use domain::city::TimeCommand;
use domain::limits::{TIME_AHEAD_MS, TIME_LARGE_JUMP_MS};
use domain::order::OrderState;
use node_process::time_check::TimeCheck;
use raft::CityHandle;
use storage::{CityView, PAGE};

/// Describes the city's time as this node sees it.
pub(super) fn shown(city: &CityHandle, view: &CityView) -> ApiResult<CityTime> {
    let (time, mut orders) = (TimeCheck::of(city), Vec::new());
    if time.is_ahead() || view.time_history()?.setbacks.iter().any(|it| it.from > time.now) {
        let open = Vec::from_iter(OrderState::ALL.into_iter().filter(|it| !it.is_terminal()));
        let future = time.clock.plus_ms(TIME_AHEAD_MS);
        orders = view.orders(&open, None, PAGE)?.orders;
        orders.retain(|order| order.timeline.iter().any(|step| step.at > future));
    }
    Ok(CityTime {
        now: Time(time.now),
        clock: Time(time.clock),
        ahead: time.is_ahead(),
        unconfirmed_since: time.unconfirmed_since().map(Time),
        deletions_wait: time.certain().is_none(),
        warning: time.warning(),
        orders_ahead: orders.iter().map(|order| order.id).collect(),
    })
}

/// Confirm that the city's time is right after a jump
///
/// Deletions and invoices that have waited are done then. `GET /v1/admin/cluster` shows the time.
#[utoipa::path(post, path = "/cluster/time/confirm", tag = "admin",
    responses((status = 200, body = Confirmation, description = "The time is confirmed")))]
pub(super) async fn confirm_time(
    State(city): State<CityHandle>,
    operator: Operator<FullAccess>,
    log: Log,
) -> ApiResult<impl IntoResponse> {
    let time = TimeCheck::of(&city);
    if let Some(why) = time.warning().filter(|_| time.is_ahead()) {
        return Err(ApiError::because(Code::TimeInDoubt, why));
    }
    let wish = Command::Time(TimeCommand::Confirm { at: time.now });
    let done = log.propose(operator.caller.actor(), wish).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Set the city's time back to the clock
///
/// All orders and papers stay, with the times that they have. Nothing changes if the city's time is
/// not ahead.
#[utoipa::path(post, path = "/cluster/time/set-back", tag = "admin",
    request_body = SetTimeBackRequest,
    responses((status = 200, body = Confirmation, description = "The city follows the clock")))]
pub(super) async fn set_time_back(
    State(city): State<CityHandle>,
    operator: Operator<FullAccess>,
    log: Log,
    Json(SetTimeBackRequest { force }): Json<SetTimeBackRequest>,
) -> ApiResult<impl IntoResponse> {
    let time = TimeCheck::of(&city);
    if let Some(why) = city.status().clock.doubt().or_else(|| objection(&time, force)) {
        return Err(ApiError::because(Code::TimeInDoubt, why));
    }
    let wish = Command::Time(TimeCommand::SetBack { to: time.clock });
    let done = log.propose(operator.caller.actor(), wish).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Explains why the clock itself seems wrong. `None` if it does not.
fn objection(time: &TimeCheck, force: bool) -> Option<String> {
    let clock = time.clock;
    if !time.is_ahead() && time.has_jumped() {
        return Some(format!("the clock itself shows {clock}: correct it first"));
    }
    let trusted = time.trusted.filter(|at| !force && at.ms_since(clock) > TIME_LARGE_JUMP_MS)?;
    Some(format!(
        "the clock shows {clock}, but the city has trusted {trusted} already: correct the clock, \
         or if it is right, run `fdctl city time set-back --force`"
    ))
}
