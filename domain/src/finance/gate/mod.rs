//! The gate for money. A handler only makes its postings. After each command, this module reads
//! what was written, and decides:
//!
//! - which pay has become payable or must wait (`payable.rs`, with the record in `funds.rs`),
//! - whether staff have acted in their own matter, or need a fresh login (`staff.rs`),
//! - whether a higher price must wait for the customer (`consent.rs`),
//! - whether somebody's loss needs a decision that they can have reviewed (`losses.rs`).
//!
//! Entries below feature level 5 follow `ledger/cover.rs` instead. `upgrade.rs` takes over the pay
//! that those rules have withheld.

mod book;
mod consent;
mod funds;
mod losses;
mod payable;
mod staff;
mod upgrade;

pub(crate) use book::FundsBook;
pub use funds::{OrderDebt, OrderFunds, PayShare};
pub(crate) use payable::is_linked;
pub(crate) use upgrade::take_over_withheld_pay;

use crate::account::OperatorRole;
use crate::authority::is_operator;
use crate::ledger::LedgerEntry;
use crate::outcome::Stop;
use crate::{Actor, Command, Outcome, Rejection, Rule, Stamp, View, Write};
use std::sync::Arc;

/// Runs the handler of a command, and passes its outcome through the gate.
pub(crate) fn decide(
    city: &dyn View,
    stamp: &Stamp,
    actor: &Actor,
    command: Command,
) -> Result<Outcome, Stop> {
    if !stamp.level.has(Rule::MoneyGate) {
        return command.decide(&city, stamp, actor);
    }
    let of_staff = is_operator(&city, actor, OperatorRole::Support)?.then(|| command.clone());
    let mut decided = command.decide(&city, stamp, actor);
    if let Some(command) = &of_staff {
        decided = consent::propose_rise(city, stamp, actor, command, decided);
    }
    let mut outcome = decided?;
    require_other_carriers(&outcome.writes)?;
    let is_trusted = of_staff.is_none() || is_operator(&city, actor, OperatorRole::Operator)?;
    payable::follow(city, stamp, is_trusted, &mut outcome)?;
    if let Some(command) = of_staff {
        let words = if let Command::Explained(it) = &command { &it.explanation } else { "" };
        losses::add_decisions(city, stamp, words, &mut outcome)?;
        staff::require_other_matter(city, stamp, actor, command, &outcome)?;
        staff::require_fresh_for_gains(city, stamp, actor, &outcome)?;
        if consent::is_rise(city, actor, &outcome.writes)? {
            return Err(Rejection::Forbidden.into());
        }
    }
    Ok(outcome)
}

/// Keeps a delivery from the couriers who have requested it, and so have chosen their own pay.
fn require_other_carriers(writes: &[Write]) -> Result<(), Rejection> {
    let is_own = |write: &Write| {
        matches!(write, Write::Delivery(it)
            if it.status.busy_with().is_some_and(|id| it.requested_by.contains(&id)))
    };
    if writes.iter().any(is_own) { Err(Rejection::NotOfferable) } else { Ok(()) }
}

fn entries(writes: &[Write]) -> impl Iterator<Item = &Arc<LedgerEntry>> {
    writes.iter().filter_map(|write| if let Write::Ledger(it) = write { Some(it) } else { None })
}
