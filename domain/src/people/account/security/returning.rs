//! Returns an account that was set aside to the person who had it.

use super::contacts::replace_first;
use super::{OwnContact, existing, require_fresh, save};
use crate::account::erased_contact::pass_tab;
use crate::account::visit::link::keep_for_return;
use crate::account::{Account, OperatorRole, erasure_obstacle, successor_of};
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::AccountId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Gives a contact to an account that was set aside, so that its person can log in with a code.
/// Allowed for support staff, and for operators if the account has a role.
///
/// The contact must be free, or be that of the account which took its place. That one is then set
/// aside in turn. A mistyped contact can be corrected until somebody logs in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnAccount {
    pub account_id: AccountId,
    pub contact: OwnContact,
    pub reason: String,
}

pub(super) fn return_account(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReturnAccount,
) -> Result<Outcome, Stop> {
    let ReturnAccount { account_id, contact, reason } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    let mut account = existing(city, account_id)?;
    if account.has_role() {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(account_id)])?;
    if account.login == contact.login {
        return Ok(Outcome::unchanged(account.revision));
    }
    if account.lost_login.is_none() {
        return Err(field::invalid("/account_id", "an account that was set aside").into());
    }
    require_fresh(city, stamp, actor)?;
    field::sealed("/contact", &contact.contact)?;
    field::reason(stamp.level, &reason, 1)?;
    let mut changes = Changes::new(stamp);
    if let Some(holder_id) = city.account_by_login(contact.login)? {
        if holder_id != successor_of(account_id) {
            return Err(Rejection::ContactTaken.into());
        }
        let holder = existing(city, holder_id)?;
        require_idle(city, stamp, &holder)?;
        if city.tab(holder_id)?.is_some() {
            pass_tab(city, &mut changes, (holder_id, account_id), false, false)?;
        }
        keep_for_return(&mut changes, holder);
    } else {
        unbind_successor(city, &mut changes, account_id)?;
    }
    replace_first(stamp, &mut account, contact);
    // Otherwise its next code would set it aside again.
    account.verified_at = account.verified_at.or(Some(stamp.at));
    Ok(save(changes, account))
}

/// Frees the contact's owner of the debt and the used coupons of what has proven to be a stranger's
/// account.
fn unbind_successor(
    city: &impl View,
    changes: &mut Changes,
    account_id: AccountId,
) -> Result<(), Unreadable> {
    let Some(tab) = city.tab(successor_of(account_id))? else { return Ok(()) };
    let mut tab = Arc::unwrap_or_clone(tab);
    tab.bound.retain(|id| *id != account_id);
    tab.earlier.retain(|id| *id != account_id);
    tab.revision = changes.stamp().index;
    changes.write(Write::Tab(Arc::new(tab)));
    Ok(())
}

/// Checks that nobody depends on an account that is about to be set aside, and that no ban or debt
/// is lost.
fn require_idle(city: &impl View, stamp: &Stamp, account: &Account) -> Result<(), Stop> {
    if account.is_banned_at(stamp.at) {
        return Err(Rejection::Banned.into());
    }
    if city.tab(account.id)?.is_some_and(|tab| !tab.debt.is_zero()) {
        return Err(Rejection::DebtOpen.into());
    }
    if account.has_role() || account.has_second_factor() {
        return Err(Rejection::ContactTaken.into());
    }
    erasure_obstacle(city, account)?.map_or(Ok(()), |why| Err(why.into()))
}
