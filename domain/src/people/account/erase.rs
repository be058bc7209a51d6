//! Erases people: empties the account, ends its sessions, and makes every node destroy the key that
//! encrypts its data.
//!
//! Amounts, dates and ids stay, because bookkeeping and tax law need them. Personal data in the
//! log, snapshots and backups cannot be decrypted without the key (docs/adr/0018-vault.md).

use super::attempts::{may_use_password, since_from};
use super::erase_orders::{clear_orders, drop_claims};
use super::erased_contact::remember_login;
use super::visit::{Home, SeenAtHome};
use super::{Account, Erasure, NO_REQUEST, OperatorRole, Team};
use crate::Rule;
use crate::authority::{is_operator, person};
use crate::cold::hot_order;
use crate::courier::online::end_shift;
use crate::deadline::Deadline;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{TraceKey, Traces};
use crate::ids::AccountId;
use crate::ledger::{Holder, balance_of};
use crate::level::Level;
use crate::limits::{OWN_ORDERS_LOOKED_AT, TEXT_LETTERS};
use crate::moderation::Ban;
use crate::notice::Preferences;
use crate::notice::phone::drop_phone_of;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::former_courier::keep_for_pay_and_law;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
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
    /// A courier's name, encrypted with the city's key, for the payroll and the report on sellers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_name: Option<Sealed>,
}

impl ErasePerson {
    pub(crate) fn since(&self) -> Level {
        if self.courier_name.is_some() { Level::SIX } else { since_from(self.from) }
    }
}

pub(crate) fn erase_person(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ErasePerson,
) -> Result<Outcome, Stop> {
    let ErasePerson { account_id, reason, password, from, courier_name } = command;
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
    courier_name.iter().try_for_each(|name| field::sealed("/name", name))?;
    if let Some(why) = erasure_obstacle(city, &account)? {
        return Err(why.into());
    }
    Ok(erase_keeping(city, stamp, account, courier_name)?)
}

/// Erases a person's data, even if they have open orders or deliveries.
pub(crate) fn erase(
    city: &impl View,
    stamp: &Stamp,
    account: Arc<Account>,
) -> Result<Outcome, Unreadable> {
    erase_keeping(city, stamp, account, None)
}

/// Erases an account at its deadline. For an open order or a partner who is locked out, the
/// deadline moves on by `retry_ms`.
pub(crate) fn erase_when_due(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    account: Option<Arc<Account>>,
    retry_ms: i64,
) -> Result<Outcome, Unreadable> {
    let mut changes = Changes::new(stamp);
    let mut outcome = match account.filter(|it| it.is_anybody()) {
        Some(account) if !account.is_locked_out_partner() && is_erasable(city, &account)? => {
            erase(city, stamp, account)?
        }
        Some(_) => {
            let due_at = deadline.due_at.plus_ms(retry_ms);
            changes.write(Write::Deadline(Deadline { due_at, ..deadline }));
            changes.yes()
        }
        None => changes.yes(),
    };
    outcome.writes.push(Write::DropDeadline(deadline));
    Ok(outcome)
}

/// Removes what an erasure below level 6 has left.
pub(crate) fn complete_erasure(
    city: &impl View,
    stamp: &Stamp,
    account: Arc<Account>,
) -> Result<Outcome, Unreadable> {
    let mut changes = Changes::new(stamp);
    clear_orders(city, &mut changes, account.id, 0)?;
    drop_claims(city, &mut changes, account.id)?;
    let erased = account.erased.map(|erasure| Erasure { is_full: true, ..erasure });
    let account = Account { erased, revision: stamp.index, ..Arc::unwrap_or_clone(account) };
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}

fn erase_keeping(
    city: &impl View,
    stamp: &Stamp,
    account: Arc<Account>,
    courier_name: Option<Sealed>,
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
        let was_employed = !courier.costs.is_empty();
        changes.write(Write::Courier(Arc::new(courier)));
        let owner = Holder::Courier(courier_id);
        let has_worked = was_employed || city.balance(owner)?.is_some();
        if has_worked && stamp.level.has(Rule::FullErasure) {
            keep_for_pay_and_law(city, &mut changes, courier_id, courier_name)?;
        } else if city.payee(owner)?.is_some() {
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
    clear_orders(city, &mut changes, account_id, 0)?;
    if stamp.level.has(Rule::FullErasure) {
        drop_claims(city, &mut changes, account_id)?;
    }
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
        lost_login: None,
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
        erased: Some(Erasure {
            at: stamp.at,
            index: stamp.index,
            is_full: stamp.level.has(Rule::FullErasure),
        }),
        revision: stamp.index,
        ..account
    }
}
