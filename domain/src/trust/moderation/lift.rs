//! Lifts bans, by an operator's decision or at their end.

use super::{BanSubject, move_end};
use crate::account::ban::{lift_from_account, unban_account};
use crate::account::{OperatorRole, UnbanAccount};
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::deadline::Deadline;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::TraceKey;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Lifts a ban. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiftBan {
    pub subject: BanSubject,
    pub reason: String,
}

pub(crate) fn lift_ban(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: LiftBan,
) -> Result<Outcome, Stop> {
    let LiftBan { subject, reason } = command;
    if let BanSubject::Account(account_id) = subject {
        return unban_account(city, stamp, actor, UnbanAccount { account_id, reason });
    }
    require_operator(city, actor, OperatorRole::Operator)?;
    let concerned = match subject {
        BanSubject::Account(id) => Some(AffectedParty::Account(id)),
        BanSubject::Restaurant(id) => Some(AffectedParty::Restaurant(id)),
        BanSubject::Courier(id) => Some(AffectedParty::Courier(id)),
        // Only the fraud traces know whose device or card it is.
        BanSubject::Device(_) | BanSubject::Card(_) => None,
    };
    require_other_judge(city, stamp, actor, concerned.as_slice())?;
    field::reason(stamp.level, &reason, 1)?;
    lift(city, stamp, subject, None)
}

/// Lifts a ban whose time is over.
pub(crate) fn end_ban(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    subject: BanSubject,
) -> Result<Outcome, Stop> {
    lift(city, stamp, subject, Some(deadline.due_at))
}

/// Lifts a ban. If `ends_at` is given, lifts it only if the ban ends at exactly that time.
fn lift(
    city: &impl View,
    stamp: &Stamp,
    subject: BanSubject,
    ends_at: Option<Timestamp>,
) -> Result<Outcome, Stop> {
    let mut changes = Changes::new(stamp);
    let not_due = |until: Option<Timestamp>| ends_at.is_some() && until != ends_at;
    let nothing = |revision: u64| match ends_at {
        Some(_) => Err(Rejection::NotDue.into()),
        None => Ok(Outcome::unchanged(revision)),
    };
    match subject {
        BanSubject::Account(account_id) => {
            let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
            if account.ban.as_ref().is_none_or(|ban| not_due(ban.until)) {
                return nothing(account.revision);
            }
            return lift_from_account(city, changes, Arc::unwrap_or_clone(account));
        }
        BanSubject::Restaurant(restaurant_id) => {
            let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
            if restaurant.ban.as_ref().is_none_or(|ban| not_due(ban.until)) {
                return nothing(restaurant.revision);
            }
            let mut restaurant = Arc::unwrap_or_clone(restaurant);
            move_end(&mut changes, subject, restaurant.ban.take().as_ref(), None);
            restaurant.revision = stamp.index;
            changes.write(Write::Restaurant(Arc::new(restaurant)));
            changes.event(Event::RestaurantUnbanned { restaurant_id });
        }
        BanSubject::Courier(courier_id) => {
            let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
            if courier.ban.as_ref().is_none_or(|ban| not_due(ban.until)) {
                return nothing(courier.revision);
            }
            let mut courier = Arc::unwrap_or_clone(courier);
            move_end(&mut changes, subject, courier.ban.take().as_ref(), None);
            courier.revision = stamp.index;
            changes.write(Write::Courier(Arc::new(courier)));
            changes.event(Event::CourierUnbanned { courier_id });
        }
        BanSubject::Device(_) | BanSubject::Card(_) => {
            let key = TraceKey::of_banned(subject);
            let trace = match key {
                Some(key) => city.trace(key)?,
                None => None,
            };
            let found =
                trace.filter(|trace| trace.ban.as_ref().is_some_and(|ban| !not_due(ban.until)));
            let Some(trace) = found else {
                return nothing(0);
            };
            let mut trace = Arc::unwrap_or_clone(trace);
            move_end(&mut changes, subject, trace.ban.take().as_ref(), None);
            trace.revision = stamp.index;
            changes.write(Write::Trace(Arc::new(trace)));
            changes.event(Event::MarkUnbanned { subject });
        }
    }
    Ok(changes.yes())
}
