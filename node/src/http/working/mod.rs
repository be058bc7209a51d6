//! Couriers' working time: rotas and their calendars, hours worked, checked documents, and replays.

mod calendar;
pub(crate) mod checks;
pub(crate) mod hours;
mod replays;
pub(crate) mod rota;
pub(super) mod routes;

use crate::http::AppState;
use crate::http::request::auth::Person;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use api::codes::Code;
use domain::calendar::LocalDate;
use domain::city::DayStart;
use domain::courier::Courier;
use std::sync::Arc;
use storage::CityView;

/// Reads the courier in a path, for themselves and for operators.
fn courier_of(view: &CityView, person: &Person, id: &str) -> ApiResult<Arc<Courier>> {
    let (own, unknown) = (person.account.courier, || ApiError::new(Code::CourierUnknown));
    let id =
        if id == "me" { own.ok_or_else(unknown)? } else { params::id(id, Code::CourierUnknown)? };
    if own != Some(id) && person.account.operator.is_none() {
        return Err(ApiError::new(Code::Forbidden));
    }
    view.courier(id)?.ok_or_else(unknown)
}

fn name_of(
    vault: &node_people::vault::Vault,
    view: &CityView,
    courier: &Courier,
) -> ApiResult<Option<String>> {
    super::money::books::sealing::courier_name(vault, view, courier.id)
}

fn unreadable(error: &domain::Unreadable) -> ApiError {
    ApiError::internal("reading couriers' hours", error)
}

/// Present day, as reports count it.
fn today(parts: &AppState, view: &CityView) -> ApiResult<LocalDate> {
    let now = parts.clock.now();
    Ok(DayStart::at(view, now).map_err(|it| unreadable(&it))?.date_of(now, &parts.facts.time_zone))
}

/// Parses the first and last day of a query, for a period of at most `most` days.
fn period(
    [from, to]: [Option<&str>; 2],
    (today, usual_from): (LocalDate, fn(LocalDate) -> LocalDate),
    most: i64,
) -> ApiResult<(LocalDate, LocalDate)> {
    let to = params::day("to", to)?.unwrap_or(today);
    let from = params::day("from", from)?.unwrap_or(usual_from(to));
    if !(0..most).contains(&to.days_since(from)) {
        let rule = format!("must be on or before {to}, for a period of at most {most} days");
        return Err(ApiError::field(Code::ParamInvalid, "from", rule));
    }
    Ok((from, to))
}

/// Runs work that reads many records on a thread for long reads.
async fn aside<T: Send + 'static>(
    parts: &AppState,
    work: impl FnOnce(&AppState) -> ApiResult<T> + Send + 'static,
) -> ApiResult<T> {
    let busy = || ApiError::because(Code::Shedding, "the node is busy: try again");
    let (place, own) = (parts.long_reads.place().ok_or_else(busy)?, parts.clone());
    parts.long_reads.block(move || (work(&own), place).0).await.ok_or_else(busy)?
}
