//! Gives the founder's account to the first operator, in a city that was founded without a login.

use super::contacts::replace_first;
use super::{OwnContact, existing, save};
use crate::account::Account;
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::AccountId;
use crate::limits::NAME_LETTERS;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Sets the founder's login, name and password. Accepted once; a node has checked the link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetFirstOperator {
    pub account_id: AccountId,
    pub contact: OwnContact,
    pub name: Sealed,
    /// PHC string of the password.
    pub password: String,
}

impl Account {
    /// Returns true if this account has never had a way to log in.
    pub fn is_unclaimed(&self) -> bool {
        let is_untouched = self.contacts_index.is_none() && self.verified_at.is_none();
        self.is_anybody() && self.password.is_empty() && is_untouched
    }
}

pub(super) fn set_first_operator(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetFirstOperator,
) -> Result<Outcome, Stop> {
    let SetFirstOperator { account_id, contact, name, password } = command;
    require_system(actor)?;
    field::letters("/password", &password, 1..=NAME_LETTERS)?;
    field::sealed("/name", &name)?;
    field::sealed("/login", &contact.contact)?;
    let mut account = existing(city, account_id)?;
    if account.password == password && account.login == contact.login {
        return Ok(Outcome::unchanged(account.revision));
    }
    if !account.is_unclaimed() || city.city()?.is_none_or(|it| it.founder != account_id) {
        return Err(Rejection::CodeWrong.into());
    }
    if city.account_by_login(contact.login)?.is_some() {
        return Err(Rejection::ContactTaken.into());
    }
    replace_first(stamp, &mut account, contact);
    Ok(save(Changes::new(stamp), Account { name, password, ..account }))
}
