//! Rates orders, and changes ratings.

use super::moderate::after_edit;
use super::tally::{rated_courier, rated_dishes, rated_restaurant};
use super::{Rating, Stars};
use crate::authority::person;
use crate::courier::Courier;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{DishId, OrderId, RatingId};
use crate::limits::{RATE_WITHIN_MS, RATED_DISHES, RATING_EDIT_MS};
use crate::order::{Order, OrderState, StepKind};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payment::{Payment, PaymentStatus};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::{RecordResult, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Rates a finished and paid order. Allowed only for the customer of the order. The rating can be
/// changed for 7 days.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RateOrder {
    pub rating_id: RatingId,
    pub order_id: OrderId,
    pub stars: Stars,
    /// Stars for dishes on the receipt.
    pub dishes: BTreeMap<DishId, u8>,
    /// The review, encrypted with the customer's key.
    pub words: Sealed,
}

pub(crate) fn rate_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RateOrder,
) -> Result<Outcome, Stop> {
    let order_id = command.order_id;
    let order = city.order(order_id)?.filter(|order| person(actor) == Some(order.customer_id));
    let order = order.ok_or(Rejection::OrderUnknown)?;
    // The id must come from the order, because each order has only one rating.
    if command.rating_id != RatingId::of(order_id) {
        return Err(Rejection::IdReused.into());
    }
    let before = city.rating(command.rating_id)?;
    if let Some(rating) = before.as_deref().filter(|rating| says(rating, &command)) {
        return Ok(Outcome::unchanged(rating.revision));
    }
    let (Some(payment), Some(restaurant)) =
        (city.payment(order.payment_id)?, city.restaurant(order.restaurant_id)?)
    else {
        return Err(Rejection::NotRateable.into());
    };
    if !is_paid(&order, &payment) || !in_time(&order, before.as_deref(), stamp.at) {
        return Err(Rejection::NotRateable.into());
    }
    let courier = carrier(city, &order)?;
    check(&command, &order, courier.is_some())?;
    let RateOrder { rating_id, stars, dishes, words, .. } = command;
    let mut changes = Changes::new(stamp);
    // A withdrawn rating is not part of the averages.
    let counted = before.as_deref().filter(|rating| !rating.withdrawn);
    let old = counted.map(|rating| rating.stars).unwrap_or_default();
    let withdrawn = before.as_ref().is_some_and(|it| it.is_struck(stamp.level));
    let (new, new_dishes) = if withdrawn { Default::default() } else { (stars, dishes.clone()) };
    if let Some(it) = rated_restaurant(restaurant, old, new, stamp.index) {
        changes.write(Write::Restaurant(Arc::new(it)));
    }
    let courier_id = courier.as_ref().map(|courier| courier.id);
    if let Some(it) = courier.and_then(|it| rated_courier(it, old, new, stamp.index)) {
        changes.write(Write::Courier(Arc::new(it)));
    }
    let restaurant_id = order.restaurant_id;
    for score in rated_dishes(city, restaurant_id, counted, &new_dishes, stamp.index)? {
        changes.write(Write::DishScore(Arc::new(score)));
    }
    let moderation = before.as_deref().and_then(|rating| after_edit(rating, &words));
    changes.write(Write::Rating(Arc::new(Rating {
        id: rating_id,
        order_id,
        customer_id: order.customer_id,
        restaurant_id,
        courier_id,
        stars,
        dishes,
        words,
        withdrawn,
        moderation,
        reply: before.as_ref().and_then(|rating| rating.reply.clone()),
        rated_at: before.map_or(stamp.at, |rating| rating.rated_at),
        revision: stamp.index,
    })));
    changes.event(Event::OrderRated { order_id, restaurant_id, stars: stars.restaurant });
    Ok(changes.yes())
}

/// Whether the rating has the same content as this command.
fn says(rating: &Rating, wish: &RateOrder) -> bool {
    rating.stars == wish.stars && rating.words == wish.words && rating.dishes == wish.dishes
}

/// The courier who delivered the order. `None` for pickup.
fn carrier(city: &impl View, order: &Order) -> RecordResult<Courier> {
    let delivery = match order.delivery_id {
        Some(id) => city.delivery(id)?,
        None => None,
    };
    match delivery.and_then(|delivery| delivery.status.holder()) {
        Some(courier_id) => city.courier(courier_id),
        None => Ok(None),
    }
}

fn check(wish: &RateOrder, order: &Order, carried: bool) -> Result<(), Rejection> {
    let stars = wish.stars;
    let parts = [
        ("/food", stars.food),
        ("/packaging", stars.packaging),
        ("/accuracy", stars.accuracy),
        ("/courier", stars.courier),
        ("/care", stars.care),
        ("/manner", stars.manner),
        ("/speed", stars.speed),
    ];
    let whole = ("/stars", Some(stars.restaurant));
    // Whoever rates the courier need not rate the restaurant.
    let alone = stars.of_restaurant().is_none() && stars.courier.is_some();
    for (field, given) in parts.into_iter().chain((!alone).then_some(whole)) {
        if let Some(given) = given {
            field::number(field, given.into(), 1..=5)?;
        }
    }
    if stars.of_courier().iter().any(Option::is_some) && !carried {
        return Err(field::invalid("/courier", "no courier carried this order"));
    }
    field::length("/dishes", wish.dishes.len(), 0..=RATED_DISHES)?;
    for (dish_id, given) in &wish.dishes {
        let field = format!("/dishes/{dish_id}");
        field::number(&field, (*given).into(), 1..=5)?;
        if !order.receipt.lines.iter().any(|line| line.dish_id == *dish_id) {
            return Err(field::invalid(field, "a dish of this order"));
        }
    }
    field::sealed("/text", &wish.words)
}

/// Whether the order was completed, or has ended and was charged. Other orders cannot be rated.
fn is_paid(order: &Order, payment: &Payment) -> bool {
    let state = order.status.state();
    let charged = match payment.status {
        _ if payment.method.is_at_once() => order.bill.is_some_and(|bill| bill.is_owed_for()),
        PaymentStatus::CashCollected
        | PaymentStatus::Capturing
        | PaymentStatus::Captured
        | PaymentStatus::Disputed
        | PaymentStatus::Lost => true,
        PaymentStatus::None
        | PaymentStatus::CashDue
        | PaymentStatus::Authorizing
        | PaymentStatus::ActionRequired
        | PaymentStatus::Failed
        | PaymentStatus::Authorized
        | PaymentStatus::Voiding
        | PaymentStatus::Voided => false,
    };
    state == OrderState::Completed || (state.is_terminal() && charged)
}

/// Checks the time: a rating can be created within 30 days of the order's end, and changed within 7
/// days of its creation.
fn in_time(order: &Order, before: Option<&Rating>, now: Timestamp) -> bool {
    if let Some(rating) = before {
        return now.ms_since(rating.rated_at) <= RATING_EDIT_MS;
    }
    ended_at(order).is_some_and(|ended| now.ms_since(ended) <= RATE_WITHIN_MS)
}

/// Time at which the order ended. Old orders lack the field, so the time is read from their
/// timeline.
fn ended_at(order: &Order) -> Option<Timestamp> {
    order.ended_at.or_else(|| {
        order.timeline.iter().rev().find_map(|step| match step.what {
            StepKind::Order(state) if state.is_terminal() => Some(step.at),
            StepKind::Order(_)
            | StepKind::Delivery(_)
            | StepKind::Delayed
            | StepKind::KitchenDue
            | StepKind::HandOver
            | StepKind::Remake
            | StepKind::Changed
            | StepKind::TicketChanged
            | StepKind::ReadyUndone
            | StepKind::Corrected
            | StepKind::VoucherGiven
            | StepKind::SubstitutionProposed
            | StepKind::SubstitutionAnswered
            | StepKind::Refunded => None,
        })
    })
}
