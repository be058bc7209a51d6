//! Ends the mark `sample` of a restaurant whose menu an import has invented.

use super::save_restaurant;
use crate::Rule;
use crate::account::StaffRole;
use crate::authority::{person, require_staff};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RestaurantId;
use crate::menu::Menu;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use std::sync::Arc;

pub(super) fn confirm_menu(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: RestaurantId,
    version: u64,
) -> Result<Outcome, Stop> {
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    if !restaurant.profile.sample {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    if version != restaurant.menu_version {
        return Err(Rejection::VersionChanged { version: restaurant.menu_version }.into());
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.profile.sample = false;
    Ok(save_restaurant(stamp, restaurant, Event::RestaurantPut { restaurant_id }).yes())
}

/// Returns whether the restaurant's own staff replaces every dish. Operators do not count, since
/// their import may bring another invented menu. Always false below feature level 3.
pub(crate) fn is_replaced(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    before: &Menu,
    menu: &Menu,
) -> Result<bool, Unreadable> {
    let keeps_dish = before.dish_ids.iter().any(|id| menu.dish_ids.binary_search(id).is_ok());
    let Some(account_id) =
        person(actor).filter(|_| stamp.level.has(Rule::Applications) && !keeps_dish)
    else {
        return Ok(false);
    };
    Ok(city.account(account_id)?.is_some_and(|it| it.staff.contains_key(&menu.restaurant_id)))
}
