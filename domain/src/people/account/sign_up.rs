//! Creates accounts. The id is derived from the phone number or e-mail address, so each has only
//! one account, even if sign-ups reach several nodes at once.

use super::{Account, Attempts};
use crate::Rule;
use crate::account::erased_contact::inherit;
use crate::entry::Stamp;
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::{LOCALE_LETTERS, NAME_LETTERS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::{Digest, KeyName, Sealed};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Creates an account. Rejected with `ContactTaken` if the phone number or e-mail address already
/// has one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignUp {
    pub account_id: AccountId,
    pub login: Digest,
    pub contact: Sealed,
    pub name: Sealed,
    /// PHC string of the password. Empty for people who log in with codes.
    pub password: String,
    pub locale: Option<String>,
    /// SHA-256 of the request.
    pub request: Digest,
    /// Name of the key that encrypts `contact` and `name`. A majority of the nodes has stored the
    /// key.
    #[serde(default)]
    pub key: Option<KeyName>,
}

pub(crate) fn sign_up(city: &impl View, stamp: &Stamp, command: SignUp) -> Result<Outcome, Stop> {
    if let Some(account) = city.account(command.account_id)? {
        // The id comes from the contact, so another request is another person's attempt to sign up
        // with it.
        return Err(if account.request == command.request && account.login == command.login {
            Stop::Repeated(account.created_index)
        } else {
            Rejection::ContactTaken.into()
        });
    }
    let account = create_account(city, stamp, command)?;
    let mut changes = Changes::new(stamp);
    if stamp.level.has(Rule::SignUpClearsWrongPasswords)
        && let Some(attempts) = city.attempts(account.login)?
        && !attempts.wrong.is_empty()
    {
        // Wrong passwords counted before the account existed must not lock out its owner.
        let attempts = Arc::unwrap_or_clone(attempts);
        let attempts = Attempts { wrong: Vec::new(), revision: stamp.index, ..attempts };
        changes.write(Write::Attempts(Arc::new(attempts)));
    }
    changes.event(Event::AccountSignedUp { account_id: account.id });
    inherit(city, &mut changes, &account)?;
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}

/// Creates an account record, unless the contact or the id is taken.
pub(crate) fn create_account(
    city: &impl View,
    stamp: &Stamp,
    wish: SignUp,
) -> Result<Account, Stop> {
    if city.city()?.is_none() {
        return Err(Rejection::CityUnknown.into());
    }
    if city.account(wish.account_id)?.is_some() || city.account_by_login(wish.login)?.is_some() {
        return Err(Rejection::ContactTaken.into());
    }
    check(&wish)?;
    Ok(new_account(stamp, wish))
}

pub(crate) fn check(wish: &SignUp) -> Result<(), Rejection> {
    field::sealed("/name", &wish.name)?;
    field::sealed("/login", &wish.contact)?;
    field::letters("/password", &wish.password, 0..=NAME_LETTERS)?;
    field::letters("/locale", wish.locale.as_deref().unwrap_or(""), 0..=LOCALE_LETTERS)
}

/// An account without roles.
pub(crate) fn new_account(stamp: &Stamp, wish: SignUp) -> Account {
    let SignUp { account_id, login, contact, name, password, locale, request, key } = wish;
    Account {
        id: account_id,
        login,
        contact,
        name,
        password,
        locale,
        created_at: stamp.at,
        created_index: stamp.index,
        request,
        epoch: 0,
        ban: None,
        staff: BTreeMap::new(),
        courier: None,
        operator: None,
        key,
        erased: None,
        verified_at: None,
        home: None,
        visited: Default::default(),
        admitted: Vec::new(),
        phone: None,
        food_filter: None,
        revision: stamp.index,
        unasked: Default::default(),
        taken_over: false,
        lost_login: None,
        second_factor: None,
        second_contact: None,
        contacts_index: None,
        recovered_at: None,
        login_changes: Vec::new(),
    }
}
