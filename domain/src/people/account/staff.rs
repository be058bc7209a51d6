//! Manages the staff of restaurants.

use super::security::require_owner_factor;
use super::team::{Appointer, Team, appoint, is_trusted};
use super::{Account, OperatorRole, StaffRole};
use crate::Rule;
use crate::authority::{is_operator, is_staff, person, require_operator};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, RestaurantId};
use crate::limits::STAFF_OF;
use crate::notice::phone::drop_phone_of;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Gives somebody a role at a restaurant, or removes it (`role: None`). Allowed for owners and
/// operators. People may also name their own role to agree to it, or remove it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantStaff {
    pub restaurant_id: RestaurantId,
    pub account_id: AccountId,
    pub role: Option<StaffRole>,
}

pub(crate) fn grant_staff(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: GrantStaff,
) -> Result<Outcome, Stop> {
    let GrantStaff { restaurant_id, account_id, role } = command;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let id = person(actor).ok_or(Rejection::Forbidden)?;
    let account = city.account(account_id)?.filter(|it| it.is_anybody());
    let had = account.as_ref().and_then(|it| it.staff.get(&restaurant_id).copied());
    let asks = stamp.level.has(Rule::Appointments);
    let is_own = asks && id == account_id && matches!(actor, Actor::Account { .. });
    let is_owner = is_staff(city, actor, restaurant_id, StaffRole::Owner)?;
    if is_owner && person(actor) != Some(account_id) {
        require_owner_factor(city, actor)?;
    }
    let agrees_or_leaves = is_own && had.is_some() && (role == had || role.is_none());
    if !is_owner && !agrees_or_leaves {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    let before = account.ok_or(Rejection::AccountUnknown)?;
    let by_operator = is_operator(city, actor, OperatorRole::Operator)?;
    // Otherwise the application would count for nobody's limit.
    let loses_owner = asks && had == Some(StaffRole::Owner) && role < had && !by_operator;
    if loses_owner
        && restaurant.awaits_approval()
        && !Team::of(city, restaurant_id)?.members.contains_key(&account_id)
    {
        return Err(field::invalid("/role", "owner, until the application is decided").into());
    }
    let (mut account, mut changes) = (Account::clone(&before), Changes::new(stamp));
    let by = Appointer { id, is_trusted: is_trusted(city, stamp, actor, Some(restaurant_id))? };
    let is_appointed = appoint(city, &mut changes, &before, (restaurant_id, role), by)?;
    match role {
        Some(role) => account.staff.insert(restaurant_id, role),
        None => account.staff.remove(&restaurant_id),
    };
    if role.is_none() || is_own || by_operator {
        account.unasked.remove(&restaurant_id);
    } else if asks && had.is_none() && !Team::of(city, restaurant_id)?.agreed.contains(&account_id)
    {
        account.unasked.insert(restaurant_id);
    }
    if account == *before && !is_appointed {
        return Ok(Outcome::unchanged(account.revision));
    }
    if role.is_none() {
        drop_phone_of(city, &mut changes, &account, restaurant_id)?;
        crate::shop::standing::note_lost_staff(city, &mut changes, restaurant_id, false)?;
    }
    if account.agreed_staff().count().max(account.unasked.len()) > STAFF_OF {
        let rule = format!("nobody works at more than {STAFF_OF} restaurants");
        return Err(field::invalid("/account_id", rule).into());
    }
    account.revision = stamp.index;
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::StaffGranted { restaurant_id, account_id });
    Ok(changes.yes())
}
