//! Imposes bans.

use super::{Ban, BanSubject, follow_orders, move_end};
use crate::account::BanAccount;
use crate::account::OperatorRole;
use crate::account::ban::ban_account;
use crate::authority::{person, require_operator};
use crate::courier::online::take_all_deliveries;
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{Trace, TraceKey};
use crate::ids::{CourierId, RestaurantId};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{OrderOwner, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Bans an account, restaurant, courier, device or card. Allowed for operators only. If there is a
/// ban already, its reason and end are replaced, and its appeal is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImposeBan {
    pub subject: BanSubject,
    pub reason: String,
    pub until: Option<Timestamp>,
    /// Whether open orders are cancelled, as far as they still can be.
    pub cancel_open: bool,
}

pub(crate) fn impose_ban(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ImposeBan,
) -> Result<Outcome, Stop> {
    let ImposeBan { subject, reason, until, cancel_open } = command;
    if let BanSubject::Account(account_id) = subject {
        let wish = BanAccount { account_id, reason, until, cancel_open };
        return ban_account(city, stamp, actor, wish);
    }
    require_operator(city, actor, OperatorRole::Operator)?;
    check_ban(stamp, &reason, until)?;
    let (at, by) = (stamp.at, person(actor));
    let ban = Ban { reason, at, until, by, cancel_open, appeal: None };
    match subject {
        BanSubject::Account(_) => Err(Rejection::AccountUnknown.into()),
        BanSubject::Restaurant(id) => ban_restaurant(city, stamp, id, ban),
        BanSubject::Courier(id) => ban_courier(city, stamp, id, ban),
        BanSubject::Device(mark) => ban_mark(city, stamp, subject, TraceKey::Device(mark), ban),
        BanSubject::Card(mark) => ban_mark(city, stamp, subject, TraceKey::Card(mark), ban),
    }
}

/// Checks that the ban has a reason, and that its end is in the future.
pub(crate) fn check_ban(
    stamp: &Stamp,
    reason: &str,
    until: Option<Timestamp>,
) -> Result<(), Rejection> {
    field::reason(stamp.level, reason, 1)?;
    if until.is_some_and(|until| until <= stamp.at) {
        return Err(field::invalid("/until", "a time in the future"));
    }
    Ok(())
}

/// Hides the restaurant, and rejects the orders that it has not accepted.
fn ban_restaurant(
    city: &impl View,
    stamp: &Stamp,
    restaurant_id: RestaurantId,
    ban: Ban,
) -> Result<Outcome, Stop> {
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    if is_repeat(restaurant.ban.as_ref(), &ban) {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    let (until, cancel_open) = (ban.until, ban.cancel_open);
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    let mut changes = Changes::new(stamp);
    let subject = BanSubject::Restaurant(restaurant_id);
    move_end(&mut changes, subject, restaurant.ban.as_ref(), Some(&ban));
    restaurant.ban = Some(ban.in_place_of(restaurant.ban.take()));
    restaurant.revision = stamp.index;
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    changes.decide(DecisionSubject::Restaurant(restaurant_id), Matter::Ban { of: subject, until });
    changes.event(Event::RestaurantBanned { restaurant_id, until });
    follow_orders(city, &mut changes, OrderOwner::Restaurant(restaurant_id), cancel_open)?;
    Ok(changes.yes())
}

/// Bans the courier. The person can still order.
fn ban_courier(
    city: &impl View,
    stamp: &Stamp,
    courier_id: CourierId,
    ban: Ban,
) -> Result<Outcome, Stop> {
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if is_repeat(courier.ban.as_ref(), &ban) {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let until = ban.until;
    let mut courier = Arc::unwrap_or_clone(courier);
    let mut changes = Changes::new(stamp);
    let subject = BanSubject::Courier(courier_id);
    move_end(&mut changes, subject, courier.ban.as_ref(), Some(&ban));
    courier.ban = Some(ban.in_place_of(courier.ban.take()));
    courier.tracker = None;
    changes.decide(DecisionSubject::Courier(courier_id), Matter::Ban { of: subject, until });
    changes.event(Event::CourierBanned { courier_id, until });
    Ok(take_all_deliveries(city, changes, courier)?.yes())
}

/// Bans a device or a card. Orders with it are rejected, whoever places them.
fn ban_mark(
    city: &impl View,
    stamp: &Stamp,
    subject: BanSubject,
    key: TraceKey,
    ban: Ban,
) -> Result<Outcome, Stop> {
    let before = city.trace(key)?;
    if let Some(trace) = before.as_ref().filter(|trace| is_repeat(trace.ban.as_ref(), &ban)) {
        return Ok(Outcome::unchanged(trace.revision));
    }
    let mut trace = before.map_or_else(|| Trace::new(key), Arc::unwrap_or_clone);
    let until = ban.until;
    let mut changes = Changes::new(stamp);
    move_end(&mut changes, subject, trace.ban.as_ref(), Some(&ban));
    trace.ban = Some(ban.in_place_of(trace.ban.take()));
    for link in trace.links_at(stamp.at) {
        changes
            .decide(DecisionSubject::Account(link.account_id), Matter::Ban { of: subject, until });
    }
    trace.save(&mut changes);
    changes.event(Event::MarkBanned { subject, until });
    Ok(changes.yes())
}

fn is_repeat(before: Option<&Ban>, ban: &Ban) -> bool {
    before.is_some_and(|before| before.says(&ban.reason, ban.until, ban.cancel_open))
}
