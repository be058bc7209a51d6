//! Finds the accounts of one person, so that a debt or a ban holds in all of them. A contact binds
//! an account to an earlier one that gave it up with a debt or a ban, to an erased one, and to a
//! caller who has not paid.

use super::{Account, Tab};
use crate::ids::AccountId;
use crate::money::Money;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Level, Rule};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Accounts whose debts and bans count for one person.
#[derive(Debug, Default)]
pub struct BoundAccounts(BTreeSet<AccountId>);

impl BoundAccounts {
    /// Finds an account and those that are bound to it.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View, id: AccountId) -> Result<Self, Unreadable> {
        let mut all = Self(BTreeSet::from([id]));
        if Level::of(city)?.has(Rule::MoneyGate) {
            all.add(city, id)?;
            for login in city.account(id)?.as_deref().into_iter().flat_map(Account::logins) {
                all.add_earlier(city, login)?;
            }
        }
        Ok(all)
    }

    /// Finds the accounts behind the keyed hash of a contact.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of_contact(city: &impl View, login: Digest) -> Result<Self, Unreadable> {
        let holder = city.account_by_login(login)?.map(|id| Self::of(city, id));
        let mut all = holder.transpose()?.unwrap_or_default();
        all.add_earlier(city, login).map(|()| all)
    }

    fn add(&mut self, city: &impl View, id: AccountId) -> Result<(), Unreadable> {
        self.0.insert(id);
        self.0.extend(city.tab(id)?.iter().flat_map(|it| &it.bound));
        Ok(())
    }

    fn add_earlier(&mut self, city: &impl View, login: Digest) -> Result<(), Unreadable> {
        match city.erased_contact(login)? {
            Some(kept) if kept.binds(city)? => self.add(city, kept.account_id),
            Some(_) | None => Ok(()),
        }
    }

    /// Loads the tabs that have a debt.
    pub(super) fn open_tabs(&self, city: &impl View) -> Result<Vec<Arc<Tab>>, Unreadable> {
        let tabs = self.0.iter().filter_map(|id| city.tab(*id).transpose());
        tabs.filter(|it| !it.as_ref().is_ok_and(|it| it.debt.is_zero())).collect()
    }

    /// Sums the debts.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn debt(&self, city: &impl View) -> Result<Money, Unreadable> {
        Ok(self.open_tabs(city)?.iter().map(|it| it.debt).sum())
    }

    /// Returns whether any of the accounts is banned.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn is_banned(&self, city: &impl View, now: Timestamp) -> Result<bool, Unreadable> {
        for id in &self.0 {
            if city.account(*id)?.is_some_and(|it| it.is_banned_at(now)) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
