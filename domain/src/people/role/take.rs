//! Removes operator roles.

use super::{Roster, settle};
use crate::account::OperatorRole;
use crate::authority::{person, require_operator};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::TEXT_LETTERS;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Removes a role or a request for one. One operator is enough, so that abuse can be stopped at
/// once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeRole {
    pub account_id: AccountId,
    pub reason: String,
}

pub(super) fn take_role(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TakeRole,
) -> Result<Outcome, Stop> {
    let TakeRole { account_id, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
    let mut roster = Roster::of(city)?;
    let wished = roster.wishes.remove(&account_id).is_some();
    let before = roster.grants.remove(&account_id);
    if before.is_none() && !wished {
        return Ok(Outcome::unchanged(account.revision));
    }
    field::letters("/reason", &reason, 1..=TEXT_LETTERS)?;
    if before.is_some() && !roster.has_other_permanent_operator(account_id) {
        return Err(Rejection::LastOperator.into());
    }
    roster.note_removal(
        stamp,
        account_id,
        before.as_ref(),
        person(actor).ok_or(Rejection::Forbidden)?,
    );
    let mut changes = settle(city, stamp, roster, (account_id, before))?;
    changes.event(Event::RoleTaken { account_id });
    Ok(changes.yes())
}

/// Ends a role whose time is over.
pub(crate) fn end_role(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    account_id: AccountId,
) -> Result<Outcome, Stop> {
    let mut roster = Roster::of(city)?;
    let before = roster.grants.remove(&account_id);
    let due = before.as_ref().and_then(|grant| grant.until);
    if due.map(|due_at| Deadline { due_at, due: Due::RoleEnds(account_id) }) != Some(deadline) {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = settle(city, stamp, roster, (account_id, before))?;
    changes.event(Event::RoleTaken { account_id });
    Ok(changes.yes())
}
