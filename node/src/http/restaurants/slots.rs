//! Free time slots of a restaurant for scheduled orders.

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, Reads};
use api::choices;
use api::codes::Code;
use api::hours as shape;
use api::wire::Time;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Rejection;
use domain::calendar::LocalDate;
use domain::city::terms_of;
use domain::ids::RestaurantId;
use domain::limits::SLOT_MS;
use domain::money::Money;
use domain::order::{Fulfilment, OrderRequest, OrderTiming, travel_ms};
use domain::restaurant::Restaurant;
use domain::slot::{SlotQuery, free_slots};
use domain::time::{DAY_MS, Timestamp};
use geo_index::haversine_m;
use node_derived::eta::Eta;
use node_derived::lists::kitchens::metres;
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::CityView;

/// Number of days, today included, for which time slots can be listed. Orders are not accepted for
/// later days.
const DAYS: i64 = 7;
/// Maximum number of time slots in one response, enough for all days that can be booked.
const SLOTS: usize = 700;
/// Number of slots that are offered for a refused delivery, and of those that are tried for it.
const NEXT_SLOTS: usize = 3;
const TRIED_SLOTS: usize = 48;

/// Query of the list of free time slots: delivery or pickup, the customer's coordinates, and the
/// number of days.
#[derive(Debug, Deserialize)]
pub(super) struct SlotsQuery {
    fulfilment: Option<Fulfilment>,
    lat: Option<f64>,
    lng: Option<f64>,
    days: Option<i64>,
}

/// List a restaurant's free time slots for delivery or pickup
///
/// From half an hour to six days ahead, while the restaurant is open and has capacity. The first
/// slot after an opening or a pause leaves time for the cooking and the ride; without a location,
/// the longest ride of the restaurant is assumed.
/// Deliveries lack the slots that the couriers' work or announced shifts rule out.
#[utoipa::path(get, path = "/restaurants/{id}/slots", tag = "browse", security(()),
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("fulfilment" = Option<choices::Fulfilment>, Query,
            description = "Delivery or pickup; delivery if absent"),
        ("lat" = Option<f64>, Query,
            description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = Option<f64>, Query,
            description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("days" = Option<u32>, Query, description = "Number of days, including today; 7 if absent",
            minimum = 1, maximum = 7)),
    responses((status = 200, body = shape::Slots, description = "The free slots, by day")))]
pub(super) async fn free(
    State(facts): State<Arc<CityFacts>>,
    State(eta): State<Arc<Eta>>,
    reads: Reads,
    Path(id): Path<String>,
    Params(asked): Params<SlotsQuery>,
) -> ApiResult<impl IntoResponse> {
    let restaurant_id: RestaurantId = params::id(&id, Code::RestaurantUnknown)?;
    let days = asked.days.unwrap_or(DAYS);
    if !(1..=DAYS).contains(&days) {
        return Err(ApiError::field(Code::ParamInvalid, "days", "must be from 1 to 7"));
    }
    let read = reads.browsing().await?;
    let found = read.view.restaurant(restaurant_id)?;
    let restaurant = found.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let fulfilment = asked.fulfilment.unwrap_or_default();
    let now = clock::now();
    let today = LocalDate::of(now, &facts.time_zone);
    let after = today.and_then(|today| today.plus_days(days)?.begins(&facts.time_zone));
    let distance_m = distance_m(&restaurant, fulfilment, &asked)?;
    let sought = SlotQuery {
        fulfilment,
        door: asked.lat.zip(asked.lng).and_then(|(lat, lng)| params::place(lat, lng).ok()),
        way_ms: distance_m.map_or(0, |it| restaurant.way_ms(it)),
        dishes: 1,
        money: Money::ZERO,
        now,
        from: now,
        to: after.unwrap_or(now),
        at_most: SLOTS,
        looks: SLOTS,
    };
    let mut free = of_kitchen(&read.view, &restaurant, &sought)?;
    if let Some(distance_m) = distance_m {
        // Without a door, the range of no vehicle rules a slot out.
        eta.retain_served(&mut free, &restaurant, asked.lat.map_or(0, |_| distance_m), None);
    }
    let days = by_day(&facts, free);
    Ok((FdIndex(read.index), axum::Json(shape::Slots { restaurant_id, fulfilment, days })))
}

/// Finds the first slots in which a courier can bring a basket, from its wanted time on.
pub(crate) fn next_slots(
    eta: &Eta,
    view: &CityView,
    wanted: &OrderRequest,
) -> ApiResult<Vec<Time>> {
    let Some(restaurant) = view.restaurant(wanted.restaurant_id)? else { return Ok(Vec::new()) };
    let now = clock::now();
    let sought = SlotQuery {
        fulfilment: Fulfilment::Delivery,
        door: wanted.destination.as_ref().map(|it| it.position),
        way_ms: travel_ms(wanted.distance_m),
        dishes: wanted.basket.iter().map(|line| line.quantity).fold(0, u32::saturating_add),
        money: Money::ZERO,
        now,
        from: if let OrderTiming::Slot { start } = wanted.when { start } else { now },
        to: now.plus_ms(DAYS * DAY_MS),
        at_most: TRIED_SLOTS,
        looks: TRIED_SLOTS,
    };
    let mut free = of_kitchen(view, &restaurant, &sought)?;
    eta.retain_served(&mut free, &restaurant, wanted.distance_m, Some(wanted));
    Ok(free.into_iter().take(NEXT_SLOTS).map(Time).collect())
}

/// Finds the slots in which the kitchen is open and has capacity.
fn of_kitchen(
    view: &CityView,
    restaurant: &Restaurant,
    sought: &SlotQuery,
) -> ApiResult<Vec<Timestamp>> {
    let founded = view.city()?.ok_or_else(|| ApiError::from(Rejection::CityUnknown))?;
    let unread = |error| ApiError::internal("reading slots", &error);
    let terms = terms_of(view, &founded).map_err(unread)?;
    free_slots(view, &founded, &terms, restaurant, sought).map_err(unread)
}

/// Straight distance of the delivery, in metres. `None` for pickup.
fn distance_m(
    restaurant: &Restaurant,
    fulfilment: Fulfilment,
    asked: &SlotsQuery,
) -> ApiResult<Option<u32>> {
    let distance_m = match (fulfilment, asked.lat, asked.lng) {
        (Fulfilment::Pickup, ..) => return Ok(None),
        (Fulfilment::Delivery, Some(lat), Some(lng)) => {
            metres(haversine_m(restaurant.profile.position, params::place(lat, lng)?))
        }
        (Fulfilment::Delivery, None, None) => restaurant.profile.delivery_radius_m,
        (Fulfilment::Delivery, Some(_), None) => {
            return Err(ApiError::field(
                Code::ParamInvalid,
                "lng",
                "is required together with lat",
            ));
        }
        (Fulfilment::Delivery, None, Some(_)) => {
            return Err(ApiError::field(
                Code::ParamInvalid,
                "lat",
                "is required together with lng",
            ));
        }
    };
    Ok(Some(distance_m))
}

fn by_day(facts: &CityFacts, free: Vec<Timestamp>) -> Vec<shape::SlotDay> {
    let mut days: Vec<shape::SlotDay> = Vec::new();
    for start in free {
        let Some(date) = LocalDate::of(start, &facts.time_zone) else { continue };
        let slot = shape::TimeSlot { from: Time(start), to: Time(start.plus_ms(SLOT_MS)) };
        match days.last_mut() {
            Some(day) if day.date == date => day.slots.push(slot),
            Some(_) | None => days.push(shape::SlotDay { date, slots: vec![slot] }),
        }
    }
    days
}
