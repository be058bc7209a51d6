//! Details of restaurants and couriers for the yearly report on sellers.

use super::account::{PayeeTerms, active_party};
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{is_courier, require_operator, require_staff};
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ledger::Payee;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::company::restaurant_of;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Longest postcode.
const POSTCODE_LETTERS: usize = 12;

/// A seller's details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedTaxDetails {
    /// Name, address, tax number, and date of birth or register number. They are encrypted for the
    /// city, since the duty to report outlives an erasure.
    pub sealed: Sealed,
    /// Keyed hash of all details, by which a repeat is recognised.
    pub digest: Digest,
    /// Postcode for a restaurant's address on papers. It may be empty.
    pub postcode: String,
}

/// Days on which the company employs a courier, who is no seller then.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Employment {
    pub is_employed: bool,
    /// `None` for "from the start".
    pub from: Option<LocalDate>,
    /// `None` while it lasts.
    pub until: Option<LocalDate>,
}

impl Employment {
    pub fn covers(self, day: LocalDate) -> bool {
        self.is_employed && self.from <= Some(day) && self.until.is_none_or(|until| day <= until)
    }
}

/// Sets a seller's details. Allowed for its courier, the owners of its restaurant, and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTaxDetails {
    pub payee: Payee,
    /// `None` keeps the details.
    pub details: Option<SealedTaxDetails>,
    /// Only operators may change this. `None` keeps it.
    pub employment: Option<Employment>,
}

/// Checks that an actor may read and set a seller's details. Returns the rejection, if any.
///
/// # Errors
/// If the state cannot be read.
pub fn may_see_tax_details(
    city: &impl View,
    actor: &Actor,
    payee: Payee,
) -> Result<Option<Rejection>, Unreadable> {
    require_seller(city, actor, payee).map_or_else(Stop::rejection, |()| Ok(None))
}

fn require_seller(city: &impl View, actor: &Actor, payee: Payee) -> Result<(), Stop> {
    match active_party(city, payee.holder())? {
        Some(Payee::Restaurant(id)) => {
            require_staff(city, actor, id, StaffRole::Owner)?;
        }
        Some(Payee::Courier(id)) if is_courier(city, actor, id)? => {}
        Some(Payee::Courier(_)) | None => require_operator(city, actor, OperatorRole::Operator)?,
    }
    match payee {
        Payee::Restaurant(id) => {
            drop(restaurant_of(city, id)?.ok_or(Rejection::RestaurantUnknown)?)
        }
        Payee::Courier(id) => drop(city.courier(id)?.ok_or(Rejection::CourierUnknown)?),
    }
    Ok(())
}

pub(crate) fn set_tax_details(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetTaxDetails { payee, details, employment }: SetTaxDetails,
) -> Result<Outcome, Stop> {
    require_seller(city, actor, payee)?;
    let before = PayeeTerms::of(city, payee.holder())?;
    let mut terms = before.clone();
    if let Some(employment) = employment.filter(|it| *it != before.employment) {
        require_operator(city, actor, OperatorRole::Operator)?;
        if matches!(payee, Payee::Restaurant(_)) {
            return Err(field::invalid("/is_employed", "only for a courier").into());
        }
        if employment.until.is_some_and(|until| Some(until) < employment.from) {
            return Err(field::invalid("/employed_until", "not before the first day").into());
        }
        terms.employment = employment;
    }
    if let Some(details) =
        details.filter(|new| before.tax.as_ref().is_none_or(|old| old.digest != new.digest))
    {
        field::sealed("/details", &details.sealed)?;
        field::letters("/details/postcode", &details.postcode, 0..=POSTCODE_LETTERS)?;
        terms.tax = Some(details);
    }
    if terms == before {
        return Ok(Outcome::unchanged(before.revision));
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::PayeeTerms(Arc::new(PayeeTerms { revision: stamp.index, ..terms })));
    changes.event(Event::TaxDetailsSet { version: stamp.index });
    Ok(changes.yes())
}
