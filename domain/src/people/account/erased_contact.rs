//! Keeps the debt and the used coupons of an erased account for a year, under the keyed hash of its
//! contact. A new account with that contact takes them over.

use super::{Account, Tab};
use crate::Rule;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::AccountId;
use crate::ledger::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::limits::{EARLIER_ACCOUNTS, ERASED_CONTACT_MS};
use crate::money::Money;
use crate::order::reservations::tab_of;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Leads from a contact to its erased account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasedContact {
    /// Keyed hash of the contact, as in [`Account::login`].
    pub login: Digest,
    pub account_id: AccountId,
    pub ends_at: Timestamp,
}

impl ErasedContact {
    fn end(&self) -> Deadline {
        Deadline { due_at: self.ends_at, due: Due::ErasedContactEnds(self.login) }
    }

    fn forget(&self, changes: &mut Changes) {
        changes.write(Write::DropErasedContact(self.login));
        changes.write(Write::DropDeadline(self.end()));
    }
}

/// Remembers the contact of an account that is being erased, if it was ever charged.
pub(super) fn remember(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    if stamp.level.has(Rule::ErasureKeepsDebts) && city.tab(account.id)?.is_some() {
        city.erased_contact(account.login)?.iter().for_each(|older| older.forget(changes));
        let ends_at = stamp.at.plus_ms(ERASED_CONTACT_MS);
        let kept = ErasedContact { login: account.login, account_id: account.id, ends_at };
        changes.write(Write::Deadline(kept.end()));
        changes.write(Write::ErasedContact(Arc::new(kept)));
    }
    Ok(())
}

/// Gives a new account the debt and the used coupons of its contact.
pub(super) fn inherit(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
) -> Result<(), Unreadable> {
    let Some(kept) = city.erased_contact(account.login)? else { return Ok(()) };
    kept.forget(changes);
    let (old, revision) = (tab_of(city, kept.account_id)?, changes.stamp().index);
    let mut new = Tab { account_id: account.id, revision, ..old.clone() };
    // Accounts without orders must not push the others out of the list.
    if !city.newest_orders(OrderOwner::Customer(old.account_id), 1)?.is_empty() {
        new.earlier.insert(0, old.account_id);
        new.earlier.truncate(EARLIER_ACCOUNTS);
    }
    let mut draft = LedgerDraft::new(LedgerKind::DebtMoved);
    let [to, from] = [account.id, old.account_id].map(Holder::Customer);
    draft.owe(to, from, PostingKind::Debt, old.debt);
    changes.write(Write::Tab(Arc::new(Tab { debt: Money::ZERO, revision, ..old })));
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
