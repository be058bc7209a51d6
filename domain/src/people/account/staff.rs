//! Manages the staff of restaurants.

use super::{OperatorRole, StaffRole};
use crate::authority::{is_staff, require_operator};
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
/// operators.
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
    if city.restaurant(restaurant_id)?.is_none() {
        return Err(Rejection::RestaurantUnknown.into());
    }
    if !is_staff(city, actor, restaurant_id, StaffRole::Owner)? {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    let account =
        city.account(account_id)?.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    if account.staff.get(&restaurant_id).copied() == role {
        return Ok(Outcome::unchanged(account.revision));
    }
    let mut changes = Changes::new(stamp);
    if role.is_none() {
        drop_phone_of(city, &mut changes, &account, restaurant_id)?;
    }
    let mut account = Arc::unwrap_or_clone(account);
    match role {
        Some(role) => account.staff.insert(restaurant_id, role),
        None => account.staff.remove(&restaurant_id),
    };
    if account.staff.len() > STAFF_OF {
        let rule = format!("nobody works at more than {STAFF_OF} restaurants");
        return Err(field::invalid("/account_id", rule).into());
    }
    account.revision = stamp.index;
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::StaffGranted { restaurant_id, account_id });
    Ok(changes.yes())
}
