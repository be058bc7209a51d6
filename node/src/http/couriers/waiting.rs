//! Lets couriers see and take deliveries that wait, and tells them why they lost one.

use super::deliveries::{Terms, offer};
use crate::http::AppState;
use crate::http::request::auth::CourierSelf;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::waiting as shape;
use api::wire::{Confirmation, Time};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::city::{DispatchTerms, Misfit, rules_at};
use domain::courier::Courier;
use domain::delivery::{Delivery, DeliveryStatus, DispatchCommand, TakeDelivery};
use domain::ids::{CourierId, DeliveryId, OfferId, OrderId};
use domain::position::Position;
use domain::time::Timestamp;
use domain::{Command, Level, Rule, Unreadable};
use geo_index::Couriers;
use node_process::clock::Clock;
use std::sync::Arc;
use storage::CityView;

/// Most deliveries in a list.
pub(crate) const LISTED: usize = 10;

/// A courier who looks for a delivery.
struct Taker<'a> {
    view: &'a CityView,
    courier: Arc<Courier>,
    /// Last known position. `None` if there is none.
    from: Option<Position>,
    terms: DispatchTerms,
    now: Timestamp,
}

impl<'a> Taker<'a> {
    fn read(view: &'a CityView, id: CourierId, seen: &Couriers, clock: &Clock) -> ApiResult<Self> {
        let courier = view.courier(id)?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
        let (from, now) = (seen.get(id, clock.outside()).map(|it| it.position), clock.now());
        let terms = DispatchTerms::at(view, now).map_err(unreadable)?;
        Ok(Self { view, courier, from, terms, now })
    }

    /// Says why the courier cannot carry a delivery. `None` if they can.
    fn obstacle(&self, delivery: &Delivery) -> ApiResult<Option<&'static str>> {
        if !self.courier.online {
            return Ok(Some("Start your shift first."));
        }
        if !self.courier.may_carry() {
            return Ok(Some("You get no deliveries at the moment. Ask support why."));
        }
        let misfit = self.terms.misfit(self.view, &self.courier, delivery, self.from);
        Ok(misfit.map_err(unreadable)?.map(|misfit| match misfit {
            Misfit::TooLarge => "The order is too large for your vehicle. Take another one.",
            Misfit::TooFar => "The way is too long for your vehicle. Take another delivery.",
            Misfit::NoRoom => "You have no room for it. Finish a delivery first.",
        }))
    }

    fn may_take(&self, delivery: &Delivery) -> ApiResult<bool> {
        Ok(delivery.waits_for(&self.courier, self.now) && self.obstacle(delivery)?.is_none())
    }
}

fn unreadable(error: Unreadable) -> ApiError {
    ApiError::internal("reading the terms of deliveries", &error)
}

/// List waiting deliveries that I can take as a courier
///
/// They fit your vehicle, and nobody is being asked for them. Their food is ready within 15
/// minutes, or they were offered before. The nearest come first. The list is empty outside a
/// shift.
#[utoipa::path(get, path = "/delivery/{id}/waiting", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = shape::WaitingDeliveries, description = "The deliveries")))]
pub(super) async fn waiting_deliveries(
    State(parts): State<AppState>,
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let data = waiting_for(&parts, &read.view, courier.courier_id)?;
    Ok((FdIndex(read.index), axum::Json(shape::WaitingDeliveries { data })))
}

/// Returns the waiting deliveries that a courier can take, the nearest first.
pub(crate) fn waiting_for(
    parts: &AppState,
    view: &CityView,
    courier_id: CourierId,
) -> ApiResult<Vec<api::deliveries::Offer>> {
    let taker = Taker::read(view, courier_id, &parts.couriers, &parts.clock)?;
    let has_lists = Level::of(view).map_err(unreadable)?.has(Rule::RepeatedOffers);
    if !has_lists || !taker.courier.online {
        return Ok(Vec::new());
    }
    let founded = view.city()?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
    let rules = rules_at(view, &founded, taker.now).map_err(unreadable)?;
    let waits = |delivery: &Delivery| delivery.waits_for(&taker.courier, taker.now);
    let mut data = Vec::new();
    for listed in parts.saved.unassigned.near(&parts.reader, taker.from, waits)? {
        let is_open = |it: &Arc<Delivery>| it.status == DeliveryStatus::Unassigned;
        let Some(delivery) = view.delivery(listed.id)?.filter(is_open) else { continue };
        if taker.may_take(&delivery)? {
            let status = DeliveryStatus::Offering {
                offer_id: OfferId::of(delivery.id, delivery.fence),
                courier_id,
                expires_at: delivery.no_courier_at.unwrap_or(taker.now),
            };
            let terms = Terms::of(view, &parts.facts, &rules, &taker.courier, &delivery)?;
            let offered = Delivery { status, ..Arc::unwrap_or_clone(delivery) };
            let approach_m = parts.plans.approach_m(&taker.courier, &offered);
            data.extend(offer(view, &offered, terms, approach_m)?);
        }
        if data.len() == LISTED {
            break;
        }
    }
    Ok(data)
}

/// Take a waiting delivery as a courier
///
/// Works also after you have missed, declined or lost it. `offer_closed` means that it waits no
/// longer, for example because another courier was faster. `not_offerable` says why you cannot
/// carry it. Repeating the request changes nothing.
#[utoipa::path(post, path = "/delivery/{id}/order/{order_id}/take", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = Confirmation, description = "The delivery is yours")))]
pub(super) async fn take_delivery(
    State(positions): State<Arc<Couriers>>,
    State(clock): State<Clock>,
    courier: CourierSelf,
    reads: Reads,
    log: Log,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let courier_id = courier.courier_id;
    {
        // The log checks the same, except the way to the restaurant.
        let view = reads.current().await?.view;
        let taker = Taker::read(&view, courier_id, &positions, &clock)?;
        if let Some(delivery) = view.delivery(DeliveryId::of(order_id))?
            && delivery.status == DeliveryStatus::Unassigned
            && let Some(obstacle) = taker.obstacle(&delivery)?
        {
            return Err(ApiError::because(Code::NotOfferable, obstacle));
        }
    }
    let take = DispatchCommand::Take(TakeDelivery { courier_id, order_id });
    let done = log.propose(courier.caller.actor(), Command::Dispatch(Box::new(take))).await;
    let gone = "The delivery does not wait for you; another courier may have been faster. List \
        the waiting deliveries again.";
    let done = done.map_err(|error| match error.is(Code::OfferClosed) {
        true => ApiError::because(Code::OfferClosed, gone),
        false => error,
    })?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Show why I no longer have an offer or a delivery
///
/// `order_unknown` means that you have not lost it in one of these ways, or that the order was
/// cancelled.
#[utoipa::path(get, path = "/delivery/{id}/order/{order_id}/loss", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = shape::DeliveryLoss, description = "The latest reason")))]
pub(super) async fn delivery_loss(
    State(positions): State<Arc<Couriers>>,
    State(clock): State<Clock>,
    courier: CourierSelf,
    reads: Reads,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let (read, id) = (reads.current().await?, courier.courier_id);
    let unknown = || ApiError::new(Code::OrderUnknown);
    let delivery = read.view.delivery(DeliveryId::of(order_id))?.ok_or_else(unknown)?;
    let status = delivery.status;
    let is_lost = status.holder() != Some(id) && status != DeliveryStatus::Cancelled;
    let pass = delivery.pass_of(id).filter(|_| is_lost).ok_or_else(unknown)?;
    let may_take = Taker::read(&read.view, id, &positions, &clock)?.may_take(&delivery)?;
    let loss = shape::DeliveryLoss { reason: pass.reason.into(), at: Time(pass.at), may_take };
    Ok((FdIndex(read.index), axum::Json(loss)))
}
