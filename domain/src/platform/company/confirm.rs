//! Records that operators keep the defaults at a step of the opening checklist.

use crate::Rule;
use crate::entry::Stamp;
use crate::field;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Steps that have defaults. Another one needs the open feature level.
pub const CONFIRMABLE_STEPS: [&str; 6] =
    ["taxes", "fees", "availability", "cash_limit", "payments", "invoices"];

/// Steps of the opening checklist whose defaults operators have confirmed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfirmedSteps {
    pub steps: BTreeSet<String>,
    /// Log index of the last change.
    pub revision: u64,
}

/// Confirms the defaults of one of [`CONFIRMABLE_STEPS`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfirmOpeningStep {
    pub step: String,
}

pub(super) fn confirm_step(
    city: &impl View,
    stamp: &Stamp,
    command: ConfirmOpeningStep,
) -> Result<Outcome, Stop> {
    let count =
        if stamp.level.has(Rule::UnconfirmedCashLimit) { CONFIRMABLE_STEPS.len() } else { 3 };
    let steps = &CONFIRMABLE_STEPS[..count];
    if !steps.contains(&command.step.as_str()) {
        return Err(field::invalid("/step", steps.join(" or ")).into());
    }
    let mut confirmed = Arc::unwrap_or_clone(city.confirmed_steps()?.unwrap_or_default());
    if !confirmed.steps.insert(command.step) {
        return Ok(Outcome::unchanged(confirmed.revision));
    }
    confirmed.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::ConfirmedSteps(Arc::new(confirmed)));
    Ok(changes.yes())
}
