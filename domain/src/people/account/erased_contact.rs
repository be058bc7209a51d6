//! Keeps the debt and the used coupons of an erased account for a year, under the keyed hash of its
//! contact. A new account with that contact takes them over. A replaced contact keeps the
//! coupons in the same way.

use super::{Account, BoundAccounts, Tab};
use crate::Rule;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::AccountId;
use crate::ledger::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::limits::{EARLIER_ACCOUNTS, ERASED_CONTACT_MS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::reservations::tab_of;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Leads from a contact to the erased account that had it, or to the one that has given it up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasedContact {
    /// Keyed hash of the contact, as in [`Account::login`].
    pub login: Digest,
    pub account_id: AccountId,
    pub ends_at: Timestamp,
    /// True if the account had a debt or a ban when it gave the contact up, or is a guest who owes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_barred: bool,
}

impl ErasedContact {
    /// Returns whether the account's debts and bans count for the contact's next user.
    pub(super) fn binds(&self, city: &impl View) -> Result<bool, Unreadable> {
        Ok(self.is_barred || city.account(self.account_id)?.is_none_or(|it| !it.is_anybody()))
    }

    fn keep(
        city: &impl View,
        changes: &mut Changes,
        (account_id, login): (AccountId, Digest),
        is_barred: bool,
    ) -> Result<(), Unreadable> {
        city.erased_contact(login)?.iter().for_each(|older| older.forget(changes));
        let ends_at = changes.stamp().at.plus_ms(ERASED_CONTACT_MS);
        let kept = Self { login, account_id, ends_at, is_barred };
        changes.write(Write::Deadline(kept.end()));
        changes.write(Write::ErasedContact(Arc::new(kept)));
        Ok(())
    }

    fn end(&self) -> Deadline {
        Deadline { due_at: self.ends_at, due: Due::ErasedContactEnds(self.login) }
    }

    fn forget(&self, changes: &mut Changes) {
        changes.write(Write::DropErasedContact(self.login));
        changes.write(Write::DropDeadline(self.end()));
    }
}

/// Remembers a contact that an account gives up, if that account was ever charged or is banned.
pub(super) fn remember_login(
    city: &impl View,
    changes: &mut Changes,
    account_id: AccountId,
    login: Digest,
) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    let (mut is_barred, tab) = (false, city.tab(account_id)?);
    if stamp.level.has(Rule::MoneyGate) {
        let all = BoundAccounts::of(city, account_id)?;
        is_barred = !all.debt(city)?.is_zero() || all.is_banned(city, stamp.at)?;
        // The contact may lead to a caller's debt already, which must not get lost.
        if let Some(older) = city.erased_contact(login)?.filter(|it| it.is_barred && is_barred) {
            let mut own = Tab { revision: stamp.index, ..tab_of(city, account_id)? };
            own.bind(&tab_of(city, older.account_id)?);
            changes.write(Write::Tab(Arc::new(own)));
        }
    }
    if stamp.level.has(Rule::ErasureKeepsDebts) && (tab.is_some() || is_barred) {
        ErasedContact::keep(city, changes, (account_id, login), is_barred)?;
    }
    Ok(())
}

impl OrderCase {
    /// Lets the number of a caller who has not paid lead to their debt.
    pub(crate) fn remember_caller(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let Some(login) = self.order().kind.caller else { return Ok(()) };
        if let Some(older) = city.erased_contact(login)? {
            let (binds, old) = (older.binds(city)?, tab_of(city, older.account_id)?);
            self.change_tab(city, |tab| {
                tab.earlier = [old.account_id].iter().chain(&old.earlier).copied().collect();
                tab.earlier.truncate(EARLIER_ACCOUNTS);
                if binds {
                    tab.bind(&old);
                }
            })?;
        }
        let (changes, order) = self.changes_and_order();
        ErasedContact::keep(city, changes, (order.customer_id, login), true)
    }
}

/// Gives a new account the debt and the used coupons of its contact.
pub(super) fn inherit(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
) -> Result<(), Unreadable> {
    inherit_from(city, changes, account.id, account.login)
}

/// Adds the used coupons of a contact to an account, and its debt if nobody else answers for that.
pub(super) fn inherit_from(
    city: &impl View,
    changes: &mut Changes,
    account_id: AccountId,
    login: Digest,
) -> Result<(), Unreadable> {
    let Some(kept) = city.erased_contact(login)? else { return Ok(()) };
    kept.forget(changes);
    if kept.account_id == account_id {
        return Ok(());
    }
    let is_erased = city.account(kept.account_id)?.is_none_or(|it| !it.is_anybody());
    pass_tab(city, changes, (kept.account_id, account_id), is_erased, kept.is_barred)
}

/// Lets the coupons of the account `from` count as used by the account `to`, and may move its debt.
pub(super) fn pass_tab(
    city: &impl View,
    changes: &mut Changes,
    (from, to): (AccountId, AccountId),
    with_debt: bool,
    is_barred: bool,
) -> Result<(), Unreadable> {
    let (old, revision) = (tab_of(city, from)?, changes.stamp().index);
    let mut new = Tab { revision, ..tab_of(city, to)? };
    new.charged_orders = new.charged_orders.max(old.charged_orders);
    // Accounts without orders must not push the others out of the list.
    let has_ordered = !city.newest_orders(OrderOwner::Customer(from), 1)?.is_empty();
    for id in has_ordered.then_some(&from).into_iter().chain(&old.earlier) {
        if *id != to && !new.earlier.contains(id) {
            new.earlier.push(*id);
        }
    }
    new.earlier.truncate(EARLIER_ACCOUNTS);
    if (with_debt || is_barred) && changes.stamp().level.has(Rule::MoneyGate) {
        new.bind(&old);
    }
    let mut draft = LedgerDraft::new(LedgerKind::DebtMoved);
    if with_debt {
        new.debt = Money(new.debt.0.saturating_add(old.debt.0));
        draft.owe(Holder::Customer(to), Holder::Customer(from), PostingKind::Debt, old.debt);
        changes.write(Write::Tab(Arc::new(Tab { debt: Money::ZERO, revision, ..old })));
    }
    changes.write(Write::Tab(Arc::new(new)));
    changes.book(city, draft)
}

/// Deletes a contact's hash at the end of its time.
pub(crate) fn forget_contact(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    login: Digest,
) -> Result<Outcome, Stop> {
    let kept = city.erased_contact(login)?.filter(|it| it.end() == deadline);
    let mut changes = Changes::new(stamp);
    kept.ok_or(Rejection::NotDue)?.forget(&mut changes);
    Ok(changes.yes())
}
