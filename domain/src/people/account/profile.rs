//! Changes the name, the language, the phone number and the food filter of a person.

use crate::Rule;
use crate::authority::person;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::level::Level;
use crate::limits::LOCALE_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Changes the given fields. Allowed only for the person themselves.
///
/// Encrypting the same name twice gives different bytes. So the caller leaves out a name that has
/// not changed, and a repeat changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeProfile {
    pub account_id: AccountId,
    /// New name, encrypted.
    pub name: Option<Sealed>,
    /// BCP 47 language tag. An empty one removes the language.
    pub locale: Option<String>,
    /// The revision that the caller last read. The command is rejected if the current one differs.
    pub if_revision: Option<u64>,
    /// New phone number for calls, encrypted. An empty value removes the number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<Sealed>,
    /// New allergens and diets, encrypted. An empty value removes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub food_filter: Option<Sealed>,
}

impl ChangeProfile {
    /// Returns the command that leaves the whole profile as it is.
    pub fn none(account_id: AccountId) -> Self {
        Self {
            account_id,
            name: None,
            locale: None,
            if_revision: None,
            phone: None,
            food_filter: None,
        }
    }

    pub(crate) fn since(&self) -> Level {
        match (&self.food_filter, &self.phone) {
            (Some(_), _) => Level::FIVE,
            (None, Some(_)) => Level::THREE,
            (None, None) => Level::ONE,
        }
    }
}

pub(crate) fn change_profile(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ChangeProfile,
) -> Result<Outcome, Stop> {
    let ChangeProfile { account_id, name, locale, if_revision, phone, food_filter } = command;
    let own = person(actor) == Some(account_id);
    let before = city
        .account(account_id)?
        .filter(|it| own && it.is_anybody())
        .ok_or(Rejection::AccountUnknown)?;
    if let Some(name) = &name {
        field::sealed("/name", name)?;
    }
    field::letters("/locale", locale.as_deref().unwrap_or(""), 0..=LOCALE_LETTERS)?;
    let mut account = Arc::unwrap_or_clone(Arc::clone(&before));
    account.name = name.unwrap_or(account.name);
    if let Some(locale) = locale {
        account.locale = Some(locale).filter(|locale| !locale.is_empty());
    }
    if let Some(phone) = phone {
        field::sealed("/phone", &phone)?;
        account.phone = Some(phone).filter(|phone| !phone.0.is_empty());
    }
    if let Some(filter) = food_filter {
        field::sealed("/food_filter", &filter)?;
        account.food_filter = Some(filter).filter(|filter| !filter.0.is_empty());
    }
    // Checked before the revision: a repeat must succeed even though its first run raised it.
    if account == *before {
        return Ok(Outcome::unchanged(before.revision));
    }
    if if_revision.is_some_and(|seen| seen != before.revision) {
        let version = before.revision;
        return Err(Rejection::VersionChanged { version }.into());
    }
    account.revision = stamp.index;
    let renamed = account.name != before.name;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Account(Arc::new(account)));
    if renamed && stamp.level.has(Rule::RenameEvent) {
        changes.event(Event::AccountRenamed { account_id });
    }
    Ok(changes.yes())
}
