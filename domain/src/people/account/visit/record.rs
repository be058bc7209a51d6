//! Records at home which cities a person has visited, so that bans and erasures reach them.

use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, CityNumber};
use crate::limits::VISITED_CITIES;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Adds a city to `Account::visited`. Proposed before that city is told anything about the person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordVisit {
    pub account_id: AccountId,
    pub city: CityNumber,
}

pub(super) fn record_visit(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &RecordVisit,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let account = city.account(command.account_id)?.filter(|it| it.is_anybody());
    let mut account = Arc::unwrap_or_clone(account.ok_or(Rejection::SessionEnded)?);
    if !account.visited.insert(command.city) {
        return Ok(Outcome::unchanged(account.revision));
    }
    if account.visited.len() > usize::from(VISITED_CITIES) {
        return Err(Rejection::LimitReached { at_most: VISITED_CITIES.into() }.into());
    }
    account.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}
