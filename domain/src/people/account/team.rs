//! Remembers how people got their roles at a restaurant. A stolen session, or a stranger who has
//! signed up with somebody's contact, must not keep its power by appointing another account.

use super::session::is_fresh;
use super::{Account, OperatorRole, StaffRole};
use crate::Rule;
use crate::authority::person;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{AccountId, RestaurantId};
use crate::limits::{APPOINTERS, PAYOUT_HOLD_MS, RECENTLY_REMOVED_MS, TEAM_MEMBERS};
use crate::outcome::{Changes, Stop, Write};
use crate::role::Roster;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Appointments at a restaurant. The person who registered it has none, nor has anybody who got
/// their role below feature level 4.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    pub restaurant_id: RestaurantId,
    pub members: BTreeMap<AccountId, Appointment>,
    /// Former owners, with the time at which they lost the role.
    pub removed: BTreeMap<AccountId, Timestamp>,
    /// People with a role at the platform who had agreed to work here when somebody else removed
    /// them. Their consent still holds if they are added again.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub agreed: BTreeSet<AccountId>,
    /// People who have left by their own hand, with the time. It stays their matter for a week.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub left: BTreeMap<AccountId, Timestamp>,
}

/// Origin of a person's role.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appointment {
    pub at: Timestamp,
    /// Owners without a confirmed contact to whom the role goes back, the first one first.
    pub through: Vec<AccountId>,
    /// Time from which the person may change payouts. `None` if a fresh login gave the role.
    pub payouts_from: Option<Timestamp>,
}

/// Person who gives a role.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Appointer {
    pub(crate) id: AccountId,
    /// True if they could have changed the payouts themselves.
    pub(crate) is_trusted: bool,
}

impl Team {
    /// Loads the appointments at a restaurant.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View, restaurant_id: RestaurantId) -> Result<Self, Unreadable> {
        let none = Self {
            restaurant_id,
            members: BTreeMap::new(),
            removed: BTreeMap::new(),
            agreed: BTreeSet::new(),
            left: BTreeMap::new(),
        };
        Ok(city.team(restaurant_id)?.map_or(none, Arc::unwrap_or_clone))
    }

    /// Returns the unconfirmed owners to whom an act of this person goes back.
    pub(crate) fn behind(
        &self,
        city: &impl View,
        id: AccountId,
    ) -> Result<Vec<AccountId>, Unreadable> {
        let account = city.account(id)?.filter(|it| it.operator != Some(OperatorRole::Operator));
        let Some(account) = account else { return Ok(Vec::new()) };
        let mut all = self.members.get(&id).map(|it| it.through.clone()).unwrap_or_default();
        all.extend(account.verified_at.is_none().then_some(id));
        all.truncate(APPOINTERS);
        Ok(all)
    }
}

/// Returns the people of a list who were removed in the last days.
pub fn recently_removed(
    removed: &BTreeMap<AccountId, Timestamp>,
    now: Timestamp,
) -> impl Iterator<Item = AccountId> {
    removed.iter().filter(move |(_, at)| now.ms_since(**at) < RECENTLY_REMOVED_MS).map(|it| *it.0)
}

/// Returns the time until which a person's role is too new to change payouts, as an operator or as
/// an owner of this restaurant. `None` if one of these roles is old enough, or they have neither.
pub(crate) fn waits_until(
    city: &impl View,
    now: Timestamp,
    actor: &Actor,
    restaurant_id: Option<RestaurantId>,
) -> Result<Option<Timestamp>, Unreadable> {
    let Some(account) = person(actor).map(|id| city.account(id)).transpose()?.flatten() else {
        return Ok(None);
    };
    let mut waits = Vec::new();
    if account.operator == Some(OperatorRole::Operator) {
        waits.push(Roster::of(city)?.grants.get(&account.id).and_then(|it| it.payouts_from));
    }
    if let Some(id) = restaurant_id.filter(|id| account.staff.get(id) == Some(&StaffRole::Owner)) {
        waits.push(Team::of(city, id)?.members.get(&account.id).and_then(|it| it.payouts_from));
    }
    Ok(waits.into_iter().min().flatten().filter(|until| now < *until))
}

/// Returns whether people whom this actor appoints may change payouts at once.
pub(crate) fn is_trusted(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: Option<RestaurantId>,
) -> Result<bool, Unreadable> {
    Ok(!stamp.level.has(Rule::Appointments)
        || (is_fresh(city, stamp.at, actor)?
            && waits_until(city, stamp.at, actor, restaurant_id)?.is_none()))
}

/// Notes that `account`, which still has its old role, gets another one or has it confirmed.
/// Returns whether that changes the appointments.
pub(crate) fn appoint(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
    (restaurant_id, role): (RestaurantId, Option<StaffRole>),
    by: Appointer,
) -> Result<bool, Stop> {
    let Stamp { at, level, .. } = changes.stamp();
    if !level.has(Rule::Appointments) {
        return Ok(false);
    }
    let before = Team::of(city, restaurant_id)?;
    let (mut team, had) = (before.clone(), account.staff.get(&restaurant_id).copied());
    if role > had {
        let through = team.behind(city, by.id)?;
        let waits = role == Some(StaffRole::Owner) && !by.is_trusted;
        let payouts_from = waits.then(|| at.plus_ms(PAYOUT_HOLD_MS));
        team.members.insert(account.id, Appointment { at, through, payouts_from });
        team.removed.retain(|_, since| at.ms_since(*since) < RECENTLY_REMOVED_MS);
        if team.members.len() + team.removed.len() > TEAM_MEMBERS {
            let rule = format!("a restaurant has at most {TEAM_MEMBERS} people: remove some first");
            return Err(field::invalid("/account_id", rule).into());
        }
    } else if role.is_none() {
        team.members.remove(&account.id);
        let had_agreed = had.is_some() && !account.unasked.contains(&restaurant_id);
        if by.id == account.id {
            team.agreed.remove(&account.id);
            if had_agreed && level.has(Rule::MoneyGate) {
                team.left.retain(|_, since| at.ms_since(*since) < RECENTLY_REMOVED_MS);
                team.left.insert(account.id, at);
            }
        } else if had_agreed && account.operator.is_some() && team.agreed.len() < TEAM_MEMBERS {
            team.agreed.insert(account.id);
        }
    } else if let Some(known) = team.members.get_mut(&account.id).filter(|_| by.is_trusted) {
        known.payouts_from = None;
    }
    if role < had && had == Some(StaffRole::Owner) {
        team.removed.insert(account.id, at);
    }
    let is_changed = team != before;
    if is_changed {
        changes.write(Write::Team(Arc::new(team)));
    }
    Ok(is_changed)
}
