//! Opening hours of restaurants: regular hours, and days with other hours.

use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Staff, StockKeys};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params;
use crate::http::request::reading::{ReadSnapshot, Reads};
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::hours as shape;
use api::restaurants::Hours;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Command;
use domain::calendar::{DatedHours, DayRule, LocalDate, Range, WeeklyHours};
use domain::city::CityTerms;
use domain::ids::{CityNumber, ClosingId, RestaurantId};
use domain::money::Money;
use domain::order::Fulfilment;
use domain::position::Position;
use domain::restaurant::{
    AvailabilityMode, DropDatedHours, HoursCommand, PutDatedHours, Restaurant, SetAvailability,
    SetHours,
};
use domain::slot::{Capacity, SetCapacity};
use domain::time::{MINUTE_MS, Timestamp};
use node_derived::lists::opening;
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Number of days shown in the answer to a change of opening hours.
const DAYS_SHOWN: i64 = 14;

/// Holidays and disruptions of the city, with the door for which they count.
#[derive(Clone, Debug, Default)]
pub(crate) struct Holidays(Option<Arc<CityTerms>>, Option<Position>);

impl Holidays {
    pub(crate) fn of(terms: Option<Arc<CityTerms>>) -> Self {
        Self(terms, None)
    }

    pub(crate) fn for_door(self, door: Option<Position>) -> Self {
        Self(self.0, door)
    }

    pub(crate) fn disruptions(&self, by: Fulfilment, now: Timestamp) -> domain::city::Disruptions {
        self.0.as_ref().map(|terms| terms.disruptions_for(by, self.1, now)).unwrap_or_default()
    }

    pub(crate) fn read(read: &ReadSnapshot) -> ApiResult<Self> {
        Ok(Self::of(read.view.terms()?))
    }

    /// Holidays in force at a moment.
    pub(crate) fn at(&self, at: Timestamp) -> &BTreeSet<LocalDate> {
        static NONE: BTreeSet<LocalDate> = BTreeSet::new();
        self.0.as_ref().map_or(&NONE, |terms| terms.holidays.at(at))
    }
}

/// Whether a restaurant accepts orders at a moment.
pub(crate) fn open_state(
    facts: &CityFacts,
    holidays: &Holidays,
    at: Timestamp,
    restaurant: &Restaurant,
    fulfilment: Fulfilment,
) -> shape::OpenState {
    let own = |at| opening::state(restaurant, fulfilment, at, &facts.time_zone, holidays.at(at));
    opening::with_pauses(&holidays.disruptions(fulfilment, at), restaurant.id, at, own)
}

/// Converts special opening hours for certain dates to their form in the API.
pub(super) fn closing(dated: &DatedHours) -> shape::Closing {
    shape::Closing {
        closing_id: dated.id,
        from: dated.from,
        to: dated.to,
        ranges: shape::format_ranges(&dated.ranges),
        reason: dated.reason.clone(),
    }
}

/// Lists current and future closings of a restaurant.
pub(crate) fn closings(facts: &CityFacts, at: Timestamp, of: &Restaurant) -> Vec<shape::Closing> {
    let today = LocalDate::of(at, &facts.time_zone);
    let ahead = of.dated_hours.iter().filter(|dated| Some(dated.to) >= today);
    ahead.map(closing).collect()
}

/// Replace a restaurant's opening hours
///
/// Replaces all of them: hours that are not sent are removed. The answer shows the next 14 days.
#[utoipa::path(put, path = "/restaurant/{id}/hours", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
        request_body = shape::OpeningHours,
    responses((status = 200, body = shape::NextDays, description = "Changed")))]
pub(super) async fn put(
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::OpeningHours>,
) -> ApiResult<impl IntoResponse> {
    let restaurant_id = staff.restaurant_id;
    let wish = SetHours {
        restaurant_id,
        hours: week("/hours", &body.hours)?,
        pickup_hours: optional_week("/pickup_hours", body.pickup_hours.as_ref())?,
        holiday_hours: optional_ranges("/holiday_hours", body.holiday_hours.as_deref())?,
        last_order_minutes: body.last_order_minutes,
    };
    let done = log
        .propose(staff.caller.actor(), Command::Hours(HoursCommand::Set(Box::new(wish))))
        .await?;
    let answer = next_days(&facts, &reads, restaurant_id, &done, None).await?;
    Ok((done, axum::Json(answer)))
}

/// Close a restaurant on certain days, or set special opening hours for them
///
/// Without `ranges` the restaurant is closed on these dates; with them it is open only at those
/// times. A range past midnight belongs to the day on which it starts. The answer shows the next 14
/// days.
#[utoipa::path(post, path = "/restaurant/{id}/closings", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; a retry with the same key returns the same closing")),
    request_body = shape::ClosingRequest,
    responses((status = 201, body = shape::NextDays, description = "Added; the next 14 days")))]
pub(super) async fn close(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    log: Log,
    reads: Reads,
    KeyedJson { body, key, .. }: KeyedJson<shape::ClosingRequest>,
) -> ApiResult<impl IntoResponse> {
    let key = Key::or_drawn(key, &vault)?;
    let restaurant_id = staff.restaurant_id;
    let closing_id = ClosingId::derive(city, &[&restaurant_id.0, key.text.as_bytes()]);
    let dated = DatedHours {
        id: closing_id,
        from: body.from,
        to: body.to.unwrap_or(body.from),
        ranges: ranges("/ranges", &body.ranges)?,
        reason: body.reason,
    };
    let wish = PutDatedHours { restaurant_id, dated };
    let done =
        log.propose(staff.caller.actor(), Command::Hours(HoursCommand::PutDated(wish))).await?;
    let answer = next_days(&facts, &reads, restaurant_id, &done, Some(closing_id)).await?;
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, axum::Json(answer)))
}

/// Path parameter with the id of a closing (closed days or special hours). The restaurant is
/// extracted by [`Staff`].
#[derive(Debug, Deserialize)]
pub(super) struct ClosingPath {
    closing_id: String,
}

/// Delete a restaurant's closing or special opening hours
///
/// Also succeeds if it was already deleted. The answer shows the next 14 days.
#[utoipa::path(delete, path = "/restaurant/{id}/closings/{closing_id}", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("closing_id" = String, Path, description = "Closing id, cls_..")),
    responses((status = 200, body = shape::NextDays, description = "Deleted; the next 14 days")))]
pub(super) async fn reopen(
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    log: Log,
    reads: Reads,
    Path(named): Path<ClosingPath>,
) -> ApiResult<impl IntoResponse> {
    let restaurant_id = staff.restaurant_id;
    let closing_id: ClosingId = params::id(&named.closing_id, Code::ClosingUnknown)?;
    let wish = DropDatedHours { restaurant_id, closing_id };
    let done =
        log.propose(staff.caller.actor(), Command::Hours(HoursCommand::DropDated(wish))).await?;
    let answer = next_days(&facts, &reads, restaurant_id, &done, None).await?;
    Ok((done, axum::Json(answer)))
}

/// Pause or resume a restaurant's orders, or announce longer waiting times
///
/// `paused` takes no orders; `busy` promises later times. Both end by themselves.
#[utoipa::path(put, path = "/restaurant/{id}/availability", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
        request_body = shape::Availability,
    responses((status = 200, body = api::wire::Confirmation, description = "Done")))]
pub(super) async fn availability(
    staff: Staff<StockKeys>,
    log: Log,
    Json(body): Json<shape::Availability>,
) -> ApiResult<impl IntoResponse> {
    let mode = match (body.mode, body.extra_minutes) {
        (shape::AvailabilityMode::Open, None) => AvailabilityMode::Open,
        (shape::AvailabilityMode::Paused, None) => AvailabilityMode::Paused,
        (shape::AvailabilityMode::Busy, Some(minutes)) => {
            AvailabilityMode::Busy { extra_ms: minutes.saturating_mul(MINUTE_MS) }
        }
        (shape::AvailabilityMode::Busy, None) => {
            let rule = "is required for busy: from 1 to 120";
            return Err(ApiError::field(Code::FieldInvalid, "/extra_minutes", rule));
        }
        (shape::AvailabilityMode::Open | shape::AvailabilityMode::Paused, Some(_)) => {
            let rule = "is only allowed with busy";
            return Err(ApiError::field(Code::FieldInvalid, "/extra_minutes", rule));
        }
    };
    let wish = SetAvailability {
        restaurant_id: staff.restaurant_id,
        mode,
        until: body.until.map(|time| time.0),
        delivery: body.delivery,
        pickup: body.pickup,
    };
    let done = log.propose(staff.caller.actor(), Command::SetAvailability(wish)).await?;
    Ok((done, axum::Json(api::wire::Confirmation { index: done.index })))
}

/// Limit the orders, dishes or sales that a kitchen accepts in each 15 minutes
///
/// Limits that are not sent are removed, and `{}` removes all. Times that were already promised
/// stay.
#[utoipa::path(put, path = "/restaurant/{id}/capacity", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
        request_body = shape::Capacity,
    responses((status = 200, body = api::wire::Confirmation, description = "Done")))]
pub(super) async fn capacity(
    staff: Staff<StockKeys>,
    log: Log,
    Json(body): Json<shape::Capacity>,
) -> ApiResult<impl IntoResponse> {
    let shape::Capacity { orders, dishes, money } = body;
    let capacity = Some(Capacity { orders, dishes, money: money.map(Money) });
    let wish = SetCapacity { restaurant_id: staff.restaurant_id, capacity };
    let done = log.propose(staff.caller.actor(), Command::SetCapacity(wish)).await?;
    Ok((done, axum::Json(api::wire::Confirmation { index: done.index })))
}

async fn next_days(
    facts: &CityFacts,
    reads: &Reads,
    restaurant_id: RestaurantId,
    done: &WriteResult,
    closing_id: Option<ClosingId>,
) -> ApiResult<shape::NextDays> {
    let read = reads.after_write(done.index).await?;
    let found = read.view.restaurant(restaurant_id)?;
    let restaurant = found.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let (now, holidays) = (clock::now(), Holidays::read(&read)?);
    let days = holidays.at(now);
    let delivery = restaurant.calendar(Fulfilment::Delivery, &facts.time_zone, days);
    let pickup = restaurant.calendar(Fulfilment::Pickup, &facts.time_zone, days);
    let today = LocalDate::of(now, &facts.time_zone);
    let dates = (0..DAYS_SHOWN).filter_map(|day| today?.plus_days(day));
    let day = |date: LocalDate| {
        let (rule, ranges) = delivery.day(date);
        let (rule, closing_id) = match rule {
            DayRule::Closing(id) => (shape::Rule::Closing, Some(id)),
            DayRule::Special(id) => (shape::Rule::Special, Some(id)),
            DayRule::Holiday => (shape::Rule::Holiday, None),
            DayRule::Week => (shape::Rule::Week, None),
        };
        let named = restaurant.dated_hours.iter().find(|dated| Some(dated.id) == closing_id);
        shape::Day {
            date,
            rule,
            ranges: shape::format_ranges(ranges),
            pickup_ranges: shape::format_ranges(pickup.day(date).1),
            closing_id,
            reason: named.and_then(|dated| dated.reason.clone()),
        }
    };
    Ok(shape::NextDays { index: done.index, closing_id, days: dates.map(day).collect() })
}

/// Converts weekly hours to the types of the domain. `at` is the pointer to them in the body.
pub(super) fn week(at: &str, hours: &Hours) -> ApiResult<WeeklyHours> {
    hours.to_domain().map_err(|error| unreadable(&format!("{at}/{}", error.day), error.place))
}

/// Converts optional weekly hours, as [`week`] does.
pub(crate) fn optional_week(at: &str, hours: Option<&Hours>) -> ApiResult<Option<WeeklyHours>> {
    hours.map(|hours| week(at, hours)).transpose()
}

/// Converts time ranges to the types of the domain. `at` is the pointer to them in the body.
pub(super) fn ranges(at: &str, texts: &[String]) -> ApiResult<Vec<Range>> {
    shape::ranges(texts).map_err(|place| unreadable(at, place))
}

/// Converts optional time ranges, as [`ranges`] does.
pub(super) fn optional_ranges(at: &str, texts: Option<&[String]>) -> ApiResult<Option<Vec<Range>>> {
    texts.map(|texts| ranges(at, texts)).transpose()
}

fn unreadable(at: &str, place: usize) -> ApiError {
    ApiError::field(
        Code::FieldInvalid,
        format!("{at}/{place}"),
        "must be hours such as 11:30-15:00",
    )
}
