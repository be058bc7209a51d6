//! Routes with which operators get a stuck delivery going: couriers to ask, hand-over and new meal.

use super::act;
use crate::http::AppState;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::places::{self, CityArea};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::rescue::{
    CourierFit, CourierHandOverRequest, CourierOption, DeliveryCouriers, RemakeRequest,
};
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::city::{DispatchTerms, Misfit, rules_at};
use domain::courier::Courier;
use domain::delivery::{Delivery, DispatchCommand, Rescue, RescueDelivery};
use domain::position::{Position, metres_between};
use domain::{Command, Unreadable};
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::{CityView, PAGE};

/// Most couriers in the list for a delivery.
const LISTED: usize = 30;
/// Distance from the food within which couriers are found by their position, in metres.
const NEAR_M: f64 = 20_000.0;
/// Longest directions to a meeting place, in letters.
const NOTE_LETTERS: usize = 200;

/// List the couriers to ask or call about a delivery
///
/// Its own couriers come first, then those who fit best, then those who are off shift.
#[utoipa::path(get, path = "/delivery/{id}/couriers", tag = "admin",
    params(("id" = String, Path, description = "Delivery id, dlv_..")),
    responses((status = 200, body = DeliveryCouriers, description = "The couriers")))]
pub(super) async fn couriers_for_delivery(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let mut delivery = Arc::unwrap_or_clone(delivery_named(&view, &id)?);
    let food_at = place_of_food(&parts, &delivery);
    delivery.pickup = food_at.unwrap_or(delivery.pickup);
    let unread = |error: Unreadable| ApiError::internal("listing couriers for a delivery", &error);
    let founded = view.city()?.ok_or_else(|| ApiError::new(Code::Internal))?;
    let rules = rules_at(&view, &founded, parts.clock.now()).map_err(unread)?;
    let is_employed = view.order(delivery.order_id)?.is_some_and(|it| it.is_by_employee());
    let answer = DeliveryCouriers {
        state: delivery.status.state(),
        food_at: food_at.map(Into::into),
        callout: parts.facts.money(if is_employed {
            Default::default()
        } else {
            rules.callout_fee
        }),
        data: options(&parts, &view, &delivery).map_err(unread)?,
    };
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Compares the nearest couriers and one page of the others, which in a town is everybody.
fn options(
    parts: &AppState,
    view: &CityView,
    delivery: &Delivery,
) -> Result<Vec<CourierOption>, Unreadable> {
    let (terms, outside) = (DispatchTerms::at(view, parts.clock.now())?, parts.clock.outside());
    let near = parts.couriers.nearest_within(delivery.pickup, LISTED, NEAR_M, outside, |_| true);
    let mut ids: BTreeSet<_> = near.into_iter().map(|seen| seen.courier).collect();
    ids.extend(view.couriers(None, PAGE)?.iter().map(|courier| courier.id));
    ids.extend(delivery.food_with().into_iter().chain(delivery.status.busy_with()));
    let mut options = Vec::new();
    for courier_id in ids {
        let Some(courier) = view.courier(courier_id)? else { continue };
        let Some(account) = view.account(courier.account_id)? else { continue };
        let seen = parts.couriers.get(courier_id, outside).filter(|_| courier.is_working());
        let (from, age_ms) = seen.map(|seen| (seen.position, seen.age_ms)).unzip();
        let is_reachable =
            age_ms.is_some_and(|it| courier.is_reachable(view, it, parts.clock.now()));
        let misfit = terms.misfit(view, &courier, delivery, from)?;
        let fit = fit(&courier, delivery, misfit, is_reachable);
        let may_work = courier.may_carry() && account.is_anybody() && account.ban.is_none();
        if may_work || fit <= CourierFit::Asked {
            options.push(CourierOption {
                courier_id,
                account_id: account.id,
                name: parts.vault.open(account.id, &account.name),
                vehicle: courier.vehicle,
                fit,
                passed: delivery.was_passed_by(courier_id),
                distance_m: from.map(|from| metres_between(from, delivery.pickup)),
                age_ms,
            });
        }
    }
    options.sort_by_key(|it| (it.fit, it.distance_m.unwrap_or(i64::MAX)));
    options.truncate(LISTED);
    Ok(options)
}

fn fit(
    courier: &Courier,
    delivery: &Delivery,
    misfit: Option<Misfit>,
    is_reachable: bool,
) -> CourierFit {
    match misfit {
        _ if delivery.food_with() == Some(courier.id) => CourierFit::HasFood,
        _ if courier.carrying.contains(&delivery.id) => CourierFit::Assigned,
        _ if courier.offered == Some(delivery.id) => CourierFit::Asked,
        _ if !courier.online => CourierFit::OffShift,
        _ if courier.offered.is_some() => CourierFit::NoRoom,
        Some(Misfit::NoRoom) => CourierFit::NoRoom,
        Some(Misfit::TooLarge) => CourierFit::TooLarge,
        Some(Misfit::TooFar) => CourierFit::TooFar,
        None if !is_reachable => CourierFit::Unreachable,
        None if courier.carrying.is_empty() => CourierFit::Free,
        None => CourierFit::Busy,
    }
}

/// Send another courier to fetch the food from the one who has it
///
/// The first courier loses the delivery and the shift ends. The next one gets an ordinary offer,
/// whose pickup is the meeting place, and confirms the food with `picked_up`.
#[utoipa::path(post, path = "/delivery/{id}/hand-over", tag = "admin",
    params(("id" = String, Path, description = "Delivery id, dlv_..")),
    request_body = CourierHandOverRequest,
    responses((status = 200, body = Confirmation, description = "A courier is looked for")))]
pub(super) async fn hand_over_delivery(
    State(parts): State<AppState>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<CourierHandOverRequest>,
) -> ApiResult<impl IntoResponse> {
    let CourierHandOverRequest { from, to, place, note, pay_courier, reason } = body;
    let delivery = delivery_named(&reads.newest().await?.view, &id)?;
    let place = match place {
        Some(point) => places::place(CityArea::of(&parts.kitchens, &parts.facts), "/place", point)?,
        None => place_of_food(&parts, &delivery).ok_or_else(|| {
            let rule = "is required, because the courier's position is unknown";
            ApiError::field(Code::FieldInvalid, "/place", rule)
        })?,
    };
    let note = note.as_deref().map(str::trim).filter(|note| !note.is_empty());
    if note.is_some_and(|note| note.chars().count() > NOTE_LETTERS) {
        return Err(ApiError::field(Code::FieldInvalid, "/note", "must be at most 200 letters"));
    }
    let note = note.map(|note| parts.vault.seal(delivery.customer_id, note)).transpose()?;
    let (by, pay_courier) = (Rescue::HandOver { place, note, to }, pay_courier.unwrap_or(true));
    let wish = RescueDelivery { delivery_id: delivery.id, from, by, pay_courier, reason };
    let asks_another =
        delivery.meeting.is_some() && to.is_some() && to != delivery.status.busy_with();
    match act(&operator, &log, Command::Dispatch(Box::new(DispatchCommand::Rescue(wish)))).await {
        Err(error) if error.is(Code::OutOfOrder) => Err(no_hand_over(&delivery)),
        // The command counted as a repeat, and changed nothing.
        Ok(_) if asks_another => Err(no_hand_over(&delivery)),
        done => done,
    }
}

/// Explains why a hand-over cannot begin, and what helps instead.
fn no_hand_over(delivery: &Delivery) -> ApiError {
    let advice = if delivery.meeting.is_some() {
        "a hand-over is already under way: use `offer` to ask another courier (after `unassign` if \
         one has accepted). Its place cannot be moved: call the couriers, or use `remake`"
    } else {
        "no courier has the food: before the pickup, use `unassign` or `offer` instead"
    };
    let state = serde_json::json!(delivery.status.state());
    ApiError::because(Code::OutOfOrder, advice).with("state", state)
}

/// Have an order cooked again after its pickup
///
/// The courier loses the delivery, and the order is `accepted` again. The platform pays the
/// restaurant for the lost meal; the customer pays once.
#[utoipa::path(post, path = "/delivery/{id}/remake", tag = "admin",
    params(("id" = String, Path, description = "Delivery id, dlv_..")),
    request_body = RemakeRequest,
    responses((status = 200, body = Confirmation, description = "The kitchen is alerted")))]
pub(super) async fn remake_delivery(
    operator: Operator<Writes>,
    log: Log,
    Path(id): Path<String>,
    Json(body): Json<RemakeRequest>,
) -> ApiResult<impl IntoResponse> {
    let delivery_id = params::id(&id, Code::DeliveryUnknown)?;
    let RemakeRequest { from, pay_courier, reason } = body;
    let pay_courier = pay_courier.unwrap_or(true);
    let wish = RescueDelivery { delivery_id, from, by: Rescue::Remake, pay_courier, reason };
    act(&operator, &log, Command::Dispatch(Box::new(DispatchCommand::Rescue(wish)))).await
}

fn delivery_named(view: &CityView, id: &str) -> ApiResult<Arc<Delivery>> {
    let delivery = view.delivery(params::id(id, Code::DeliveryUnknown)?)?;
    delivery.ok_or_else(|| ApiError::new(Code::DeliveryUnknown))
}

/// Last known place of the food. `None` if it is with a courier without a position.
fn place_of_food(parts: &AppState, delivery: &Delivery) -> Option<Position> {
    match delivery.food_with().filter(|_| delivery.meeting.is_none()) {
        Some(id) => parts.couriers.get(id, parts.clock.outside()).map(|seen| seen.position),
        None => Some(delivery.pickup),
    }
}
