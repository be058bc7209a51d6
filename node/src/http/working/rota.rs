//! Weekly rotas and hourly costs.

use super::{aside, calendar, courier_of, name_of};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator, Person};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::couriers::rota as shape;
use api::restaurants::Hours;
use api::wire::{Confirmation, Time};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::account::OperatorRole;
use domain::courier::Courier;
use domain::ids::CourierId;
use domain::money::Money;
use domain::working::{RotaChange, SetHourlyCost, SetRotas, WeeklyShifts, WorkingCommand};
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use storage::CityView;

/// Most couriers in the city's rota.
const LISTED: usize = 500;

/// Converts a courier's rota. Their hourly costs are included only on request.
pub(crate) fn shown(
    (facts, vault): (&CityFacts, &Vault),
    view: &CityView,
    courier: &Courier,
    with_costs: bool,
) -> ApiResult<shape::CourierRota> {
    let (rota, now) = (courier.rota.as_deref().cloned().unwrap_or_default(), clock::now());
    let costs = courier.costs.iter().filter(|_| with_costs).map(|it| shape::HourlyCost {
        since: Time(it.since),
        cost: it.cost.map(|cost| facts.money(cost)),
    });
    Ok(shape::CourierRota {
        courier_id: courier.id,
        account_id: courier.account_id,
        name: name_of(vault, view, courier)?,
        vehicle: courier.vehicle,
        is_employed: courier.is_employed(now),
        hourly_costs: costs.collect(),
        week: Hours::of(&rota.shifts.week),
        days_off: rota
            .shifts
            .days_off
            .iter()
            .map(|&(from, to)| shape::DaysOff { from, to })
            .collect(),
        version: rota.version,
        shifts: courier.announced_shifts(now).map(Into::into).collect(),
        calendar_path: None,
    })
}

/// Parses a week. `pointer` is the place of the object that has it.
pub(super) fn week_of(week: &Hours, pointer: &str) -> ApiResult<WeeklyShifts> {
    let week = week.to_domain().map_err(|error| {
        let pointer = format!("{pointer}/week/{}/{}", error.day, error.place);
        ApiError::field(Code::FieldInvalid, pointer, "must look like 18:00-22:30")
    })?;
    Ok(WeeklyShifts { week, days_off: Vec::new() })
}

fn change_of(courier_id: CourierId, rota: &shape::RotaRequest, at: &str) -> ApiResult<RotaChange> {
    let days_off = rota.days_off.iter().map(|it| (it.from, it.to)).collect();
    let shifts = WeeklyShifts { days_off, ..week_of(&rota.week, at)? };
    Ok(RotaChange { courier_id, shifts, version: rota.version })
}

/// Get a courier's weekly rota
///
/// For the courier and for operators.
#[utoipa::path(get, path = "/delivery/{id}/rota", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = shape::CourierRota, description = "The rota")))]
pub(super) async fn show_rota(
    State(parts): State<AppState>,
    person: Person,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let courier = courier_of(&view, &person, &id)?;
    let with_costs = person.account.operator == Some(OperatorRole::Operator);
    let mut rota = shown((&parts.facts, &parts.vault), &view, &courier, with_costs)?;
    if courier.account_id == person.account.id {
        let key = calendar::key(&parts.vault, courier.id, &person.account);
        rota.calendar_path = Some(format!("/v1/calendars/{key}"));
    }
    Ok((FdIndex(index), axum::Json(rota)))
}

/// Set a courier's weekly rota
///
/// For full operators, and for the courier unless they are employed. Its next eight days become
/// announced shifts. Shifts that were changed or announced singly stay as they are.
#[utoipa::path(put, path = "/delivery/{id}/rota", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = shape::RotaRequest,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn put_rota(
    person: Person,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::RotaRequest>,
) -> ApiResult<impl IntoResponse> {
    let courier = courier_of(&reads.newest().await?.view, &person, &id)?;
    if courier.is_employed(clock::now()) && person.account.operator.is_none() {
        return Err(ApiError::because(
            Code::Forbidden,
            "you are employed: ask an operator for this",
        ));
    }
    let change = change_of(courier.id, &body, "")?;
    change.shifts.check("")?;
    let wish = WorkingCommand::SetRotas(SetRotas { rotas: vec![change] });
    let done = log.propose(person.caller.actor(), wish.into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Get the weekly rota of all couriers
#[utoipa::path(get, path = "/rota", tag = "admin",
    responses((status = 200, body = shape::CityRota, description = "The rota")))]
pub(super) async fn city_rota(
    State(parts): State<AppState>,
    operator: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let list = move |parts: &AppState| {
        let (mut all, now) = (view.all_couriers()?, clock::now());
        all.retain(|courier| courier.approved);
        let has_week = |it: &Courier| it.rota.as_ref().is_some_and(|it| !it.shifts.is_empty());
        all.sort_by_key(|it| (!it.is_employed(now), !has_week(it)));
        let with_costs = operator.role == OperatorRole::Operator;
        let rows = all.iter().take(LISTED);
        let rows = rows.map(|it| shown((&parts.facts, &parts.vault), &view, it, with_costs));
        let mut couriers = rows.collect::<ApiResult<Vec<_>>>()?;
        couriers.sort_by_key(|it| (!it.is_employed, it.week == Hours::default(), it.name.clone()));
        Ok(shape::CityRota { more_couriers: all.len() - couriers.len(), couriers })
    };
    Ok((FdIndex(index), axum::Json(aside(&parts, list).await?)))
}

/// Set the weekly rotas of several couriers
///
/// For full operators. All are saved, or none.
#[utoipa::path(patch, path = "/rota", tag = "admin", request_body = shape::CityRotaPatch,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn patch_city_rota(
    operator: Operator<FullAccess>,
    log: Log,
    Json(body): Json<shape::CityRotaPatch>,
) -> ApiResult<impl IntoResponse> {
    let rotas = body.couriers.iter().enumerate();
    let rotas =
        rotas.map(|(n, it)| change_of(it.courier_id, &it.rota, &format!("/couriers/{n}/rota")));
    let wish = WorkingCommand::SetRotas(SetRotas { rotas: rotas.collect::<ApiResult<_>>()? });
    let done = log.propose(operator.caller.actor(), wish.into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Employ a courier, change their hourly cost, or end the employment
///
/// For full operators with a fresh login. Deliveries that an employee accepts book no pay for the
/// ride. Tips and cash stay. A cost applies until the next change. An end withdraws later ones.
#[utoipa::path(put, path = "/couriers/{id}/hourly-cost", tag = "admin",
    params(("id" = String, Path, description = "Courier id, cou_..")),
    request_body = shape::HourlyCostRequest,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn put_hourly_cost(
    operator: Operator<FullAccess>,
    log: Log,
    Path(id): Path<String>,
    Json(body): Json<shape::HourlyCostRequest>,
) -> ApiResult<impl IntoResponse> {
    let courier_id = params::id(&id, Code::CourierUnknown)?;
    let wish = SetHourlyCost { courier_id, cost: body.amount.map(Money), from: body.from };
    let done =
        log.propose(operator.caller.actor(), WorkingCommand::SetHourlyCost(wish).into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
