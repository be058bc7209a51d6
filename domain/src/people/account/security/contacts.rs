//! Adds, replaces and removes the phone number and the e-mail address of an account.

use super::{own_account, require_fresh, save_own};
use crate::account::code::check_code;
use crate::account::erased_contact::{inherit_from, remember_login};
use crate::account::session::end_other_sessions;
use crate::account::visit::link::drop_link;
use crate::account::{Account, BoundAccounts, CodePurpose, NO_REQUEST, StaffRole};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::AccountId;
use crate::money::Money;
use crate::notice::phone::drop_phone_of;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// A phone number or e-mail address of a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnContact {
    /// Keyed hash, as in [`Account::login`].
    pub login: Digest,
    /// The contact, encrypted.
    pub contact: Sealed,
}

impl Account {
    /// Keyed hashes of the contacts with which the person logs in.
    pub fn logins(&self) -> impl Iterator<Item = Digest> + use<> {
        std::iter::once(self.login).chain(self.second_contact.as_ref().map(|it| it.login))
    }

    /// Returns whether one of the person's contacts has this keyed hash.
    pub fn has_login(&self, login: Digest) -> bool {
        self.logins().any(|it| it == login)
    }
}

/// Gives the actor a contact for which they have a code. A wrong code is counted, so the command is
/// then accepted and leaves the account as it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetContact {
    pub account_id: AccountId,
    pub new: OwnContact,
    /// True to replace `Account::contact`, false for the second contact. An unconfirmed contact is
    /// always replaced: its real owner must not find a stranger's contact in the account.
    pub is_first: bool,
    /// `Account::contacts_index` when the node compared the kinds of the contacts.
    pub seen: Option<u64>,
    /// Keyed hash of the digits, the account and the new contact.
    pub code: Digest,
    /// Keyed hash of the new contact and of the client's IP network.
    pub from: Option<Digest>,
}

/// Removes one of two contacts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropContact {
    pub account_id: AccountId,
    pub login: Digest,
}

pub(super) fn set_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetContact,
) -> Result<Outcome, Stop> {
    let SetContact { account_id, new, is_first, seen, code, from } = command;
    let mut account = own_account(city, actor, account_id)?;
    let (is_own, is_confirmed) = (account.has_login(new.login), account.verified_at.is_some());
    if is_own && is_confirmed {
        return Ok(Outcome::unchanged(account.revision));
    }
    require_fresh(city, stamp, actor)?;
    field::sealed("/contact", &new.contact)?;
    // A visited city of an older release would take the old contact for confirmed. And a
    // stranger must not move a restaurant out of the reach of the contact's real owner.
    let is_bound =
        !account.visited.is_empty() || account.staff.values().any(|it| *it == StaffRole::Owner);
    if !is_own && !is_confirmed && is_bound && account.operator.is_none() {
        return Err(Rejection::ContactUnconfirmed.into());
    }
    if seen != account.contacts_index {
        return Err(Rejection::VersionChanged { version: account.revision }.into());
    }
    let mut changes = Changes::new(stamp);
    if !check_code(city, &mut changes, (new.login, from), CodePurpose::SignUp, code)? {
        return Ok(changes.yes());
    }
    account.verified_at = account.verified_at.or(Some(stamp.at));
    let mut released = None;
    if !is_own {
        if city.account_by_login(new.login)?.is_some() {
            return Err(Rejection::ContactTaken.into());
        }
        inherit_from(city, &mut changes, account_id, new.login)?;
        released = if is_first || !is_confirmed {
            Some(replace_first(stamp, &mut account, new))
        } else {
            account.second_contact.replace(new).map(|old| old.login)
        };
    }
    if let Some(login) = released {
        release(city, &mut changes, &account, login)?;
    }
    if released.is_some() || !is_confirmed {
        drop_link(&mut changes, &mut account);
        end_other_sessions(city, &mut changes, &account, actor)?;
    }
    save_own(changes, account)
}

pub(super) fn drop_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &DropContact,
) -> Result<Outcome, Stop> {
    let mut account = own_account(city, actor, command.account_id)?;
    if !account.has_login(command.login) {
        return Ok(Outcome::unchanged(account.revision));
    }
    require_fresh(city, stamp, actor)?;
    let is_last = || field::invalid("/contact", "is your only contact: add another one first");
    let second = account.second_contact.take().ok_or_else(is_last)?;
    if account.login == command.login {
        replace_first(stamp, &mut account, second);
    }
    let mut changes = Changes::new(stamp);
    release(city, &mut changes, &account, command.login)?;
    drop_link(&mut changes, &mut account);
    end_other_sessions(city, &mut changes, &account, actor)?;
    save_own(changes, account)
}

/// Replaces the contact that visited cities know. Returns the keyed hash of the old one.
pub(super) fn replace_first(stamp: &Stamp, account: &mut Account, new: OwnContact) -> Digest {
    (account.contact, account.request) = (new.contact, NO_REQUEST);
    account.contacts_index = Some(stamp.index);
    std::mem::replace(&mut account.login, new.login)
}

/// Frees a contact. It must not get rid of a debt or of used coupons in this way.
fn release(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
    login: Digest,
) -> Result<(), Stop> {
    if BoundAccounts::of(city, account.id)?.debt(city)? > Money::ZERO {
        return Err(Rejection::DebtOpen.into());
    }
    let before = Account { login, second_contact: None, ..account.clone() };
    for restaurant_id in account.staff.keys() {
        drop_phone_of(city, changes, &before, *restaurant_id)?;
    }
    Ok(remember_login(city, changes, account.id, login)?)
}
