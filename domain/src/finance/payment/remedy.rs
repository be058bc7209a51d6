//! Settles differences with the gateway.

use super::{Difference, DifferenceKind, Purpose};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{PaymentId, RefundId};
use crate::ledger::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::limits::{AMOUNT, TEXT_LETTERS};
use crate::money::Money;
use crate::order::Fault;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::refund::make::NewRefund;
use crate::refund::parts::RefundTarget;
use crate::refund::{Refund, RefundStatus};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Settles a difference. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettleDifference {
    pub key: Digest,
    /// Revision of the difference that the operator saw.
    pub revision: u64,
    pub remedy: Remedy,
    pub reason: String,
}

/// Way to settle a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remedy {
    /// Books a refund that was made at the gateway, at this party's cost.
    Refund(Fault),
    /// Books money that the gateway has beyond the ledger as the platform's, or its lack as a loss.
    /// Zero only closes the difference.
    Book(Money),
}

impl Difference {
    /// Sum of all refunds at the gateway, if it has made some that the city lacks.
    pub fn refunded_there(&self) -> Option<Money> {
        let (ours, theirs): (i64, i64) = (self.ours.parse().ok()?, self.theirs.parse().ok()?);
        (self.kind == DifferenceKind::Refunded && theirs > ours).then_some(Money(theirs))
    }
}

pub(crate) fn settle_difference(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SettleDifference { key, revision, remedy, reason }: SettleDifference,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let found = city.difference(key)?.ok_or(Rejection::PaymentUnknown)?;
    if found.remedy == Some(remedy) {
        return Ok(Outcome::unchanged(found.revision));
    }
    let outdated = Rejection::VersionChanged { version: found.revision };
    if found.remedy.is_some() || found.revision != revision {
        return Err(outdated.into());
    }
    field::letters("/reason", &reason, 1..=TEXT_LETTERS)?;
    let close = |changes: &mut Changes| {
        let settled =
            Difference { remedy: Some(remedy), revision: stamp.index, ..Difference::clone(&found) };
        changes.event(Event::DifferenceSettled { gateway_ref: settled.gateway_ref.clone() });
        changes.write(Write::Difference(Arc::new(settled)));
    };
    match remedy {
        Remedy::Book(amount) => {
            field::number("/amount", amount.0, -AMOUNT..=AMOUNT)?;
            let (mut changes, mut draft) =
                (Changes::new(stamp), LedgerDraft::new(LedgerKind::DifferenceBooked));
            draft.owe(Holder::Gateway, Holder::Platform, PostingKind::Adjustment, amount);
            changes.book(city, draft)?;
            if let Some(id) = found.payment_id.filter(|_| asks_for_transfer(&found)) {
                book_returned(city, &mut changes, id)?;
            }
            close(&mut changes);
            Ok(changes.yes())
        }
        Remedy::Refund(fault) => {
            let unfit =
                || field::invalid("/fault", "only for a refund that was made at the gateway");
            let (id, there) = found.payment_id.zip(found.refunded_there()).ok_or_else(unfit)?;
            let payment = city.payment(id)?.ok_or(Rejection::PaymentUnknown)?;
            if payment.refunded.to_string() != found.ours || !payment.refunding.is_zero() {
                return Err(outdated.into());
            }
            let amount = Money(there.0 - payment.refunded.0);
            let target = if payment.purpose == Purpose::Order {
                RefundTarget::Order
            } else {
                RefundTarget::Tip
            };
            let mut case =
                OrderCase::of_payment(city, stamp, payment)?.ok_or(Rejection::OrderUnknown)?;
            require_other_judge(city, stamp, actor, &case.parties())?;
            let refund_id = RefundId::derive(id.city(), &[&key.0, &revision.to_be_bytes()]);
            let gift = NewRefund {
                refund_id,
                amount,
                lines: Vec::new(),
                target,
                fault,
                reason,
                request: key,
            };
            case.book_made_refund(city, gift)?;
            case.with_changes(close);
            Ok(case.yes())
        }
    }
}

/// The task for a granted refund has that refund's id, and asks for no transfer.
fn asks_for_transfer(task: &Difference) -> bool {
    task.kind == DifferenceKind::Refused && task.gateway_ref.parse::<RefundId>().is_err()
}

/// Books the transfer by which an operator has replaced the failed refunds of unowed money.
fn book_returned(city: &impl View, changes: &mut Changes, id: PaymentId) -> Result<(), Stop> {
    let payment = city.payment(id)?.ok_or(Rejection::PaymentUnknown)?;
    for refund_id in RefundId::all_unowed(id) {
        let Some(refund) = city.refund(refund_id)?.filter(|it| it.status == RefundStatus::Failed)
        else {
            continue;
        };
        let mut draft =
            LedgerDraft::about(LedgerKind::RefundHandedOver, payment.order_id, Some(id));
        draft.owe(
            Holder::Customer(payment.customer_id),
            Holder::Bank,
            PostingKind::Refund,
            refund.amount,
        );
        changes.book(city, draft)?;
        let (status, revision) = (RefundStatus::ByHand, changes.stamp().index);
        changes.write(Write::Refund(Arc::new(Refund {
            status,
            revision,
            ..Arc::unwrap_or_clone(refund)
        })));
    }
    Ok(())
}
