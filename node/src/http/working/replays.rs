//! Replays of past days, and the cost of each restaurant.

use super::rota::week_of;
use super::{aside, period, today};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::csv_table::{CsvChunk, wants_csv};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::codes::Code;
use api::couriers::replays::{Replay, ReplayTrial};
use api::couriers::worked::RestaurantCosts;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use domain::calendar::LocalDate;
use domain::city::TRIP_ORDERS;
use domain::working::ROTAS_AT_ONCE;
use node_derived::replay::{self, PastError, PastPeriod, Trial, Weeks};
use serde::Deserialize;
use std::sync::Arc;
use storage::CityView;
use tokio_util::sync::CancellationToken;

/// Most days since the last day of a replay.
const OLDEST_DAYS: i64 = 28;
/// Most days of the restaurants' costs.
const COST_DAYS: i64 = 31;

fn failed(error: PastError, code: Code, pointer: &str) -> ApiError {
    match error {
        PastError::TooLarge | PastError::Cold(_) => {
            ApiError::field(code, pointer, error.to_string())
        }
        PastError::Storage(error) => error.into(),
        PastError::Record(error) => super::unreadable(&error),
    }
}

fn trial_of(view: &CityView, body: &ReplayTrial) -> ApiResult<Trial> {
    let wrong = |pointer: &str, rule: &str| Err(ApiError::field(Code::FieldInvalid, pointer, rule));
    let ReplayTrial { rota, orders_per_trip, suggest_for_percent, .. } = body;
    if rota.len() > ROTAS_AT_ONCE || rota.is_empty() && suggest_for_percent.is_some() {
        return wrong("/rota", "must have at most 200 couriers, and at least one for a suggestion");
    }
    if orders_per_trip.is_some_and(|it| !(1..=TRIP_ORDERS).contains(&it)) {
        return wrong("/orders_per_trip", &format!("must be 1 to {TRIP_ORDERS}"));
    }
    if suggest_for_percent.is_some_and(|it| !(50..=99).contains(&it)) {
        return wrong("/suggest_for_percent", "must be 50 to 99");
    }
    let mut weeks = Weeks::new();
    for (place, row) in rota.iter().enumerate() {
        let pointer = format!("/rota/{place}");
        let shifts = week_of(&row.week, &pointer)?;
        shifts.check(&pointer)?;
        if view.courier(row.courier_id)?.is_none()
            || weeks.insert(row.courier_id, shifts.week).is_some()
        {
            return wrong(
                &format!("{pointer}/courier_id"),
                "must be a courier, and each only once",
            );
        }
    }
    Ok(Trial {
        weeks,
        orders_per_trip: *orders_per_trip,
        suggest_for_percent: *suggest_for_percent,
    })
}

/// Play past days again with other shifts, or search for cheaper shifts
///
/// For full operators. Plays the real orders of up to seven days through the planner, once as they
/// were and once with the changes. It stores nothing, and takes up to 30 seconds. A node plays one
/// replay at a time. A large city gets its busiest days only, and none with over 2,000 deliveries.
#[utoipa::path(post, path = "/replays", tag = "admin", request_body = ReplayTrial,
    responses((status = 200, body = Replay, description = "The result")))]
pub(super) async fn play_replay(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
    reads: Reads,
    Json(body): Json<ReplayTrial>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (trial, today) = (trial_of(&view, &body)?, today(&parts, &view)?);
    let to = body.to.or(today.plus_days(-1)).unwrap_or(today);
    let from = body.from.or(to.plus_days(-6)).unwrap_or(to);
    if !(0..=OLDEST_DAYS).contains(&today.days_since(to)) {
        return Err(ApiError::field(Code::FieldInvalid, "/to", "must be within the last 28 days"));
    }
    if !(0..7).contains(&to.days_since(from)) {
        let rule = format!("must be on or before {to}, for a period of at most 7 days");
        return Err(ApiError::field(Code::FieldInvalid, "/from", rule));
    }
    let turn = Arc::clone(&parts.saved.replaying).try_lock_owned().map_err(|_| {
        ApiError::because(Code::Shedding, "another replay is running: try again")
            .retry_after_ms(5_000)
    })?;
    // The replay ends when its caller leaves.
    let stop = CancellationToken::new();
    let _leaving = stop.clone().drop_guard();
    let play = move |parts: &AppState| {
        let (facts, now, _turn) = (&*parts.facts, parts.clock.now(), turn);
        let period = PastPeriod { view: &view, facts, now, days: (from, to) };
        let played = replay::replay(&period, &parts.roads, trial, &stop);
        played.map_err(|error| failed(error, Code::FieldInvalid, "/from"))
    };
    Ok((FdIndex(index), axum::Json(aside(&parts, play).await?)))
}

#[derive(Debug, Deserialize)]
pub(super) struct CostsQuery {
    from: Option<String>,
    to: Option<String>,
    format: Option<String>,
}

/// Show what each restaurant costs: couriers' time and margin, by hour of the day
///
/// Time between deliveries is in no row. Nothing is charged for these figures.
#[utoipa::path(get, path = "/restaurant-costs", tag = "admin",
    params(
        ("from" = Option<String>, Query,
            description = "First day, at most 30 before `to`; 27 before it if absent"),
        ("to" = Option<String>, Query, description = "Last day, as 2026-03-29; today if absent"),
        ("format" = Option<String>, Query,
            description = "`csv` returns a row for each restaurant and hour; JSON if absent")),
    responses((status = 200, body = RestaurantCosts, description = "The costs")))]
pub(super) async fn restaurant_costs(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    headers: HeaderMap,
    Params(asked): Params<CostsQuery>,
) -> ApiResult<Response> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let four_weeks: fn(LocalDate) -> LocalDate = |to| to.plus_days(-27).unwrap_or(to);
    let usual = (today(&parts, &view)?, four_weeks);
    let days = period([asked.from.as_deref(), asked.to.as_deref()], usual, COST_DAYS)?;
    let (is_csv, stop) = (wants_csv(asked.format.as_deref(), &headers)?, CancellationToken::new());
    let _leaving = stop.clone().drop_guard();
    let sum = move |parts: &AppState| {
        let period = PastPeriod { view: &view, facts: &parts.facts, now: parts.clock.now(), days };
        let costs = replay::restaurant_costs(&period, &stop);
        let costs = costs.map_err(|error| failed(error, Code::ParamInvalid, "from"))?;
        Ok(if is_csv { table(&costs).into_response() } else { axum::Json(costs).into_response() })
    };
    Ok((FdIndex(index), aside(&parts, sum).await?).into_response())
}

fn table(costs: &RestaurantCosts) -> CsvChunk {
    let mut table = CsvChunk::new(&[
        "restaurant_id",
        "name",
        "hour",
        "deliveries",
        "courier_minutes",
        "riding_minutes",
        "waiting_minutes",
        "margin",
        "margin_per_courier_hour",
        "currency",
    ]);
    for (of, hour) in
        costs.restaurants.iter().flat_map(|of| of.hours.iter().map(move |it| (of, it)))
    {
        let it = &hour.costs;
        let mut cells = vec![of.restaurant_id.to_string(), of.name.clone(), hour.hour.to_string()];
        cells.push(it.deliveries.to_string());
        let minutes = [it.courier_minutes, it.riding_minutes, it.waiting_minutes];
        cells.extend(minutes.map(|it| format!("{it:.1}")));
        cells.push(it.margin.in_units());
        cells.extend(CsvChunk::money(&it.margin_per_courier_hour));
        table.row(&cells);
    }
    table
}
