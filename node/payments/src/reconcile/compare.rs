//! Compares a payment in the city's database with the payment gateway's record of it. These
//! functions only compute, so that one table in the tests covers every pair of states.

use crate::gateways::{DisputeStage, RemoteDispute, RemotePayment, RemoteState};
use domain::money::Money;
use domain::payment::{DifferenceKind, GatewayFact, Payment, PaymentStatus};
use domain::refund::{Refund, RefundStatus};
use domain::time::Timestamp;
use std::sync::Arc;

/// Age in milliseconds from which an authorization at the gateway is released if the city has no
/// payment for it. Before that, the payment may still be on its way into the city's log.
pub(super) const ORPHAN_MS: i64 = 15 * 60_000;

/// A payment and its refunds in the city's database.
#[derive(Clone, Debug)]
pub struct LocalPayment {
    pub payment: Arc<Payment>,
    pub refunds: Vec<Arc<Refund>>,
}

/// Action that follows from a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReconcileAction {
    /// Release the authorized amount, because it belongs to no payment of this city.
    LetGo,
    /// Record a change at the gateway that the city has missed.
    Fact(GatewayFact),
    /// Report a difference that only a person can resolve. `ours` is the state in the city's
    /// database, and `theirs` that at the gateway.
    Difference { kind: DifferenceKind, ours: String, theirs: String },
}

/// State of a payment in the city's database, reduced to what matters for the comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Elsewhere,
    Asking,
    Held,
    Taking,
    Taken,
    LettingGo,
    Dead,
}

/// Compares a payment with the gateway's record. `ours` is `None` if the city has no such payment.
pub fn compare(
    ours: Option<&LocalPayment>,
    theirs: &RemotePayment,
    now: Timestamp,
) -> Vec<ReconcileAction> {
    let Some(ours) = ours else { return stranger(theirs, now) };
    let payment = &ours.payment;
    // The gateway has two records of the payment. Only the one with the stored reference is ours.
    let other = payment.gateway_ref.as_deref().filter(|known| !known.is_empty());
    if other.is_some_and(|known| known != theirs.gateway_ref) {
        return stranger(theirs, now);
    }
    let mut findings = state(payment, theirs);
    if findings.is_empty() && phase(payment.status) == Phase::Taken {
        findings = money(ours, theirs);
    }
    findings
}

/// Decides what to do about a record of the gateway for which the city has no payment.
fn stranger(theirs: &RemotePayment, now: Timestamp) -> Vec<ReconcileAction> {
    let old = theirs.created_at.plus_ms(ORPHAN_MS) <= now;
    match theirs.state {
        RemoteState::Pending | RemoteState::ActionRequired { .. } | RemoteState::Authorized => {
            if old {
                vec![ReconcileAction::LetGo]
            } else {
                Vec::new()
            }
        }
        RemoteState::Captured if theirs.captured > theirs.refunded => {
            vec![difference(DifferenceKind::OnlyTheirs, "nothing".to_owned(), taken(theirs))]
        }
        RemoteState::Captured | RemoteState::Declined { .. } | RemoteState::Voided => Vec::new(),
    }
}

fn state(payment: &Payment, theirs: &RemotePayment) -> Vec<ReconcileAction> {
    let gateway_ref = theirs.gateway_ref.clone();
    let authorized =
        || GatewayFact::Authorized { gateway_ref: gateway_ref.clone(), amount: theirs.amount };
    let fact = |fact: GatewayFact| vec![ReconcileAction::Fact(fact)];
    let differ = || {
        let ours = word(payment.status);
        vec![difference(DifferenceKind::Status, ours, theirs.state.label().to_owned())]
    };
    let phase = phase(payment.status);
    match (&theirs.state, phase) {
        (RemoteState::Pending, _) => Vec::new(),
        (RemoteState::ActionRequired { url }, Phase::Asking) => {
            // Nothing to do, unless the address has changed.
            let known = payment.action_url.as_ref() == Some(url) || url.is_empty();
            let (gateway_ref, url) = (gateway_ref.clone(), url.clone());
            if known { Vec::new() } else { fact(GatewayFact::ActionRequired { gateway_ref, url }) }
        }
        (RemoteState::ActionRequired { .. }, _) => Vec::new(),
        (RemoteState::Declined { reason }, Phase::Asking) => {
            fact(GatewayFact::Declined { reason: reason.clone() })
        }
        (RemoteState::Declined { .. }, Phase::Held | Phase::Taken | Phase::Elsewhere) => differ(),
        (RemoteState::Declined { .. }, Phase::Taking | Phase::LettingGo | Phase::Dead) => {
            Vec::new()
        }
        (RemoteState::Authorized, Phase::Asking | Phase::Dead) => fact(authorized()),
        (RemoteState::Authorized, Phase::Held | Phase::Taking | Phase::LettingGo) => Vec::new(),
        (RemoteState::Authorized, Phase::Taken | Phase::Elsewhere) => differ(),
        (RemoteState::Captured, Phase::Taking | Phase::LettingGo | Phase::Dead) => {
            fact(GatewayFact::Captured { amount: theirs.captured })
        }
        (RemoteState::Captured, Phase::Asking) => {
            let captured = GatewayFact::Captured { amount: theirs.captured };
            vec![ReconcileAction::Fact(authorized()), ReconcileAction::Fact(captured)]
        }
        (RemoteState::Captured, Phase::Held)
            if payment.method.is_at_once() && theirs.refunded.is_zero() =>
        {
            Vec::new()
        }
        (RemoteState::Captured, Phase::Held | Phase::Elsewhere) => differ(),
        (RemoteState::Captured, Phase::Taken) => Vec::new(),
        (RemoteState::Voided, Phase::Asking | Phase::Held | Phase::LettingGo) => {
            fact(GatewayFact::Voided)
        }
        (RemoteState::Voided, Phase::Taken | Phase::Elsewhere) => differ(),
        (RemoteState::Voided, Phase::Taking | Phase::Dead) => Vec::new(),
    }
}

/// Compares captured and refunded amounts, if the payment is captured on both sides.
fn money(ours: &LocalPayment, theirs: &RemotePayment) -> Vec<ReconcileAction> {
    let payment = &ours.payment;
    let mut findings = Vec::new();
    if payment.to_capture != theirs.captured {
        let ours = payment.to_capture.to_string();
        findings.push(difference(DifferenceKind::Captured, ours, theirs.captured.to_string()));
    }
    for refund in &theirs.refunds {
        let known = ours.refunds.iter().find(|known| Some(known.id) == refund.refund_id);
        let has_news = |known: &&Arc<Refund>| match known.status {
            // Without funds, the gateway's client tries again.
            RefundStatus::Pending => refund.lacks_funds.is_none(),
            RefundStatus::Done => refund.done == Some(false),
            RefundStatus::Failed | RefundStatus::ByHand => false,
        };
        let (Some(known), Some(done)) = (known.filter(has_news), refund.done) else { continue };
        let refund_id = known.id;
        findings.push(ReconcileAction::Fact(match done {
            true => GatewayFact::Refunded { refund_id },
            false => GatewayFact::RefundFailed { refund_id },
        }));
    }
    let settled = findings.is_empty() && payment.refunding == Money::ZERO;
    if settled && payment.refunded != theirs.refunded {
        let ours = payment.refunded.to_string();
        findings.push(difference(DifferenceKind::Refunded, ours, theirs.refunded.to_string()));
    }
    if let Some(dispute) = &theirs.dispute {
        findings.extend(disputed(payment, dispute));
    }
    findings
}

/// Compares a dispute at the gateway with the payment in the city's database. The city records a
/// dispute only once the bank has taken the money back. A mere inquiry is reported as a difference.
pub(super) fn disputed(payment: &Payment, theirs: &RemoteDispute) -> Vec<ReconcileAction> {
    let RemoteDispute { dispute_id, amount, stage } = theirs;
    let won = match stage {
        DisputeStage::Nothing => return Vec::new(),
        DisputeStage::Inquiry => {
            let theirs = format!("the bank asks about {amount}, and waits for an answer");
            return vec![difference(DifferenceKind::Inquiry, word(payment.status), theirs)];
        }
        DisputeStage::Taken => None,
        DisputeStage::GivenBack => Some(true),
        DisputeStage::Lost => Some(false),
    };
    let known = payment.dispute.as_ref().filter(|known| known.id == *dispute_id);
    // A payment can be disputed several times, but stores only the last dispute. An earlier one
    // that was won is recorded already. Recording it again would replace the present one, and so on
    // forever.
    if payment.dispute.is_some() && known.is_none() && won == Some(true) {
        return Vec::new();
    }
    let (dispute_id, amount) = (dispute_id.clone(), *amount);
    let mut findings = Vec::new();
    if known.is_none() {
        let opened = GatewayFact::DisputeOpened { dispute_id: dispute_id.clone(), amount };
        findings.push(ReconcileAction::Fact(opened));
    }
    if let Some(won) = won.filter(|_| known.is_none_or(|known| known.closed.is_none())) {
        findings.push(ReconcileAction::Fact(GatewayFact::DisputeClosed { dispute_id, won }));
    }
    findings
}

/// Name of a payment's state in the city's database, for operators.
pub(super) fn word(status: PaymentStatus) -> String {
    let word = serde_json::to_value(status).unwrap_or_default();
    word.as_str().unwrap_or_default().to_owned()
}

fn phase(status: PaymentStatus) -> Phase {
    match status {
        PaymentStatus::None | PaymentStatus::CashDue | PaymentStatus::CashCollected => {
            Phase::Elsewhere
        }
        PaymentStatus::Authorizing | PaymentStatus::ActionRequired => Phase::Asking,
        PaymentStatus::Authorized => Phase::Held,
        PaymentStatus::Capturing => Phase::Taking,
        PaymentStatus::Captured | PaymentStatus::Disputed | PaymentStatus::Lost => Phase::Taken,
        PaymentStatus::Voiding => Phase::LettingGo,
        PaymentStatus::Failed | PaymentStatus::Voided => Phase::Dead,
    }
}

fn difference(kind: DifferenceKind, ours: String, theirs: String) -> ReconcileAction {
    ReconcileAction::Difference { kind, ours, theirs }
}

fn taken(theirs: &RemotePayment) -> String {
    let advice = if theirs.at_once {
        ", before delivery: refund it at the gateway unless the food came"
    } else {
        ""
    };
    format!("captured {}, refunded {}{advice}", theirs.captured, theirs.refunded)
}

#[cfg(test)]
#[path = "compare_tests.rs"]
mod tests;
