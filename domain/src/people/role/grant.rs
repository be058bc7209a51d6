//! Grants operator roles.

use super::{Grant, Roster, settle};
use crate::account::OperatorRole;
use crate::account::team::{is_trusted, recently_removed};
use crate::authority::{is_operator, person};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::{OPERATORS, PAYOUT_HOLD_MS, ROLE_WISH_MS, TEXT_LETTERS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Grants or changes a role. Allowed for operators only. The role `Operator` is granted only after
/// two operators have made the same request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantRole {
    pub account_id: AccountId,
    pub role: OperatorRole,
    pub until: Option<Timestamp>,
    pub reason: String,
}

pub(super) fn grant_role(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: GrantRole,
) -> Result<Outcome, Stop> {
    let GrantRole { account_id, role, until, reason } = command;
    let may = is_operator(city, actor, OperatorRole::Operator)?;
    let by = person(actor).filter(|_| may).ok_or(Rejection::Forbidden)?;
    if city.account(account_id)?.is_none_or(|account| !account.is_anybody()) {
        return Err(Rejection::AccountUnknown.into());
    }
    let mut roster = Roster::of(city)?;
    let before = roster.grants.get(&account_id).cloned();
    let is_trusted = is_trusted(city, stamp, actor, None)?;
    if let Some(there) = before.as_ref().filter(|it| it.role == role && it.until == until) {
        if there.payouts_from.is_none() || !is_trusted {
            return Ok(Outcome::unchanged(there.index));
        }
        roster.grants.insert(account_id, Grant { payouts_from: None, ..there.clone() });
        return Ok(settle(city, stamp, roster, (account_id, before))?.yes());
    }
    check(until, &reason, stamp)?;
    let for_good = role == OperatorRole::Operator && until.is_none();
    if !for_good && before.is_some() && !roster.has_other_permanent_operator(account_id) {
        return Err(Rejection::LastOperator.into());
    }
    roster.wishes.retain(|_, wish| stamp.at.ms_since(wish.at) <= ROLE_WISH_MS);
    let is_full = role == OperatorRole::Operator;
    let payouts_from = (is_full && !is_trusted).then(|| stamp.at.plus_ms(PAYOUT_HOLD_MS));
    let grant = Grant { role, until, by, at: stamp.at, reason, index: stamp.index, payouts_from };
    // A removal by mistake can be taken back at once.
    let missed: Vec<_> = recently_removed(&roster.removed, stamp.at).collect();
    let is_missed = !missed.is_empty() && !missed.contains(&account_id);
    if is_full && (is_missed || roster.count_other_operators(by) > 0) {
        let wished = roster.wishes.get(&account_id);
        let wished = wished.filter(|wish| wish.role == role && wish.until == until);
        match wished {
            // A repeat by the same operator does not count as the second one.
            Some(wish) if wish.by == by => return Ok(Outcome::unchanged(wish.index)),
            Some(_) => {}
            None => return request_role(stamp, roster, account_id, grant),
        }
    }
    roster.wishes.remove(&account_id);
    if for_good {
        roster.removed.remove(&account_id);
    } else {
        roster.note_removal(stamp, account_id, before.as_ref(), by);
    }
    roster.grants.insert(account_id, grant);
    if roster.grants.len() > OPERATORS {
        let rule = format!("{OPERATORS} people have a role already: remove one first");
        return Err(field::invalid("/account_id", rule).into());
    }
    let mut changes = settle(city, stamp, roster, (account_id, before))?;
    changes.event(Event::RoleGranted { account_id, role });
    Ok(changes.yes())
}

/// Stores one operator's request to grant a role, which a second operator must confirm.
fn request_role(
    stamp: &Stamp,
    mut roster: Roster,
    account_id: AccountId,
    wish: Grant,
) -> Result<Outcome, Stop> {
    let role = wish.role;
    roster.wishes.insert(account_id, wish);
    if roster.wishes.len() > OPERATORS {
        let rule = format!("{OPERATORS} requests wait already: confirm one of them first");
        return Err(field::invalid("/account_id", rule).into());
    }
    roster.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Roster(Arc::new(roster)));
    changes.event(Event::RoleWished { account_id, role });
    Ok(changes.yes())
}

fn check(until: Option<Timestamp>, reason: &str, stamp: &Stamp) -> Result<(), Rejection> {
    field::letters("/reason", reason, 1..=TEXT_LETTERS)?;
    match until.is_some_and(|until| until <= stamp.at) {
        true => Err(field::invalid("/until", "a time in the future")),
        false => Ok(()),
    }
}
