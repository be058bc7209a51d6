//! Gives a person a new encryption key after theirs was lost on all nodes.
//!
//! No key is destroyed. Everything that the lost key has encrypted stays unreadable.

use crate::account::OperatorRole;
use crate::authority::{person, require_operator, require_system};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::TEXT_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::{KeyName, Sealed};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Replaces a lost key, and removes the name, contact, addresses, payment methods and registered
/// apps that it has encrypted. Requires the full operator role. The node that proposes it has
/// checked that no node has the lost key, and that a majority has the new one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplaceLostKey {
    pub account_id: AccountId,
    /// Name of the lost key. Nothing changes if the account has another one.
    pub lost: KeyName,
    /// Name of the new key.
    pub key: KeyName,
    /// Reason given by the operator.
    pub reason: String,
}

/// Stores the contact that a person has logged in with, if their account has lost it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoverContact {
    pub account_id: AccountId,
    /// Phone number or e-mail address, encrypted.
    pub contact: Sealed,
}

pub(super) fn replace_lost_key(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &ReplaceLostKey,
) -> Result<Outcome, Stop> {
    let account_id = command.account_id;
    require_operator(city, actor, OperatorRole::Operator)?;
    let account = city.account(account_id)?.filter(|account| account.is_anybody());
    let mut account = Arc::unwrap_or_clone(account.ok_or(Rejection::AccountUnknown)?);
    if account.key != Some(command.lost) {
        return Ok(Outcome::unchanged(account.revision));
    }
    field::letters("/reason", &command.reason, 1..=TEXT_LETTERS)?;
    let mut changes = Changes::new(stamp);
    if let Some(mut saved) = city.belongings(account_id)?.map(Arc::unwrap_or_clone) {
        saved.addresses.clear();
        saved.payment_methods.clear();
        saved.default_payment_method = None;
        saved.revision = stamp.index;
        changes.write(Write::Belongings(Arc::new(saved)));
    }
    if let Some(mut preferences) = city.preferences(account_id)?.map(Arc::unwrap_or_clone) {
        preferences.devices.clear();
        preferences.revision = stamp.index;
        changes.write(Write::Preferences(Arc::new(preferences)));
    }
    // Only a new login brings the contact back. The operator needs theirs for the remaining keys.
    if person(actor) != Some(account_id) {
        account.epoch += 1;
        changes.event(Event::SessionsClosed { account_id });
    }
    account.key = Some(command.key);
    account.name = Sealed::default();
    account.contact = Sealed::default();
    (account.phone, account.food_filter) = (None, None);
    account.second_contact = None;
    account.revision = stamp.index;
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::AccountRenamed { account_id });
    Ok(changes.yes())
}

pub(super) fn recover_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &RecoverContact,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let account = city.account(command.account_id)?.filter(|account| account.is_anybody());
    let mut account = Arc::unwrap_or_clone(account.ok_or(Rejection::AccountUnknown)?);
    if !account.contact.0.is_empty() {
        return Ok(Outcome::unchanged(account.revision));
    }
    field::sealed("/login", &command.contact)?;
    account.contact = command.contact.clone();
    account.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}
