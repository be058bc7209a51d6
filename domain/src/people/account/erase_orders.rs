//! Removes an erased person's data from their orders, and from the records that belong to those.

use crate::Rule;
use crate::claim::ClaimStatus;
use crate::cold::{ColdId, ListedStub, stub_of};
use crate::deadline::{Deadline, Due};
use crate::delivery::Delivery;
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::{AccountId, ClaimId, OrderId, RatingId};
use crate::image::ImageHash;
use crate::level::Level;
use crate::limits::OWN_ORDERS_LOOKED_AT;
use crate::order::Order;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payment::PaymentStatus;
use crate::position::Position;
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::DAY_MS;
use crate::tracking::delete_trail;
use crate::view::{OrderOwner, Unreadable, View};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Removes personal data from the next batch of the person's orders.
pub(crate) fn continue_erasure(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    account_id: AccountId,
    done: u32,
) -> Result<Outcome, Stop> {
    if city.account(account_id)?.is_none_or(|account| account.is_anybody()) {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    clear_orders(city, &mut changes, account_id, done)?;
    Ok(changes.yes())
}

/// Deletes rating texts, delivery photos, trails and card tokens, and rounds the address to a
/// square kilometre. The newest orders are changed at once, older ones in later log entries. An
/// erased person places no orders, so the list does not change between the batches.
pub(super) fn clear_orders(
    city: &impl View,
    changes: &mut Changes,
    account_id: AccountId,
    done: u32,
) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    let from = usize::try_from(done).unwrap_or(usize::MAX);
    let until = from.saturating_add(OWN_ORDERS_LOOKED_AT);
    let orders = city.newest_orders(OrderOwner::Customer(account_id), until)?;
    if orders.len() == until {
        let done = u32::try_from(until).unwrap_or(u32::MAX);
        let due = Due::ErasureGoesOn(account_id, done);
        changes.write(Write::Deadline(Deadline { due_at: stamp.at, due }));
    }
    let mut has_kept_token = false;
    for id in orders.into_iter().skip(from) {
        clear_rating(city, changes, id)?;
        // A trail ends at the customer's door.
        delete_trail(city, changes, id)?;
        if let Some(stub) = stub_of(city, ColdId::Order(id))? {
            // The file has a rounded door, and its texts cannot be read without the person's key.
            if let Some(ListedStub::Order { proofs, .. }) = &stub.listed {
                drop_proofs(city, changes, account_id, proofs.iter().copied())?;
            }
            continue;
        }
        let Some(order) = city.order(id)? else { continue };
        if let Some(delivery) = order.delivery_id.map(|id| city.delivery(id)).transpose()?.flatten()
        {
            let mut delivery = Arc::unwrap_or_clone(delivery);
            drop_proofs(city, changes, account_id, delivery.proven.pictures())?;
            clear_delivery(&mut delivery);
            delivery.revision = stamp.index;
            changes.write(Write::Delivery(Arc::new(delivery)));
        }
        if stamp.level.has(Rule::FullErasure) {
            has_kept_token |= !clear_payments(city, changes, &order)?;
        }
        let mut order = Arc::unwrap_or_clone(order);
        clear_order(&mut order, stamp.level);
        order.revision = stamp.index;
        changes.write(Write::Order(Arc::new(order)));
    }
    if has_kept_token {
        let due = Due::ErasureGoesOn(account_id, done);
        changes.write(Write::Deadline(Deadline { due_at: stamp.at.plus_ms(DAY_MS), due }));
    }
    Ok(())
}

/// Deletes the texts of a rating. Its stars stay.
fn clear_rating(city: &impl View, changes: &mut Changes, id: OrderId) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    let Some(before) = city.rating(RatingId::of(id))? else { return Ok(()) };
    let mut rating = (*before).clone();
    rating.words = Sealed::default();
    if stamp.level.has(Rule::FullErasure) {
        rating.reply = None;
    }
    if rating != *before {
        rating.revision = stamp.index;
        changes.write(Write::Rating(Arc::new(rating)));
    }
    Ok(())
}

/// Deletes card tokens and the reasons of refunds. Returns false if the gateway still needs a
/// token.
fn clear_payments(
    city: &impl View,
    changes: &mut Changes,
    order: &Order,
) -> Result<bool, Unreadable> {
    let revision = changes.stamp().index;
    let mut is_complete = true;
    let ids = order.attempts.iter().chain(&order.tips).chain([&order.payment_id]);
    for id in BTreeSet::from_iter(ids) {
        let Some(before) = city.payment(*id)? else { continue };
        if matches!(before.status, PaymentStatus::Authorizing | PaymentStatus::ActionRequired) {
            is_complete = false;
            continue;
        }
        let mut payment = (*before).clone();
        payment.forget_payer();
        if payment != *before {
            payment.revision = revision;
            changes.write(Write::Payment(Arc::new(payment)));
        }
    }
    for id in &order.refunds {
        let Some(refund) = city.refund(*id)?.filter(|it| !it.reason.is_empty()) else { continue };
        let mut refund = Arc::unwrap_or_clone(refund);
        refund.reason.clear();
        refund.revision = revision;
        changes.write(Write::Refund(Arc::new(refund)));
    }
    Ok(is_complete)
}

/// Deletes a customer's claims with their photos. Even the kind of a claim can tell of an allergy.
/// Those that are not decided yet end without a refund.
pub(super) fn drop_claims(
    city: &impl View,
    changes: &mut Changes,
    customer_id: AccountId,
) -> Result<(), Unreadable> {
    let mut photos = BTreeSet::new();
    for claim_id in BTreeSet::<ClaimId>::from_iter(city.claims_by(customer_id)?) {
        let Some(claim) = city.claim(claim_id)? else { continue };
        if let ClaimStatus::Open { answer_by } = claim.status {
            let due = Due::ClaimAnswerBy(claim_id);
            changes.write(Write::DropDeadline(Deadline { due_at: answer_by, due }));
        }
        if matches!(claim.status, ClaimStatus::Open { .. } | ClaimStatus::Contested) {
            let order_id = claim.order_id;
            let restaurant_id = claim.restaurant_id;
            changes.event(Event::ClaimRefused { claim_id, order_id, restaurant_id });
        }
        photos.extend(claim.photos.iter().copied());
        changes.write(Write::DropClaim(claim_id));
    }
    for hash in photos {
        // A public picture may also be on a menu.
        if city.image(hash)?.is_some_and(|image| image.private) {
            drop_proofs(city, changes, customer_id, [hash])?;
        }
    }
    Ok(())
}

/// Deletes the pictures of a delivery to an erased customer.
pub(crate) fn drop_proofs(
    city: &impl View,
    changes: &mut Changes,
    customer_id: AccountId,
    pictures: impl IntoIterator<Item = ImageHash>,
) -> Result<(), Unreadable> {
    for hash in pictures {
        // An image encrypted with the courier's key may also show somebody else's door.
        if city.image(hash)?.is_some_and(|image| image.keyed_to() == customer_id) {
            changes.write(Write::DropImage(hash));
        }
    }
    Ok(())
}

/// Removes the customer's personal data from an order.
pub(crate) fn clear_order(order: &mut Order, level: Level) {
    if let Some(destination) = &mut order.destination {
        destination.position = square(destination.position);
        destination.address = Sealed::default();
    }
    order.note = Sealed::default();
    order.contact = None;
    order.allergies = None;
    order.phone_tag = None;
    order.corrections.messages.clear();
    (order.corrections.proposed, order.kind.caller) = (None, None);
    if level.has(Rule::FullErasure) {
        order.claims.clear();
        // People without a key of their own have these encrypted with the city's.
        order.receipt.lines.iter_mut().for_each(|line| line.note = Sealed::default());
    }
}

/// Removes the customer's personal data from a delivery.
pub(crate) fn clear_delivery(delivery: &mut Delivery) {
    delivery.drop = square(delivery.drop);
    (delivery.proven.photo, delivery.proven.signature) = (None, None);
}

/// Rounds a position to about a square kilometre.
pub(crate) fn square(at: Position) -> Position {
    const COARSE_E7: i32 = 100_000;
    let coarse = |e7: i32| e7 - e7.rem_euclid(COARSE_E7);
    Position { lat_e7: coarse(at.lat_e7), lng_e7: coarse(at.lng_e7) }
}
