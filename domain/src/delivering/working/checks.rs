//! Expiry dates of documents that an operator has seen. An expired one restricts nobody.

use super::living_courier;
use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::quality::QualitySubject;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Days before an expiry from which operators have a task.
pub const CHECK_WARNING_DAYS: i64 = 30;

/// Kind of document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckKind {
    /// Driving licence, or a restaurant's licence to trade.
    Licence,
    Insurance,
    WorkPermit,
    /// Inspection of a vehicle.
    Vehicle,
    Hygiene,
    /// Licence to sell alcohol.
    Alcohol,
    Other,
}

/// Checked documents of a courier or restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checks {
    pub of: QualitySubject,
    /// Last valid day of each.
    pub valid_until: BTreeMap<CheckKind, LocalDate>,
}

/// Replaces the checks of a courier or restaurant. For operators.
pub type SetChecks = Checks;

pub(super) fn set_checks(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    checks: SetChecks,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    match checks.of {
        QualitySubject::Courier(id) => drop(living_courier(city, id)?),
        QualitySubject::Restaurant(id) => {
            drop(city.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?);
        }
    }
    let (of, new) = (checks.of, Some(checks).filter(|it| !it.valid_until.is_empty()));
    if city.checks(of)?.as_deref() == new.as_ref() {
        return Ok(Outcome::unchanged(stamp.index));
    }
    let mut days = new.iter().flat_map(|it| it.valid_until.values());
    if days.any(|day| !(2_000..2_200).contains(&day.year())) {
        return Err(field::invalid("/checks", "dates in the years 2000 to 2199").into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(new.map_or(Write::DropChecks(of), |it| Write::Checks(Arc::new(it))));
    Ok(changes.yes())
}
