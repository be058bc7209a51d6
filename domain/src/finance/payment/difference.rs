//! Differences between the city's payment records and those of the gateway. They are shown to
//! operators, who settle them in `remedy.rs`.

use super::Payment;
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::PaymentId;
use crate::level::Level;
use crate::limits::{NAME_LETTERS, TEXT_LETTERS, TOKEN_LETTERS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Rule, field};
use serde::{Deserialize, Serialize};
use sha2::Digest as _;
use std::sync::Arc;

/// Records a difference that the regular comparison with the gateway found. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordDifference {
    /// The gateway's id of the payment.
    pub gateway_ref: String,
    /// `None` if only the gateway knows the payment.
    pub payment_id: Option<PaymentId>,
    pub kind: DifferenceKind,
    /// Short description of the city's record.
    pub ours: String,
    /// Short description of the gateway's record.
    pub theirs: String,
}

/// Kind of difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DifferenceKind {
    /// Only the gateway knows the payment.
    OnlyTheirs,
    /// Only the city knows the payment.
    OnlyOurs,
    /// The payment's status in the city's records contradicts its status at the gateway.
    Status,
    /// The captured amounts differ.
    Captured,
    /// The refunded amounts differ.
    Refunded,
    /// The gateway refuses a request, although no bank declined it.
    Refused,
    /// The customer's bank inquires about a payment without withdrawing money.
    Inquiry,
}

impl RecordDifference {
    /// Longest description of the gateway's record.
    pub fn text_letters(level: Level) -> usize {
        if level.has(Rule::LocalPayments) { TEXT_LETTERS } else { NAME_LETTERS }
    }

    /// Lowest feature level at which a command may contain this kind of difference. Two kinds were
    /// added with level 2.
    pub(crate) fn since(&self) -> Level {
        match self.kind {
            DifferenceKind::Refused | DifferenceKind::Inquiry => Level::TWO,
            DifferenceKind::OnlyTheirs
            | DifferenceKind::OnlyOurs
            | DifferenceKind::Status
            | DifferenceKind::Captured
            | DifferenceKind::Refunded => Level::ONE,
        }
    }
}

/// A difference between the payment records and the gateway's, as it was last found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// Storage key, computed by [`difference_key`] from the gateway's payment and the kind of
    /// difference.
    pub key: Digest,
    pub gateway_ref: String,
    pub payment_id: Option<PaymentId>,
    pub kind: DifferenceKind,
    pub ours: String,
    pub theirs: String,
    pub found_at: Timestamp,
    /// Log index of the last change.
    pub revision: u64,
    /// Operator's decision. `None` while the difference is open, and after it has changed again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remedy: Option<super::Remedy>,
}

/// Computes the storage key of a reconciliation difference. Each payment of the gateway has at most
/// one difference of each kind.
pub fn difference_key(gateway_ref: &str, kind: DifferenceKind) -> Digest {
    let mut hash = sha2::Sha256::new();
    hash.update(b"fd difference 1");
    hash.update((gateway_ref.len() as u64).to_be_bytes());
    hash.update(gateway_ref);
    hash.update([kind as u8]);
    Digest(hash.finalize().into())
}

pub(crate) fn record_difference(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecordDifference,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    check(&command, stamp.level)?;
    let key = difference_key(&command.gateway_ref, command.kind);
    let before = city.difference(key)?;
    let found_at = before.as_ref().map_or(stamp.at, |before| before.found_at);
    let now = difference(command, found_at, stamp.index);
    if let Some(before) = before {
        let same = Difference { revision: before.revision, remedy: before.remedy, ..now.clone() };
        if *before == same {
            return Ok(Outcome::unchanged(before.revision));
        }
    }
    let mut changes = Changes::new(stamp);
    changes.event(now.found());
    changes.write(Write::Difference(Arc::new(now)));
    Ok(changes.yes())
}

fn check(wish: &RecordDifference, level: Level) -> Result<(), Rejection> {
    field::letters("/gateway_ref", &wish.gateway_ref, 1..=TOKEN_LETTERS)?;
    field::letters("/ours", &wish.ours, 0..=NAME_LETTERS)?;
    field::letters("/theirs", &wish.theirs, 0..=RecordDifference::text_letters(level))
}

fn difference(wish: RecordDifference, found_at: Timestamp, revision: u64) -> Difference {
    let RecordDifference { gateway_ref, payment_id, kind, ours, theirs } = wish;
    let key = difference_key(&gateway_ref, kind);
    Difference {
        key,
        gateway_ref,
        payment_id,
        kind,
        ours,
        theirs,
        found_at,
        revision,
        remedy: None,
    }
}

impl Difference {
    fn found(&self) -> Event {
        let gateway_ref = self.gateway_ref.clone();
        Event::DifferenceFound { gateway_ref, payment_id: self.payment_id, kind: self.kind }
    }
}

impl OrderCase {
    /// Records a reconciliation difference if the gateway captured another amount than requested.
    /// The gateway's amount is taken as the true one.
    pub(super) fn compare_captured(
        &mut self,
        city: &impl View,
        taken: Money,
    ) -> Result<(), Unreadable> {
        let asked = self.payment().to_capture;
        // A method that captures only all that it holds is no fault: the rest is refunded.
        let is_all = self.payment().method.local().is_some() && taken == self.payment().amount;
        if asked == taken || (is_all && self.level().has(Rule::MoneyGate)) {
            return Ok(());
        }
        self.differ(city, DifferenceKind::Captured, asked.to_string(), taken.to_string())
    }

    /// Gives operators a task about this payment.
    pub(crate) fn differ(
        &mut self,
        city: &impl View,
        kind: DifferenceKind,
        ours: String,
        theirs: String,
    ) -> Result<(), Unreadable> {
        let Payment { id, gateway_ref, .. } = self.payment();
        let gateway_ref = gateway_ref.clone().unwrap_or_else(|| id.to_string());
        let payment_id = Some(*id);
        self.make_task(city, RecordDifference { gateway_ref, payment_id, kind, ours, theirs })
    }

    pub(crate) fn make_task(
        &mut self,
        city: &impl View,
        wish: RecordDifference,
    ) -> Result<(), Unreadable> {
        let before = city.difference(difference_key(&wish.gateway_ref, wish.kind))?;
        let found_at = before.map_or(self.at(), |before| before.found_at);
        let difference = difference(wish, found_at, self.revision());
        self.event(difference.found());
        self.write(Write::Difference(Arc::new(difference)));
        Ok(())
    }
}
