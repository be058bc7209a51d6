//! Reports for operators and for the owners of restaurants.

use super::report_sums::ReportScope;
use super::report_tables::ReportTable;
use super::{BooksContext, companies, day};
use crate::http::money::earnings::require_manager;
use crate::http::request::auth::{Operator, Staff};
use crate::http::request::csv_table::wants_csv;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::reports::{REPORT_DAYS, Report};
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use domain::ids::RestaurantId;
use serde::Deserialize;

#[derive(Debug, Default, Deserialize)]
pub(super) struct ReportQuery {
    from: Option<String>,
    to: Option<String>,
    restaurant_id: Option<String>,
    payee: Option<String>,
    format: Option<String>,
    table: Option<String>,
}

/// Get the sales, refunds, margin, tax and delivery times of a period
///
/// For the whole city or one restaurant, and for up to 1,100 days.
#[utoipa::path(get, path = "/report", tag = "admin",
    params(
        ("from" = Option<String>, Query,
            description = "First day in the city's time zone; six days before `to` if absent"),
        ("to" = Option<String>, Query, description = "Last day, as 2026-03-29; today if absent"),
        ("restaurant_id" = Option<String>, Query, description = "Only this restaurant, res_.."),
        ("payee" = Option<String>, Query,
            description = "Only this one of the companies that have run a restaurant, res_.."),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with decimal amounts; JSON if absent"),
        ("table" = Option<String>, Query,
            description = "Table of the CSV: days (default), restaurants, taxes, dishes or kinds")),
    responses((status = 200, body = Report,
            description = "The report")))]
pub(super) async fn report(
    _: Operator,
    context: BooksContext,
    headers: HeaderMap,
    Params(asked): Params<ReportQuery>,
) -> ApiResult<Response> {
    let read = context.reads.current().await?;
    let payees =
        companies::asked_for(&read.view, asked.restaurant_id.as_deref(), asked.payee.as_deref())?;
    for id in payees.iter().flatten() {
        companies::restaurant_of(&read.view, *id)?;
    }
    answer(&context, read, &headers, &asked, (payees, true)).await
}

/// Get a restaurant's sales, refunds, tax and delivery times of a period
///
/// For its managers and owners, and for up to 1,100 days.
#[utoipa::path(get, path = "/restaurant/{id}/report", tag = "restaurants",
    params(
        ("id" = String, Path, description = "Restaurant id, res_.."),
        ("from" = Option<String>, Query,
            description = "First day in the city's time zone; six days before `to` if absent"),
        ("to" = Option<String>, Query, description = "Last day, as 2026-03-29; today if absent"),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with decimal amounts; JSON if absent"),
        ("table" = Option<String>, Query,
            description = "Table of the CSV: days (default), restaurants, taxes, dishes or kinds")),
    responses((status = 200, body = Report,
            description = "The report")))]
pub(super) async fn restaurant_report(
    staff: Staff,
    context: BooksContext,
    headers: HeaderMap,
    Params(asked): Params<ReportQuery>,
) -> ApiResult<Response> {
    let read = context.reads.current().await?;
    require_manager(&read.view, &staff)?;
    let payees = vec![Some(read.view.present_payee(staff.restaurant_id)?)];
    answer(&context, read, &headers, &asked, (payees, false)).await
}

async fn answer(
    context: &BooksContext,
    read: ReadSnapshot,
    headers: &HeaderMap,
    asked: &ReportQuery,
    (payees, is_for_operator): (Vec<Option<RestaurantId>>, bool),
) -> ApiResult<Response> {
    let table = ReportTable::named(asked.table.as_deref())?;
    let table = wants_csv(asked.format.as_deref(), headers)?.then_some(table);
    let today =
        context.day_start(&read.view)?.date_of(context.clock.now(), &context.facts.time_zone);
    let to = day("to", asked.to.as_deref())?.unwrap_or(today);
    let from = day("from", asked.from.as_deref())?.or(to.plus_days(-6)).unwrap_or(to);
    if !(0..REPORT_DAYS).contains(&to.days_since(from)) {
        let rule = format!("must be on or before {to}, for a period of at most {REPORT_DAYS} days");
        return Err(ApiError::field(Code::ParamInvalid, "from", rule));
    }
    let work = move |context: &BooksContext, ReadSnapshot { view, index, .. }| {
        let facts = &context.facts;
        let scope = ReportScope { view: &view, facts, from, to, payees, is_for_operator };
        let body = match table {
            Some(table) => table.write(&scope)?.into_response(),
            None => axum::Json(scope.report()?).into_response(),
        };
        Ok((FdIndex(index), body).into_response())
    };
    context.long(read, work).await
}
