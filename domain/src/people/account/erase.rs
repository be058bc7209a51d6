//! Erases people: empties the account, ends its sessions, and makes every node destroy the key that
//! encrypts its data.
//!
//! Amounts, dates and ids stay, because bookkeeping and tax law need them. Personal data in the
//! log, snapshots and backups cannot be decrypted without the key (docs/adr/0018-vault.md).

use super::attempts::{may_use_password, since_from};
use super::erased_contact::remember_login;
use super::visit::{Home, SeenAtHome};
use super::{Account, Erasure, NO_REQUEST, OperatorRole, Team};
use crate::Rule;
use crate::authority::{is_operator, person};
use crate::cold::{ColdId, ListedStub, hot_order, stub_of};
use crate::courier::online::end_shift;
use crate::deadline::{Deadline, Due};
use crate::delivery::Delivery;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{TraceKey, Traces};
use crate::ids::{AccountId, RatingId};
use crate::image::ImageHash;
use crate::ledger::{Holder, balance_of};
use crate::level::Level;
use crate::limits::{OWN_ORDERS_LOOKED_AT, TEXT_LETTERS};
use crate::moderation::Ban;
use crate::notice::Preferences;
use crate::notice::phone::drop_phone_of;
use crate::order::Order;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::tracking::delete_trail;
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Erases a person. Allowed for themselves with their password, and for operators with a reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasePerson {
    pub account_id: AccountId,
    /// Reason given by an operator.
    pub reason: Option<String>,
    /// SHA-256 of the stored password hash (a PHC string) that the entered password was checked
    /// against.
    pub password: Option<Digest>,
    /// Keyed hash of the login and of the IP network from which the password was sent. See
    /// [`super::Attempts`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
}

impl ErasePerson {
    pub(crate) fn since(&self) -> Level {
        since_from(self.from)
    }
}

pub(crate) fn erase_person(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ErasePerson,
) -> Result<Outcome, Stop> {
    let ErasePerson { account_id, reason, password, from } = command;
    let own = person(actor) == Some(account_id);
    if !own && !is_operator(city, actor, OperatorRole::Operator)? {
        return Err(Rejection::AccountUnknown.into());
    }
    let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
    if let Some(erased) = account.erased {
        return Ok(Outcome::unchanged(erased.index));
    }
    let hash: [u8; 32] = Sha256::digest(account.password.as_bytes()).into();
    if own && password != Some(Digest(hash)) {
        return Err(Rejection::CredentialsWrong.into());
    }
    if own {
        may_use_password(city, stamp, &account, from)?;
    }
    field::letters("/reason", reason.as_deref().unwrap_or(""), 0..=TEXT_LETTERS)?;
    if let Some(why) = erasure_obstacle(city, &account)? {
        return Err(why.into());
    }
    Ok(erase(city, stamp, account)?)
}

/// Erases a person's data, even if they have open orders or deliveries.
pub(crate) fn erase(
    city: &impl View,
    stamp: &Stamp,
    account: Arc<Account>,
) -> Result<Outcome, Unreadable> {
    let account_id = account.id;
    let mut changes = Changes::new(stamp);
    if let Some(courier_id) = account.courier
        && let Some(courier) = city.courier(courier_id)?
    {
        let courier = Arc::unwrap_or_clone(courier);
        let (so_far, mut courier) = end_shift(city, changes, courier)?;
        changes = so_far;
        courier.forget_next_shift(&mut changes);
        crate::working::end_for_erased(city, &mut changes, &mut courier)?;
        courier.approved = false;
        courier.decision = None;
        courier.tracker = None;
        courier.revision = stamp.index;
        changes.write(Write::Courier(Arc::new(courier)));
        let owner = Holder::Courier(courier_id);
        if city.payee(owner)?.is_some() {
            changes.write(Write::DropPayeeTerms(owner));
        }
    }
    for restaurant_id in account.staff.keys() {
        drop_phone_of(city, &mut changes, &account, *restaurant_id)?;
        crate::shop::standing::note_lost_staff(city, &mut changes, *restaurant_id, true)?;
        let mut team = Team::of(city, *restaurant_id)?;
        if team.members.remove(&account_id).is_some() {
            changes.write(Write::Team(Arc::new(team)));
        }
    }
    if city.preferences(account_id)?.is_some() {
        // Also removes the registered apps, so that no more notifications are sent.
        let nobody = Preferences { revision: stamp.index, ..Preferences::usual(account_id) };
        changes.write(Write::Preferences(Arc::new(nobody)));
    }
    if city.belongings(account_id)?.is_some() {
        changes.write(Write::DropBelongings(account_id));
    }
    remove_personal_texts(city, &mut changes, account_id, 0)?;
    remove_fraud_traces(city, &mut changes, &account)?;
    for login in account.logins() {
        remember_login(city, &mut changes, account_id, login)?;
    }
    changes.write(Write::Account(Arc::new(without_personal_data(
        stamp,
        Arc::unwrap_or_clone(account),
    ))));
    changes.event(Event::AccountErased { account_id });
    let mut outcome = changes.yes();
    crate::shop::standing::erase_rule_of(city, stamp, account_id, &mut outcome)?;
    Ok(outcome)
}

/// Returns false for people with open orders, deliveries or cash, and for operators.
///
/// # Errors
/// If the state cannot be read.
pub fn is_erasable(city: &impl View, account: &Account) -> Result<bool, Unreadable> {
    Ok(erasure_obstacle(city, account)?.is_none())
}

/// Returns the reason why a person cannot be erased now. `None` if they can.
///
/// # Errors
/// If the state cannot be read.
pub fn erasure_obstacle(
    city: &impl View,
    account: &Account,
) -> Result<Option<Rejection>, Unreadable> {
    let mut eats = false;
    for id in city.newest_orders(OrderOwner::Customer(account.id), OWN_ORDERS_LOOKED_AT)? {
        eats |= hot_order(city, id)?.is_some_and(|order| !order.status.state().is_terminal());
    }
    let courier = match account.courier {
        Some(id) => city.courier(id)?,
        None => None,
    };
    let carries = courier.is_some_and(|courier| !courier.carrying.is_empty());
    if eats || carries || account.operator.is_some() {
        return Ok(Some(Rejection::OrdersOpen));
    }
    let cash = account.courier.map(|id| balance_of(city, Holder::CourierCash(id))).transpose()?;
    let waits =
        cash.is_some_and(|it| it.amount.0 > 0) && Level::of(city)?.has(Rule::ErasureKeepsDebts);
    Ok(waits.then_some(Rejection::CashHeld))
}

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
    remove_personal_texts(city, &mut changes, account_id, done)?;
    Ok(changes.yes())
}

/// Deletes rating texts, delivery photos and trails, and rounds the address to a square kilometre.
/// The newest orders are changed at once, older ones in later log entries. An erased person places
/// no orders, so the list does not change between the batches.
fn remove_personal_texts(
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
    for id in orders.into_iter().skip(from) {
        if let Some(rating) = city.rating(RatingId::of(id))?
            && rating.words != Sealed::default()
        {
            let mut rating = Arc::unwrap_or_clone(rating);
            rating.words = Sealed::default();
            rating.revision = stamp.index;
            changes.write(Write::Rating(Arc::new(rating)));
        }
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
        let mut order = Arc::unwrap_or_clone(order);
        clear_order(&mut order);
        order.revision = stamp.index;
        changes.write(Write::Order(Arc::new(order)));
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
pub(crate) fn clear_order(order: &mut Order) {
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

/// Deletes what the fraud rules know about the person. Hashes of addresses are deleted, because
/// anybody with a copy of the state could try every address of the city. Hashes of a banned
/// person's devices and cards stay: they cannot be guessed without the city's key, and erasure must
/// not lift a ban.
fn remove_fraud_traces(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
) -> Result<(), Unreadable> {
    let own = TraceKey::Account(account.id);
    let Some(trace) = city.trace(own)? else { return Ok(()) };
    let banned = account.is_banned_at(changes.stamp().at);
    let mut traces = Traces::default();
    for mark in &trace.marks {
        if banned && !matches!(mark, TraceKey::Address(_)) {
            continue;
        }
        traces.change(city, *mark, |trace| trace.unlink(account.id))?;
    }
    traces.save(changes);
    trace.forget(changes);
    Ok(())
}

/// Returns the account without personal data. The field `key` stays, because it names the
/// encryption key that every node must destroy.
fn without_personal_data(stamp: &Stamp, account: Account) -> Account {
    Account {
        // No login has this hash.
        login: Digest([0; 32]),
        contact: Sealed::default(),
        name: Sealed::default(),
        phone: None,
        food_filter: None,
        second_factor: None,
        second_contact: None,
        password: String::new(),
        locale: None,
        request: NO_REQUEST,
        epoch: account.epoch + 1,
        // The ban stays in force without its reason and appeal, which are personal data.
        ban: account.ban.map(|ban| Ban { reason: String::new(), appeal: None, ..ban }),
        staff: Default::default(),
        unasked: Default::default(),
        operator: None,
        home: account.home.map(|home| Home { seen: SeenAtHome::default(), ..home }),
        admitted: Vec::new(),
        erased: Some(Erasure { at: stamp.at, index: stamp.index }),
        revision: stamp.index,
        ..account
    }
}
