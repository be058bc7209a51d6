//! Limits and rejects applications, and lets restaurants and couriers apply again.

use super::save_restaurant;
use crate::Rule;
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{is_operator, person, require_courier, require_operator, require_staff};
use crate::courier::{Courier, Vehicle};
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, RestaurantId};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::sealed::Sealed;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Most restaurants of one owner that wait for approval.
pub const OPEN_APPLICATIONS: u32 = 5;

/// An operator's answer to an application. The applicant gets a message about it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApplicationDecision {
    Approved,
    Rejected { reason: Sealed },
}

impl ApplicationDecision {
    /// The decision to store with an approval. `None` below feature level 3.
    pub(crate) fn approval(stamp: &Stamp) -> Option<Self> {
        (stamp.level.has(Rule::Applications)).then_some(Self::Approved)
    }

    /// The encrypted reason of a rejection. `None` for an approval.
    pub fn rejection(&self) -> Option<&Sealed> {
        match self {
            Self::Approved => None,
            Self::Rejected { reason } => Some(reason),
        }
    }
}

/// Rejects a restaurant that waits for approval. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RejectRestaurant {
    pub restaurant_id: RestaurantId,
    /// Text for the applicant, encrypted with the city's key.
    pub reason: Sealed,
}

/// Rejects a courier who waits for approval. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RejectCourier {
    pub courier_id: CourierId,
    /// Text for the applicant, encrypted with their key.
    pub reason: Sealed,
}

/// Makes a rejected courier wait for approval again. Allowed for that courier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReapplyCourier {
    pub courier_id: CourierId,
    pub vehicle: Vehicle,
}

/// Checks that the sender may let one more restaurant wait for approval.
pub(crate) fn check_open_applications(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
) -> Result<(), Stop> {
    if !stamp.level.has(Rule::FewOpenApplications)
        || is_operator(city, actor, OperatorRole::Operator)?
    {
        return Ok(());
    }
    let account_id = person(actor).ok_or(Rejection::Forbidden)?;
    let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
    let mut open = 0;
    for (id, _) in account.agreed_staff().filter(|(_, role)| **role == StaffRole::Owner) {
        open += u32::from(city.restaurant(*id)?.is_some_and(|it| it.awaits_approval()));
    }
    if open >= OPEN_APPLICATIONS {
        return Err(Rejection::LimitReached { at_most: OPEN_APPLICATIONS }.into());
    }
    Ok(())
}

fn check_rejection(approved: bool, reason: &Sealed) -> Result<(), Rejection> {
    if approved {
        return Err(field::invalid("/reason", "already approved: use a ban instead"));
    }
    field::sealed("/reason", reason)
}

pub(super) fn reject_restaurant(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RejectRestaurant,
) -> Result<Outcome, Stop> {
    let RejectRestaurant { restaurant_id, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    check_rejection(restaurant.approved, &reason)?;
    if restaurant.decision.is_some() {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    let decision = Some(ApplicationDecision::Rejected { reason });
    let restaurant = Restaurant { decision, ..Arc::unwrap_or_clone(restaurant) };
    let mut changes =
        save_restaurant(stamp, restaurant, Event::RestaurantRejected { restaurant_id });
    changes.decide(DecisionSubject::Restaurant(restaurant_id), Matter::Application);
    Ok(changes.yes())
}

pub(super) fn reapply_restaurant(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: RestaurantId,
) -> Result<Outcome, Stop> {
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    if restaurant.approved || restaurant.decision.is_none() {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    check_open_applications(city, stamp, actor)?;
    let restaurant = Restaurant { decision: None, ..Arc::unwrap_or_clone(restaurant) };
    Ok(save_restaurant(stamp, restaurant, Event::RestaurantPut { restaurant_id }).yes())
}

pub(super) fn reject_courier(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RejectCourier,
) -> Result<Outcome, Stop> {
    let RejectCourier { courier_id, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if city.account(courier.account_id)?.is_none_or(|person| !person.is_anybody()) {
        return Err(Rejection::CourierUnknown.into());
    }
    check_rejection(courier.approved, &reason)?;
    if courier.decision.is_some() {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let decision = Some(ApplicationDecision::Rejected { reason });
    let courier = Courier { decision, ..Arc::unwrap_or_clone(courier) };
    let mut changes = save_courier(stamp, courier, Event::CourierRejected { courier_id });
    changes.decide(DecisionSubject::Courier(courier_id), Matter::Application);
    Ok(changes.yes())
}

pub(super) fn reapply_courier(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReapplyCourier,
) -> Result<Outcome, Stop> {
    let ReapplyCourier { courier_id, vehicle } = command;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    require_courier(city, actor, courier_id)?;
    if courier.approved || courier.decision.is_none() {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let courier = Courier { decision: None, vehicle, ..Arc::unwrap_or_clone(courier) };
    Ok(save_courier(stamp, courier, Event::CourierSignedUp { courier_id }).yes())
}

fn save_courier(stamp: &Stamp, courier: Courier, event: Event) -> Changes {
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(Courier { revision: stamp.index, ..courier })));
    changes.event(event);
    changes
}
