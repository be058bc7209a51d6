//! Records the attempts of a transfer to a connected account.
//!
//! The gateway's idempotency key consists of the payout and the attempt. A new attempt begins only
//! after a clear refusal, and is in the log before its request is sent.

use super::PayoutState;
use super::settle::RunPayout;
use crate::account::OperatorRole;
use crate::authority::{is_system, require_operator, require_system};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::PayoutId;
use crate::limits::TOKEN_LETTERS;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::{PayoutProblem, Rejection};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Code of a transfer that waits because the gateway has one that a restored city does not know.
pub const UNKNOWN_TRANSFER: &str = "unknown_transfer";
/// Code of a transfer from before a restore. It waits for an operator, who may have paid it in
/// another way.
pub const RESTORED: &str = "restored";

/// Records the gateway's answer to an attempt. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordTransfer {
    pub payout_id: PayoutId,
    pub attempt: u32,
    pub answer: TransferAnswer,
}

/// A definite answer of the gateway about a transfer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TransferAnswer {
    Made,
    /// Refused with this code, for a reason that may pass.
    Refused(String),
    /// Refused with this code for good.
    Impossible(String),
}

/// Begins the next attempt of a refused transfer. Proposed by the leader or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryTransfer {
    pub payout_id: PayoutId,
    /// Number of the attempt that was refused.
    pub refused: u32,
}

pub(crate) fn record_transfer(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    RecordTransfer { payout_id, attempt, answer }: RecordTransfer,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let payout = RunPayout::load(city, payout_id)?;
    let (details, run_id) = (&payout.details, payout.run_id);
    let is_current = details.attempt == attempt && details.state == PayoutState::InTransit;
    // A transfer that exists counts, whichever attempt has made it.
    let is_made = answer == TransferAnswer::Made && details.is_open();
    if !details.is_transfer() || !(is_current || is_made) {
        return Err(Rejection::WorkUnknown.into());
    }
    let mut changes = Changes::new(stamp);
    match answer {
        TransferAnswer::Made => payout.pay(city, &mut changes)?,
        TransferAnswer::Refused(code) => {
            field::letters("/answer", &code, 1..=TOKEN_LETTERS)?;
            let amount = payout.store(&mut changes, PayoutState::Refused(code)).amount;
            changes.event(Event::TransferRefused { payout_id, run_id, amount, attempt });
        }
        TransferAnswer::Impossible(code) => {
            field::letters("/answer", &code, 1..=TOKEN_LETTERS)?;
            payout.fail(city, &mut changes, code)?;
            changes.note_payout(city)?;
        }
    }
    Ok(changes.yes())
}

pub(crate) fn retry_transfer(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    RetryTransfer { payout_id, refused }: RetryTransfer,
) -> Result<Outcome, Stop> {
    if !is_system(actor) {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    let mut payout = RunPayout::load(city, payout_id)?;
    let details = &mut payout.details;
    if details.attempt != refused || details.state == PayoutState::InTransit {
        return Ok(Outcome::unchanged(details.revision));
    }
    if !details.is_open() {
        return Err(PayoutProblem::Ended.into());
    }
    details.attempt = refused.saturating_add(1);
    let mut changes = Changes::new(stamp);
    changes.event(Event::RunChanged { run_id: payout.run_id });
    payout.store(&mut changes, PayoutState::InTransit);
    Ok(changes.yes())
}
