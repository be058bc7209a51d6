//! Records in the audit chain that somebody exported a person's data.

use super::OperatorRole;
use crate::authority::{is_operator, is_system, person};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Records an export of personal data. Allowed for the person themselves, and for operators with a
/// reason. A node proposes it for a visitor whose home asks. The export itself is not stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportPerson {
    pub account_id: AccountId,
    /// Reason given by an operator.
    pub reason: Option<String>,
}

pub(crate) fn export_person(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ExportPerson,
) -> Result<Outcome, Stop> {
    let ExportPerson { account_id, reason } = command;
    let own = person(actor) == Some(account_id);
    let is_for_home =
        is_system(actor) && city.account(account_id)?.is_some_and(|it| it.home.is_some());
    if !own && !is_for_home && !is_operator(city, actor, OperatorRole::Operator)? {
        return Err(Rejection::AccountUnknown.into());
    }
    if city.account(account_id)?.is_none_or(|account| !account.is_anybody()) {
        return Err(Rejection::AccountUnknown.into());
    }
    field::newer_reason(stamp.level, reason.as_deref().unwrap_or(""), 0)?;
    let mut changes = Changes::new(stamp);
    changes.event(Event::AccountExported { account_id });
    Ok(changes.yes())
}
