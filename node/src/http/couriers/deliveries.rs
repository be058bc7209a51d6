//! A courier's work: offers, current deliveries and reports of steps.

use super::meeting;
use super::steps::{ReportedStep, Steps};
use crate::http::orders::contact;
use crate::http::orders::messages::conversation;
use crate::http::orders::render::{self, OrderAudience};
use crate::http::request::auth::CourierSelf;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, Reads};
use api::codes::Code;
use api::deliveries as shape;
use api::orders::CourierStatusPatch;
use api::wire::{Confirmation, Money, Time};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::city::{Rules, rules_at};
use domain::correction::MessageParty;
use domain::delivery::{Delivery, DeliveryState, DeliveryStatus, ProofNeeded};
use domain::ids::CourierId;
use domain::payment::PaymentStatus;
use domain::position::Position;
use node_derived::plans::PlanBoard;
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use std::sync::Arc;
use storage::CityView;

/// Distances in an offer are rounded up to a multiple of this, in metres. The exact address is only
/// shown after the courier accepts.
const ABOUT_M: u32 = 100;

/// List my delivery offers and current deliveries as a courier
#[utoipa::path(get, path = "/delivery/assignments", tag = "couriers",
    responses((status = 200, body = shape::Assignments, description = "Offers and deliveries")))]
pub(super) async fn assignments(
    State(facts): State<Arc<CityFacts>>,
    State(vault): State<Vault>,
    State(plans): State<PlanBoard>,
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let answer = work_of(&read.view, &facts, &vault, &plans, courier.courier_id)?;
    Ok((FdIndex(read.index), axum::Json(answer)))
}

/// Current offers and deliveries of a courier.
pub(crate) fn work_of(
    view: &CityView,
    facts: &CityFacts,
    vault: &Vault,
    plans: &PlanBoard,
    courier_id: CourierId,
) -> ApiResult<shape::Assignments> {
    let unknown = || ApiError::new(Code::CourierUnknown);
    let courier = view.courier(courier_id)?.ok_or_else(unknown)?;
    let work = view.assignments(courier_id)?.ok_or_else(unknown)?;
    let founded = view.city()?.ok_or_else(unknown)?;
    let rules = rules_at(view, &founded, clock::now())
        .map_err(|error| ApiError::internal("reading what couriers are paid", &error))?;
    let told = |delivery: &Delivery| Terms::of(view, facts, &rules, &courier, delivery);
    let offers =
        work.offered.iter().map(|it| offer(view, it, told(it)?, plans.approach_m(&courier, it)));
    let offers: Vec<Option<shape::Offer>> = offers.collect::<ApiResult<_>>()?;
    let deliveries = work.carrying.iter().map(|it| assigned(view, vault, it, told(it)?));
    Ok(shape::Assignments {
        courier_id,
        online: courier.online,
        shift_until: courier.shift_until.map(Time),
        next_shift: courier.announced_shift(clock::now()).map(Into::into),
        later_shifts: api::shifts::NextShift::later(&courier, clock::now()),
        is_employed: courier.is_employed(clock::now()),
        offers: offers.into_iter().flatten().collect(),
        deliveries: deliveries.collect::<ApiResult<_>>()?,
        wait_at: plans.waiting_place(view, courier_id)?,
        no_offers: no_offers(&courier),
        city_paused_until: city_paused_until(view)?.map(Time),
    })
}

fn no_offers(courier: &domain::courier::Courier) -> Option<shape::NoOffers> {
    if courier.ban.is_some() {
        Some(shape::NoOffers::Banned)
    } else if courier.quarantined {
        Some(shape::NoOffers::Quarantined)
    } else {
        (courier.approved && !courier.may_carry()).then_some(shape::NoOffers::Paused)
    }
}

/// End of the pauses that hold for all zones and restaurants. `None` if there is none now.
fn city_paused_until(view: &CityView) -> ApiResult<Option<domain::time::Timestamp>> {
    let (now, no_restaurant) = (clock::now(), domain::ids::RestaurantId([0; 16]));
    Ok(view.terms()?.and_then(|terms| {
        let of_city = terms.disruptions_for(domain::order::Fulfilment::Delivery, None, now);
        of_city.paused_until(no_restaurant, now)
    }))
}

/// Details of a delivery that a courier sees, apart from its addresses: pay, distance and required
/// proof.
pub(super) struct Terms {
    pay: Money,
    cash: Option<Money>,
    distance_m: u32,
    road_m: Option<u32>,
    proof: Vec<ProofNeeded>,
}

impl Terms {
    pub(super) fn of(
        view: &CityView,
        facts: &CityFacts,
        rules: &Rules,
        courier: &domain::courier::Courier,
        delivery: &Delivery,
    ) -> ApiResult<Self> {
        let order =
            view.order(delivery.order_id)?.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
        let waits = delivery.status == DeliveryStatus::Unassigned;
        let pay = if waits { order.next_courier_pay(rules) } else { order.courier_pay(rules) };
        let is_accepted = delivery.status.holder().is_some();
        let by_hour =
            if is_accepted { order.is_by_employee() } else { courier.is_employed(clock::now()) };
        let pay = if by_hour { order.courier_tip() } else { pay };
        let road_m = order.road.map(|road| road.metres);
        let (pay, proof) = (facts.money(pay), order.proof_needed());
        let due = view.payment(order.payment_id)?.filter(|it| it.status == PaymentStatus::CashDue);
        let cash = due.map(|_| facts.money(order.receipt.total));
        let (distance_m, road_m) = match delivery.meeting {
            Some(_) => (meeting::way_left_m(delivery), None),
            None => (order.distance_m, road_m),
        };
        Ok(Self { pay, cash, distance_m, road_m, proof })
    }
}

pub(super) fn offer(
    view: &CityView,
    delivery: &Delivery,
    terms: Terms,
    to_pickup_m: Option<u32>,
) -> ApiResult<Option<shape::Offer>> {
    let DeliveryStatus::Offering { offer_id, expires_at, .. } = delivery.status else {
        return Ok(None);
    };
    Ok(Some(shape::Offer {
        offer_id,
        delivery_id: delivery.id,
        order_id: delivery.order_id,
        expires_at: Time(expires_at),
        fence: delivery.fence,
        pickup: pickup(view, delivery)?,
        // Only the approximate place. The address is shown after the courier accepts.
        drop: shape::RouteStop {
            kind: shape::StopKind::Drop,
            point: about(delivery.drop).into(),
            label: None,
            door_note: None,
            recipient: None,
            phone: None,
            restaurant_id: None,
            from_courier: false,
        },
        ready_at: Time(delivery.ready_at),
        number: delivery.order_id.number(),
        pay: Some(terms.pay),
        cash: terms.cash,
        distance_m: terms.distance_m.next_multiple_of(ABOUT_M),
        road_distance_m: terms.road_m.map(|metres| metres.next_multiple_of(ABOUT_M)),
        road_to_pickup_m: to_pickup_m.map(|metres| metres.next_multiple_of(ABOUT_M)),
        proof: terms.proof,
        size: Some(delivery.size).filter(|size| *size > 0),
    }))
}

/// Blurs a delivery address to the centre of its grid square of about 300 m. The result is the same
/// for each offer, so that repeated offers reveal no more than one.
fn about(door: Position) -> Position {
    const SIDE_E7: i32 = 30_000;
    let middle = |e7: i32| e7 - e7.rem_euclid(SIDE_E7) + SIDE_E7 / 2;
    Position { lat_e7: middle(door.lat_e7), lng_e7: middle(door.lng_e7) }
}

fn pickup(view: &CityView, delivery: &Delivery) -> ApiResult<shape::RouteStop> {
    if delivery.meeting.is_some() {
        return Ok(meeting::offered(about(delivery.pickup)));
    }
    let restaurant = view.restaurant(delivery.restaurant_id)?;
    let label = restaurant.map(|r| format!("{}, {}", r.profile.name, r.profile.address));
    Ok(shape::RouteStop {
        kind: shape::StopKind::Pickup,
        point: delivery.pickup.into(),
        label,
        door_note: None,
        recipient: None,
        phone: None,
        restaurant_id: Some(delivery.restaurant_id),
        from_courier: false,
    })
}

fn assigned(
    view: &CityView,
    vault: &Vault,
    delivery: &Delivery,
    terms: Terms,
) -> ApiResult<shape::AssignedDelivery> {
    let state = delivery.status.state();
    let before_pickup = matches!(state, DeliveryState::Assigned | DeliveryState::AtStore);
    let mut stops = Vec::with_capacity(2);
    if before_pickup {
        let meeting = meeting::accepted(view, vault, delivery)?;
        stops.push(meeting.map_or_else(|| pickup(view, delivery), Ok)?);
    }
    let order = view.order(delivery.order_id)?.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let door = render::address(vault, &order);
    let contact = contact::seen_by(view, vault, &order, OrderAudience::Courier)?;
    let (label, door_note) = door.map_or((None, None), |d| (Some(d.lines), d.door_note));
    // The note of a courier request is for the courier, and released apps show this field.
    let note = order
        .parcel()
        .and_then(|_| vault.open(order.customer_id, &order.note))
        .filter(|it| !it.is_empty());
    let door_note =
        door_note.into_iter().chain(note).reduce(|first, next| format!("{first} · {next}"));
    stops.push(shape::RouteStop {
        kind: shape::StopKind::Drop,
        point: delivery.drop.into(),
        label,
        door_note,
        recipient: contact.recipient,
        phone: contact.phone,
        restaurant_id: None,
        from_courier: false,
    });
    let ages = order.receipt.lines.iter().map(|line| line.min_age);
    Ok(shape::AssignedDelivery {
        cash: terms.cash,
        min_age: ages.chain(order.parcel().map(|it| it.min_age)).max().filter(|it| *it > 0),
        is_request: order.is_courier_request(),
        arrive_between: order.window().map(Into::into),
        conversation: conversation(view, vault, &order, MessageParty::Courier)?,
        delivery_id: delivery.id,
        order_id: delivery.order_id,
        state,
        fence: delivery.fence,
        ready_at: Time(delivery.ready_at),
        stops,
        number: delivery.order_id.number(),
        pay: Some(terms.pay),
        distance_m: terms.distance_m,
        road_distance_m: terms.road_m,
        proof: terms.proof,
        size: Some(delivery.size).filter(|size| *size > 0),
    })
}

/// Accept or decline a delivery offer, or report a step such as the pickup
///
/// `proof_missing` names the proof that a step needs. A wrong PIN is answered with `pin_wrong`;
/// after five wrong ones an operator has to help.
#[utoipa::path(patch, path = "/delivery/{id}/order/{order_id}/status", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    request_body(content = CourierStatusPatch, example = json!({"status": "delivered", "fence": 1,
        "event_id": "e-18", "proof": {"pin": "4711"}})),
    responses((status = 200, body = Confirmation, description = "Recorded")))]
pub(super) async fn patch_status(
    steps: Steps,
    Path(path): Path<(String, String)>,
    Json(body): Json<CourierStatusPatch>,
) -> ApiResult<impl IntoResponse> {
    let word = ReportedStep {
        order_id: params::id(&path.1, Code::OrderUnknown)?,
        status: body.status,
        fence: body.fence,
        occurred_at: body.occurred_at.map(|time| time.0),
        reason: body.reason,
        event_id: body.event_id,
        proof: body.proof,
    };
    let done = steps.take_down(word).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offer_shows_only_the_approximate_destination() {
        let at = |lat, lng| Position::from_degrees(lat, lng).unwrap();
        let door = at(43.5560, -5.9120);
        let shown = about(door);
        assert_ne!(shown, door);
        assert!((shown.lat() - door.lat()).abs() <= 0.0015, "{shown:?}");
        assert!((shown.lng() - door.lng()).abs() <= 0.0015, "{shown:?}");
        assert_eq!(shown, about(at(43.5561, -5.9121)), "the neighbours'");
    }
}
