//! Tells restaurants of a new commission of the city.

use super::{DecisionRecord, DecisionSubject, Matter};
use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{DecisionId, RestaurantId};
use crate::ledger::Holder;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;

/// Restaurants that one log entry tells of a new commission.
pub const ANNOUNCED_AT_ONCE: usize = 100;

/// Announces the planned commission, or the present one if no other is planned.
pub(super) fn announce(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    ids: &[RestaurantId],
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    field::length("/restaurants", ids.len(), 1..=ANNOUNCED_AT_ONCE)?;
    let terms = city.terms()?.ok_or(Rejection::NotDue)?;
    let from = terms.rules.next.as_ref().map_or(stamp.at, |(from, _)| stamp.at.max(*from));
    let matter =
        Matter::Commission { millionths: Some(terms.rules.at(from).commission_millionths), from };
    let (mut changes, mut is_new) = (Changes::new(stamp), false);
    for &at in ids {
        let id =
            DecisionId::derive(at.city(), &[b"commission", &at.0, &terms.version.to_be_bytes()]);
        let has_own =
            city.payee(Holder::Restaurant(at))?.is_some_and(|it| it.commission_at(from).is_some());
        if !has_own
            && city.restaurant(at)?.is_some_and(|it| it.approved)
            && city.decision(id)?.is_none()
        {
            changes.add_decision(DecisionRecord {
                id,
                ..DecisionRecord::draft(stamp, DecisionSubject::Restaurant(at), matter)
            });
            is_new = true;
        }
    }
    Ok(if is_new { changes.yes() } else { Outcome::unchanged(terms.revision) })
}
