//! Applies a command: the checks that all commands share, and then its handler, which the table in
//! `machine/command.rs` names. Start reading here.

use crate::account::visit::revocation::with_outbox;
use crate::authority::standing;
use crate::bulk::counted;
use crate::city::restore::require_open;
use crate::cold::MovedAway;
use crate::cold::pictures::{may_show_pictures, note_shown};
use crate::outcome::Stop;
use crate::{Outcome, Proposal, Rejection, Stamp, Unreadable, View};

/// Decides the command of one log entry, from the state of the city before that entry.
///
/// The view is not generic, so that all commands are compiled once, and not again in each caller.
///
/// # Errors
/// If the state cannot be read. That is a failure of this node, not a rejection of the command.
pub fn apply(city: &dyn View, stamp: &Stamp, proposal: Proposal) -> Result<Outcome, Unreadable> {
    let city = &city;
    match check_and_decide(city, stamp, proposal) {
        Ok(outcome) => with_outbox(city, stamp, outcome),
        Err(Stop::Rejected(why)) => Ok(Outcome::rejected(why)),
        Err(Stop::Repeated(index)) => Ok(Outcome::unchanged(index)),
        Err(Stop::Unreadable(error)) => match error.0.downcast_ref() {
            Some(MovedAway(id)) => Ok(Outcome::rejected(Rejection::Cold { id: *id })),
            None => Err(error),
        },
    }
}

fn check_and_decide(city: &&dyn View, stamp: &Stamp, proposal: Proposal) -> Result<Outcome, Stop> {
    let Proposal { actor, command, .. } = proposal;
    let needed = command.since();
    if needed > stamp.level {
        // Nodes refuse such a command before it enters the log; this is the second check.
        return Err(Rejection::AboveLevel { needed }.into());
    }
    require_open(city, stamp, &actor, &command)?;
    let bytes = command.bytes();
    standing(city, stamp, &actor, &command)?;
    let shows_pictures = may_show_pictures(&command);
    let mut outcome = crate::gate::decide(*city, stamp, &actor, command)?;
    crate::decision::complete(city, stamp, &actor, &mut outcome)?;
    crate::working::record_hours(city, stamp, &mut outcome)?;
    if shows_pictures {
        note_shown(city, stamp, &mut outcome)?;
    }
    counted(city, stamp, &actor, bytes, outcome)
}
