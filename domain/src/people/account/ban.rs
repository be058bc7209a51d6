//! Bans and unbans accounts.

use super::{Account, OperatorRole};
use crate::authority::{person, require_operator};
use crate::courier::online::take_all_deliveries;
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::TraceKey;
use crate::ids::AccountId;
use crate::moderation::{Ban, BanSubject, check_ban, follow_orders, move_end};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Bans an account: ends its sessions and rejects all its commands. Allowed for operators only.
/// They cannot ban themselves or other operators. Old logs contain this command; `ImposeBan` of an
/// account calls the same code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BanAccount {
    pub account_id: AccountId,
    pub reason: String,
    pub until: Option<Timestamp>,
    /// Whether open orders are cancelled, as far as they still can be.
    #[serde(default)]
    pub cancel_open: bool,
}

/// Ends the ban of an account. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnbanAccount {
    pub account_id: AccountId,
    pub reason: String,
}

pub(crate) fn ban_account(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: BanAccount,
) -> Result<Outcome, Stop> {
    let BanAccount { account_id, reason, until, cancel_open } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let account =
        city.account(account_id)?.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    // Otherwise one operator could lock out everybody who can undo it.
    if account.operator.is_some() || person(actor) == Some(account_id) {
        return Err(Rejection::OperatorNotBanned.into());
    }
    let local = account.home_ban().map_or(&account.ban, |both| &both.local);
    if local.as_ref().is_some_and(|ban| ban.says(&reason, until, cancel_open)) {
        return Ok(Outcome::unchanged(account.revision));
    }
    check_ban(stamp, &reason, until)?;
    let (at, by) = (stamp.at, person(actor));
    let mut ban = Ban { reason, at, until, by, cancel_open, appeal: None };
    let mut account = Arc::unwrap_or_clone(account);
    if let Some(both) = account.home_ban_mut() {
        both.local = Some(ban);
        ban = both.in_force();
    }
    let mut changes = Changes::new(stamp);
    changes.decide(
        DecisionSubject::Account(account_id),
        Matter::Ban { of: BanSubject::Account(account_id), until },
    );
    Ok(set_ban(city, changes, account, Some(ban))?.yes())
}

/// Writes the account with another ban or without one, and everything that follows from it.
pub(super) fn set_ban(
    city: &impl View,
    mut changes: Changes,
    mut account: Account,
    ban: Option<Ban>,
) -> Result<Changes, Unreadable> {
    let account_id = account.id;
    let before = account.ban.take();
    move_end(&mut changes, BanSubject::Account(account_id), before.as_ref(), ban.as_ref());
    account.revision = changes.stamp().index;
    let Some(ban) = ban else {
        account.home.iter_mut().for_each(|home| home.seen.ban = None);
        changes.write(Write::Account(Arc::new(account)));
        changes.event(Event::AccountUnbanned { account_id });
        mark_links(city, &mut changes, account_id, false)?;
        follow_orders(city, &mut changes, OrderOwner::Customer(account_id), false)?;
        return Ok(changes);
    };
    let (until, cancel_open) = (ban.until, ban.cancel_open);
    account.ban = Some(ban.in_place_of(before));
    account.epoch += 1;
    let courier_id = account.courier;
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::AccountBanned { account_id, until });
    mark_links(city, &mut changes, account_id, true)?;
    follow_orders(city, &mut changes, OrderOwner::Customer(account_id), cancel_open)?;
    let courier = match courier_id {
        Some(courier_id) => city.courier(courier_id)?,
        None => None,
    };
    if let Some(courier) = courier {
        changes = take_all_deliveries(city, changes, Arc::unwrap_or_clone(courier))?;
    }
    Ok(changes)
}

pub(crate) fn unban_account(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: UnbanAccount,
) -> Result<Outcome, Stop> {
    let UnbanAccount { account_id, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let account =
        city.account(account_id)?.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    if account.ban.is_none() {
        return Ok(Outcome::unchanged(account.revision));
    }
    field::reason(stamp.level, &reason, 1)?;
    let mut account = Arc::unwrap_or_clone(account);
    let mut left = None;
    if let Some(both) = account.home_ban_mut().filter(|it| !it.lost && it.ban.holds_at(stamp.at)) {
        let rule = "must be set, since this ban comes from the person's home city";
        both.local.take().ok_or_else(|| field::invalid("/everywhere", rule))?;
        left = Some(both.in_force());
    }
    Ok(set_ban(city, Changes::new(stamp), account, left)?.yes())
}

/// Ends a ban: the person can log in again, and their ratings count again.
pub(crate) fn lift_from_account(
    city: &impl View,
    changes: Changes,
    account: Account,
) -> Result<Outcome, Stop> {
    Ok(set_ban(city, changes, account, None)?.yes())
}

/// Marks the devices, cards and addresses of the account as linked to a banned person, or removes
/// the mark.
fn mark_links(
    city: &impl View,
    changes: &mut Changes,
    account_id: AccountId,
    banned: bool,
) -> Result<(), Unreadable> {
    let Some(own) = city.trace(TraceKey::Account(account_id))? else {
        return Ok(());
    };
    for key in &own.marks {
        let Some(found) = city.trace(*key)? else { continue };
        let mut trace = Arc::unwrap_or_clone(found);
        let links = trace.links.iter_mut();
        links.filter(|link| link.account_id == account_id).for_each(|link| link.banned = banned);
        trace.revision = changes.stamp().index;
        changes.write(Write::Trace(Arc::new(trace)));
    }
    Ok(())
}
