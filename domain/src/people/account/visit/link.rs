//! Separates the owner of a contact from a stranger who has signed up with it.

use crate::account::erase::erase_when_due;
use crate::account::erased_contact::pass_tab;
use crate::account::sign_up::{check, new_account};
use crate::account::takeover::clear_account;
use crate::account::{Account, CodePurpose, LostLogin, NO_REQUEST, SignUp, is_awaited};
use crate::authority::require_system;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::AccountId;
use crate::notice::Preferences;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::DAY_MS;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Time after which an account that was set aside is erased.
const SET_ASIDE_MS: i64 = 365 * DAY_MS;

/// Takes a contact from an unconfirmed account, and creates an empty one for the person who has
/// a code for it. The code stays valid for the login that follows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseContact {
    pub owner: SignUp,
    pub purpose: CodePurpose,
    /// Keyed hash of the digits and the login.
    pub code: Digest,
    /// Keyed hash of the login and of the client's IP network.
    pub from: Option<Digest>,
}

pub(super) fn release_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReleaseContact,
) -> Result<Outcome, Stop> {
    let ReleaseContact { owner, purpose, code, from } = command;
    require_system(actor)?;
    if let Some(account) = city.account(owner.account_id)? {
        return Ok(Outcome::unchanged(account.created_index));
    }
    if !is_awaited(city, (owner.login, from), purpose, code, stamp.at)? {
        return Err(Rejection::CodeWrong.into());
    }
    let holder = city.account_by_login(owner.login)?.ok_or(Rejection::CodeWrong)?;
    let holder = city.account(holder)?.filter(|it| it.may_be_of_stranger(stamp.level));
    let holder = holder.ok_or(Rejection::ContactTaken)?;
    // The visitor may be the owner, who must not lose a ban in this way.
    if holder.is_banned_at(stamp.at) {
        return Err(Rejection::Banned.into());
    }
    check(&owner)?;
    let mut changes = Changes::new(stamp);
    if holder.is_resident() {
        displace(city, &mut changes, holder, owner.account_id)?;
    } else {
        // Nor must the owner lose what the contact has brought along from an erased account.
        if city.tab(holder.id)?.is_some_and(|tab| !tab.earlier.is_empty()) {
            pass_tab(city, &mut changes, (holder.id, owner.account_id), true, false)?;
        }
        set_aside(&mut changes, holder);
    }
    let account = Account { verified_at: Some(stamp.at), ..new_account(stamp, owner) };
    changes.event(Event::AccountSignedUp { account_id: account.id });
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}

/// Clears an account and sets it aside for the new account of its contact's owner. That may be the
/// same person, whom a code must not rid of their debt or used coupons.
pub(super) fn displace(
    city: &impl View,
    changes: &mut Changes,
    holder: Arc<Account>,
    owner_id: AccountId,
) -> Result<(), Unreadable> {
    if let Some(tab) = city.tab(holder.id)? {
        let is_barred = !tab.debt.is_zero() || !tab.bound.is_empty();
        pass_tab(city, changes, (holder.id, owner_id), false, is_barred)?;
    }
    let mut holder = Arc::unwrap_or_clone(holder);
    clear_account(city, changes, &mut holder)?;
    drop_link(changes, &mut holder);
    holder.password.clear();
    holder.request = NO_REQUEST;
    keep_for_return(changes, holder);
    Ok(())
}

/// Sets an account aside. For a year, support in the person's home city can return it.
pub(crate) fn keep_for_return(changes: &mut Changes, mut account: Account) {
    if account.is_resident() {
        let at = changes.stamp().at;
        account.lost_login = Some(Box::new(LostLogin { login: account.login, at }));
        let due = Due::SetAsideEnds(account.id);
        changes.write(Write::Deadline(Deadline { due_at: at.plus_ms(SET_ASIDE_MS), due }));
    }
    set_aside(changes, Arc::new(account));
}

/// Id of the account that the owner of a contact gets when they take it from this one.
pub fn successor_of(account_id: AccountId) -> AccountId {
    AccountId::derive(account_id.city(), &[b"owner", &account_id.0])
}

/// Login of an account that no contact leads to. Real logins are keyed hashes, so none equals it.
pub(crate) fn unlisted_login(account_id: AccountId) -> Digest {
    Digest(Sha256::digest(account_id.0).into())
}

/// Ends the sessions of an account and frees its contact. It keeps its orders and saved
/// items.
pub(crate) fn set_aside(changes: &mut Changes, account: Arc<Account>) {
    let mut account = Arc::unwrap_or_clone(account);
    account.login = unlisted_login(account.id);
    account.second_contact = None;
    if let Some(home) = &mut account.home {
        home.ended = true;
    }
    account.epoch += 1;
    account.revision = changes.stamp().index;
    changes.event(Event::SessionsClosed { account_id: account.id });
    changes.write(Write::Account(Arc::new(account)));
}

/// Erases an account that nobody has asked for, since its person cannot. One with a role or an open
/// order is checked again later.
pub(crate) fn erase_set_aside(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    id: AccountId,
) -> Result<Outcome, Stop> {
    // An account that was returned and set aside again has a later deadline too.
    let is_due = |lost: &LostLogin| deadline.due_at.ms_since(lost.at) >= SET_ASIDE_MS;
    let account = city.account(id)?;
    let account =
        account.filter(|it| it.is_set_aside() && it.lost_login.as_deref().is_some_and(is_due));
    Ok(erase_when_due(city, stamp, deadline, account, SET_ASIDE_MS)?)
}

/// Ends the link to an unverified home with all sessions, after a code has proven the contact here.
/// The caller writes the account.
pub(crate) fn end_unproven_link(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
) -> Result<(), Unreadable> {
    if account.home.as_ref().is_none_or(|home| home.verified) {
        return Ok(());
    }
    unlink(changes, account);
    if account.verified_at.is_none() {
        drop_saved(city, changes, account)?;
    }
    Ok(())
}

/// Removes the link of a local account, which a thief may have made to a home of their own. The
/// caller ends the sessions and writes the account.
pub(crate) fn drop_link(changes: &mut Changes, account: &mut Account) {
    if let Some(home) = account.home.take_if(|home| home.linked) {
        changes.write(Write::DropVisitor(home.account_id));
    }
}

fn unlink(changes: &mut Changes, account: &mut Account) {
    let Some(home) = account.home.take() else { return };
    changes.write(Write::DropVisitor(home.account_id));
    account.epoch += 1;
    changes.event(Event::SessionsClosed { account_id: account.id });
}

/// Notes that the home has verified the contact. The account there may have passed from a stranger
/// to the owner. So a visitor account loses its sessions, devices and number for calls, and an
/// unverified local account its link: `home` is then `None`. The rest goes if it went at home,
/// which `taken_over` says. The caller writes the account.
pub(crate) fn follow_verification(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
    taken_over: bool,
) -> Result<(), Unreadable> {
    let Some(home) = account.home.as_mut().filter(|home| !home.verified) else { return Ok(()) };
    home.verified = true;
    if account.verified_at.is_some() {
        return Ok(());
    }
    if home.linked {
        unlink(changes, account);
        return Ok(());
    }
    account.verified_at = Some(changes.stamp().at);
    account.epoch += 1;
    changes.event(Event::SessionsClosed { account_id: account.id });
    account.phone = None;
    if let Some(known) = city.preferences(account.id)? {
        let revision = changes.stamp().index;
        let kept = Preferences { devices: Vec::new(), revision, ..Arc::unwrap_or_clone(known) };
        changes.write(Write::Preferences(Arc::new(kept)));
    }
    if taken_over { clear_account(city, changes, account) } else { Ok(()) }
}

/// Removes addresses, cards, favourites, the food filter, devices and the number for calls.
pub(crate) fn drop_saved(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
) -> Result<(), Unreadable> {
    (account.phone, account.food_filter) = (None, None);
    if city.belongings(account.id)?.is_some() {
        changes.write(Write::DropBelongings(account.id));
    }
    if city.preferences(account.id)?.is_some() {
        let usual =
            Preferences { revision: changes.stamp().index, ..Preferences::usual(account.id) };
        changes.write(Write::Preferences(Arc::new(usual)));
    }
    Ok(())
}
