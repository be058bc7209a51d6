//! Operator roles: granted with a reason, permanently or for some time.
//!
//! The highest role requires two operators: a second one must confirm the request within a day. A
//! city with a single operator needs no confirmation, unless another one was removed in the last
//! week. One permanent operator always remains, so that every city can be managed.

pub(crate) mod command;
mod grant;
mod take;

pub use command::RoleCommand;
pub use grant::GrantRole;
pub use take::TakeRole;

pub(crate) use take::end_role;

use crate::Rule;
use crate::account::security::FactorRequirement;
use crate::account::{Account, OperatorRole};
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::AccountId;
use crate::limits::RECENTLY_REMOVED_MS;
use crate::outcome::{Changes, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// All operator roles of the city.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Roster {
    /// Current roles.
    pub grants: BTreeMap<AccountId, Grant>,
    /// Requests that wait for a second operator.
    pub wishes: BTreeMap<AccountId, Grant>,
    /// Log index of the last change.
    pub revision: u64,
    /// Operators whom another one has removed, with the time of that.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub removed: BTreeMap<AccountId, Timestamp>,
    /// People who must have a second factor. `None` until operators choose.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second_factor: Option<FactorRequirement>,
    /// Operators who have given up the role, with the time of that. They still get warnings, since
    /// a stolen session may have done it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub resigned: BTreeMap<AccountId, Timestamp>,
}

/// An operator role that a person has, or a pending request to grant one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    pub role: OperatorRole,
    /// End of the role. `None` if it has no end.
    pub until: Option<Timestamp>,
    /// The operator who granted or requested the role. If two operators were needed, the second
    /// one.
    pub by: AccountId,
    pub at: Timestamp,
    pub reason: String,
    /// Log index of the entry that granted or requested the role.
    pub index: u64,
    /// Time from which the person may change payouts. `None` if a fresh login gave the role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payouts_from: Option<Timestamp>,
}

impl Roster {
    /// Loads the operator roles of the city. In a new city only the founder has one.
    pub(crate) fn of(city: &impl View) -> Result<Self, Unreadable> {
        if let Some(roster) = city.roster()? {
            return Ok(Arc::unwrap_or_clone(roster));
        }
        let founder = city.city()?.map(|city| city.founder);
        let account = founder.map(|id| city.account(id)).transpose()?.flatten();
        Ok(account.map_or_else(Self::default, |founder| Self::of_founder(&founder)))
    }

    /// Roles of a new city: the founder is its operator.
    pub fn of_founder(founder: &Account) -> Self {
        let grant = Grant {
            role: OperatorRole::Operator,
            until: None,
            by: founder.id,
            at: founder.created_at,
            reason: "founded the city".to_owned(),
            index: founder.created_index,
            payouts_from: None,
        };
        Self { grants: [(founder.id, grant)].into(), ..Self::default() }
    }

    /// Returns whether somebody other than this account has the role `Operator` without an end
    /// date.
    fn has_other_permanent_operator(&self, id: AccountId) -> bool {
        let for_good =
            |grant: &Grant| grant.role == OperatorRole::Operator && grant.until.is_none();
        self.grants.iter().any(|(holder, grant)| *holder != id && for_good(grant))
    }

    /// Number of other operators who could confirm a request of this operator.
    fn count_other_operators(&self, id: AccountId) -> usize {
        let full = |(holder, grant): &(&AccountId, &Grant)| {
            **holder != id && grant.role == OperatorRole::Operator
        };
        self.grants.iter().filter(full).count()
    }

    /// Notes that `by` has ended the role that an account had, if that was the role `Operator`.
    fn note_removal(&mut self, stamp: &Stamp, id: AccountId, had: Option<&Grant>, by: AccountId) {
        let was_operator = had.is_some_and(|grant| grant.role == OperatorRole::Operator);
        if was_operator && stamp.level.has(Rule::RemovedOperatorsCount) {
            self.resigned.remove(&id);
            let list = if id == by { &mut self.resigned } else { &mut self.removed };
            list.retain(|_, at| stamp.at.ms_since(*at) < RECENTLY_REMOVED_MS);
            list.insert(id, stamp.at);
        }
    }

    /// Removes the pending role requests of people who are no longer operators. Otherwise one
    /// operator would be enough to confirm them. At feature level 1 they stay.
    fn end_requests(&mut self, stamp: &Stamp) {
        let Self { grants, wishes, .. } = self;
        let may = |id: &AccountId| {
            grants.get(id).is_some_and(|grant| grant.role == OperatorRole::Operator)
        };
        wishes.retain(|_, wish| !stamp.level.has(Rule::RoleRequestsEnd) || may(&wish.by));
    }
}

/// Removes a person who is being erased from the list of operator roles. Returns the writes for
/// that list; the account itself is not written here.
pub(crate) fn leave_roster(
    city: &impl View,
    stamp: &Stamp,
    account_id: AccountId,
) -> Result<Vec<Write>, Stop> {
    let mut roster = Roster::of(city)?;
    let wished = roster.wishes.remove(&account_id).is_some();
    let before = roster.grants.remove(&account_id);
    if before.is_none() && !wished {
        return Ok(Vec::new());
    }
    if before.is_some() && !roster.has_other_permanent_operator(account_id) {
        return Err(Rejection::LastOperator.into());
    }
    roster.end_requests(stamp);
    roster.revision = stamp.index;
    let due_at = before.and_then(|grant| grant.until);
    let end = due_at.map(|due_at| Deadline { due_at, due: Due::RoleEnds(account_id) });
    Ok(end.map(Write::DropDeadline).into_iter().chain([Write::Roster(Arc::new(roster))]).collect())
}

/// Writes a changed role to the list of operators and to the account, and sets the deadline for its
/// end.
fn settle(
    city: &impl View,
    stamp: &Stamp,
    mut roster: Roster,
    (account_id, before): (AccountId, Option<Grant>),
) -> Result<Changes, Unreadable> {
    let mut changes = Changes::new(stamp);
    let now = roster.grants.get(&account_id);
    let ends = |grant: Option<&Grant>| {
        let due_at = grant.and_then(|grant| grant.until)?;
        Some(Deadline { due_at, due: Due::RoleEnds(account_id) })
    };
    let (old, new) = (ends(before.as_ref()), ends(now));
    if old != new {
        let writes = [old.map(Write::DropDeadline), new.map(Write::Deadline)];
        writes.into_iter().flatten().for_each(|write| changes.write(write));
    }
    let role = now.map(|grant| grant.role);
    if let Some(account) = city.account(account_id)?.filter(|account| account.operator != role) {
        let mut account = Arc::unwrap_or_clone(account);
        account.operator = role;
        account.revision = stamp.index;
        changes.write(Write::Account(Arc::new(account)));
    }
    roster.end_requests(stamp);
    roster.revision = stamp.index;
    changes.write(Write::Roster(Arc::new(roster)));
    Ok(changes)
}
