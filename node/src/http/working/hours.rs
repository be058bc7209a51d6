//! Hours worked: lists, the file for the payroll office, and corrections.

use super::{aside, courier_of, name_of, period, today, unreadable};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator, Person};
use crate::http::request::body::Json;
use crate::http::request::csv_table::{CsvChunk, wants_csv};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::couriers::worked as shape;
use api::wire::{Confirmation, Time};
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use domain::calendar::{LocalDate, local_time};
use domain::city::DayStart;
use domain::courier::{Courier, Shift};
use domain::money::Money;
use domain::time::{SECOND_MS, Timestamp};
use domain::working::{CorrectHours, ShiftTimes, WorkingCommand};
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use storage::CityView;

/// Most days of a list.
const DAYS: i64 = 93;
/// Most shifts of a list.
const SHIFTS: usize = 100_000;
const REASON_LETTERS: usize = 200;
const COLUMNS: [&str; 12] = [
    "courier_id",
    "name",
    "date",
    "start",
    "end",
    "break_minutes",
    "hours",
    "employed_hours",
    "cost",
    "currency",
    "status",
    "reason",
];

#[derive(Debug, Deserialize)]
pub(super) struct HoursQuery {
    from: Option<String>,
    to: Option<String>,
    courier_id: Option<String>,
    #[serde(default)]
    all: bool,
    format: Option<String>,
}

impl HoursQuery {
    fn days(&self, parts: &AppState, view: &CityView) -> ApiResult<(LocalDate, LocalDate)> {
        let usual = (today(parts, view)?, LocalDate::month_start as fn(_) -> _);
        period([self.from.as_deref(), self.to.as_deref()], usual, DAYS)
    }
}

/// Lists the shifts that a courier began from the first to the last of these days. Without a vault,
/// corrections have no reason.
pub(crate) fn shifts_of(
    (facts, vault): (&CityFacts, Option<&Vault>),
    view: &CityView,
    courier: &Courier,
    (first, last): (LocalDate, LocalDate),
) -> ApiResult<Vec<shape::WorkedShift>> {
    let (now, zone) = (clock::now(), &facts.time_zone);
    let day = DayStart::at(view, now).map_err(|it| unreadable(&it))?;
    let [from, to] =
        [Some(first), last.plus_days(1)].map(|it| it.and_then(|it| day.start_of(it, zone)));
    let begun = from.unwrap_or(Timestamp(0))..to.unwrap_or(now.plus_ms(1));
    let times = |it: &ShiftTimes| shape::ShiftTimes {
        from: Time(it.from),
        until: Time(it.until),
        breaks: Vec::from_iter(
            it.breaks
                .iter()
                .map(|it| shape::ShiftBreak { from: Time(it.from), until: Time(it.until) }),
        ),
    };
    let seconds = |ms: i64| (ms + SECOND_MS / 2) / SECOND_MS;
    let shifts = courier.shifts_begun(view, begun, now).map_err(|it| unreadable(&it))?;
    let shown = shifts.into_iter().map(|(shift, is_running)| {
        let (employed_ms, cost) = courier.cost_of(&shift.times);
        shape::WorkedShift {
            date: day.date_of(shift.times.from, zone),
            times: times(&shift.times),
            worked_s: seconds(shift.times.worked_ms()),
            employed_s: seconds(employed_ms),
            cost: Some(facts.money(cost)),
            is_running,
            needs_check: shift.is_doubtful && employed_ms > 0,
            last_delivery_at: shift.last_delivery_at.map(Time),
            correction: shift.correction.map(|it| shape::ShiftCorrection {
                at: Time(it.at),
                by: it.by,
                reason: vault.and_then(|vault| vault.open(courier.account_id, &it.reason)),
                recorded: it.recorded.as_ref().map(times),
            }),
        }
    });
    Ok(shown.collect())
}

/// Sums up a courier's shifts. `None` if there are none.
fn hours_of(
    parts: &AppState,
    view: &CityView,
    courier: &Courier,
    shifts: Vec<shape::WorkedShift>,
) -> ApiResult<Option<shape::CourierHours>> {
    if shifts.is_empty() {
        return Ok(None);
    }
    let cost: Option<i64> = shifts.iter().map(|it| Some(it.cost.as_ref()?.amount)).sum();
    Ok(Some(shape::CourierHours {
        courier_id: courier.id,
        name: name_of(&parts.vault, view, courier)?,
        worked_s: shifts.iter().map(|it| it.worked_s).sum(),
        employed_s: shifts.iter().map(|it| it.employed_s).sum(),
        cost: cost.map(|it| parts.facts.money(Money(it))),
        shifts,
    }))
}

/// List the hours that I have worked as a courier
#[utoipa::path(get, path = "/delivery/{id}/hours", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("from" = Option<String>, Query,
            description = "First day, at most 92 before `to`; the start of its month if absent"),
        ("to" = Option<String>, Query, description = "Last day, as 2026-03-29; today if absent")),
    responses((status = 200, body = shape::HoursWorked, description = "The hours")))]
pub(super) async fn own_hours(
    State(parts): State<AppState>,
    person: Person,
    reads: Reads,
    Path(id): Path<String>,
    Params(asked): Params<HoursQuery>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let courier = courier_of(&view, &person, &id)?;
    if courier.account_id != person.account.id {
        return Err(ApiError::because(Code::Forbidden, "operators use /v1/admin/hours"));
    }
    let (from, to) = asked.days(&parts, &view)?;
    let mut shifts = shifts_of((&parts.facts, Some(&parts.vault)), &view, &courier, (from, to))?;
    shifts.iter_mut().for_each(|shift| shift.cost = None);
    let couriers = hours_of(&parts, &view, &courier, shifts)?.into_iter().collect();
    Ok((FdIndex(index), axum::Json(shape::HoursWorked { from, to, couriers })))
}

/// List the hours that couriers have worked, or get them as a file for the payroll office
///
/// For full operators. Has the shifts in which a courier was employed, unless `all` or `courier_id`
/// is given. A shift counts for the day on which it began.
#[utoipa::path(get, path = "/hours", tag = "admin",
    params(
        ("from" = Option<String>, Query,
            description = "First day, at most 92 before `to`; the start of its month if absent"),
        ("to" = Option<String>, Query, description = "Last day, as 2026-03-29; today if absent"),
        ("courier_id" = Option<String>, Query, description = "Only this courier, cou_.."),
        ("all" = Option<bool>, Query, description = "Also couriers who are paid for each delivery"),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with a row for each shift; JSON if absent")),
    responses((status = 200, body = shape::HoursWorked, description = "The hours")))]
pub(super) async fn hours_worked(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
    reads: Reads,
    headers: HeaderMap,
    Params(asked): Params<HoursQuery>,
) -> ApiResult<Response> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let ((from, to), is_csv) =
        (asked.days(&parts, &view)?, wants_csv(asked.format.as_deref(), &headers)?);
    let only =
        asked.courier_id.as_deref().map(|id| params::id(id, Code::CourierUnknown)).transpose()?;
    let list = move |parts: &AppState| {
        let all = match only {
            Some(id) => vec![view.courier(id)?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?],
            None => view.all_couriers()?,
        };
        let (mut couriers, mut count, has_all) = (Vec::new(), 0, asked.all || only.is_some());
        for courier in all.iter().filter(|it| has_all || !it.costs.is_empty()) {
            let mut shifts =
                shifts_of((&parts.facts, Some(&parts.vault)), &view, courier, (from, to))?;
            shifts
                .retain(|it| has_all || it.employed_s > 0 || courier.is_employed(it.times.from.0));
            count += shifts.len();
            if count > SHIFTS {
                let rule = format!("the period has over {SHIFTS} shifts: choose a shorter one");
                return Err(ApiError::field(Code::ParamInvalid, "from", rule));
            }
            couriers.extend(hours_of(parts, &view, courier, shifts)?);
        }
        couriers.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(match is_csv {
            true => table(&couriers, &parts.facts.time_zone).into_response(),
            false => axum::Json(shape::HoursWorked { from, to, couriers }).into_response(),
        })
    };
    Ok((FdIndex(index), aside(&parts, list).await?).into_response())
}

fn table(couriers: &[shape::CourierHours], zone: &str) -> CsvChunk {
    let mut table = CsvChunk::new(&COLUMNS);
    for (courier, shift) in couriers.iter().flat_map(|of| of.shifts.iter().map(move |it| (of, it)))
    {
        let (from, until) = (shift.times.from.0, shift.times.until.0);
        let breaks = shift.times.breaks.iter().map(|it| it.until.0.ms_since(it.from.0));
        let status = match &shift.correction {
            _ if shift.needs_check => "to_check",
            _ if shift.is_running => "running",
            Some(_) => "corrected",
            None => "recorded",
        };
        let mut cells =
            vec![courier.courier_id.to_string(), courier.name.clone().unwrap_or_default()];
        cells.extend([shift.date.to_string(), local_time(from, zone), local_time(until, zone)]);
        cells.push(format!("{:.1}", breaks.sum::<i64>() as f64 / 60_000.0));
        cells.extend([shift.worked_s, shift.employed_s].map(CsvChunk::hours));
        cells.extend(shift.cost.as_ref().map(CsvChunk::money).unwrap_or_default());
        let reason = shift.correction.as_ref().and_then(|it| it.reason.clone());
        cells.extend([status.to_owned(), reason.unwrap_or_default()]);
        table.row(&cells);
    }
    table
}

/// Correct, confirm, add or remove a worked shift
///
/// For full operators other than the courier. The recorded times stay visible beside the new ones.
/// Correcting a running shift also ends it.
#[utoipa::path(patch, path = "/couriers/{id}/hours", tag = "admin",
    params(("id" = String, Path, description = "Courier id, cou_..")),
    request_body = shape::HoursPatch,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn correct_hours(
    State(vault): State<Vault>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::HoursPatch>,
) -> ApiResult<impl IntoResponse> {
    let (courier_id, view) = (params::id(&id, Code::CourierUnknown)?, reads.newest().await?.view);
    let courier = view.courier(courier_id)?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
    let reason = body.reason.trim();
    if !(1..=REASON_LETTERS).contains(&reason.chars().count()) {
        let rule = format!("must have 1 to {REASON_LETTERS} characters");
        return Err(ApiError::field(Code::FieldInvalid, "/reason", rule));
    }
    let is_erased = view.account(courier.account_id)?.is_none_or(|it| !it.is_anybody());
    let reason =
        if is_erased { Default::default() } else { vault.seal(courier.account_id, reason)? };
    let times = body.times.map(|shape::ShiftTimes { from, until, breaks }| {
        let breaks = breaks.iter().map(|it| Shift { from: it.from.0, until: it.until.0 });
        ShiftTimes { from: from.0, until: until.0, breaks: breaks.collect() }
    });
    let wish = CorrectHours { courier_id, replaces: body.replaces.map(|it| it.0), times, reason };
    let done =
        log.propose(operator.caller.actor(), WorkingCommand::CorrectHours(wish).into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
