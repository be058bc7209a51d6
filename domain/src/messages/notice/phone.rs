//! Alert phones: numbers that are called when a restaurant ignores an order.

use crate::Rule;
use crate::account::{Account, StaffRole};
use crate::authority::require_staff;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::RestaurantId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::sealed::{Digest, Sealed};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// An encrypted phone number, with a digest to compare it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertPhone {
    pub number: Sealed,
    pub digest: Digest,
}

/// Sets or removes the number for text messages and calls about waiting orders. Without one, the
/// owners are called. Allowed for managers and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetAlertPhone {
    pub restaurant_id: RestaurantId,
    pub phone: Option<AlertPhone>,
}

pub(crate) fn set_alert_phone(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetAlertPhone,
) -> Result<Outcome, Stop> {
    let SetAlertPhone { restaurant_id, phone } = command;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let number = |phone: &Option<AlertPhone>| phone.as_ref().map(|phone| phone.digest);
    if number(&restaurant.alert_phone) == number(&phone) {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    if let Some(phone) = &phone {
        field::sealed("/phone", &phone.number)?;
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.alert_phone = phone;
    restaurant.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    Ok(changes.yes())
}

/// Removes the alert phone if it is the number of a person who no longer works there.
pub(crate) fn drop_phone_of(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
    restaurant_id: RestaurantId,
) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    if !stamp.level.has(Rule::AlertPhoneLeavesWithStaff) {
        return Ok(());
    }
    let is_theirs = |restaurant: &Arc<Restaurant>| {
        restaurant.alert_phone.as_ref().is_some_and(|phone| account.has_login(phone.digest))
    };
    if let Some(restaurant) = city.restaurant(restaurant_id)?.filter(is_theirs) {
        let mut restaurant = Arc::unwrap_or_clone(restaurant);
        restaurant.alert_phone = None;
        restaurant.revision = stamp.index;
        changes.write(Write::Restaurant(Arc::new(restaurant)));
    }
    Ok(())
}
