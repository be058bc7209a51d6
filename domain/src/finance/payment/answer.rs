//! Records the gateway's answers to the leader's requests.

use super::{GatewayFact, Payment, PaymentStatus, Work, WorkId};
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::limits::{AMOUNT, TOKEN_LETTERS, URL_LETTERS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Records the gateway's answer to a request of the leader. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordGatewayAnswer {
    pub work_id: WorkId,
    pub answer: GatewayAnswer,
}

/// A definite answer of the gateway. After a timeout the request stays and is sent again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GatewayAnswer {
    /// The gateway did what was requested.
    Done {
        gateway_ref: String,
        /// The amount in minor units. `None` if it is the requested one.
        #[serde(default)]
        amount: Option<Money>,
    },
    /// The customer must confirm the payment with their bank at this address.
    ActionRequired { gateway_ref: String, url: String },
    /// The gateway refused.
    Declined { reason: String },
}

pub(crate) fn record_gateway_answer(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecordGatewayAnswer,
) -> Result<Outcome, Stop> {
    let RecordGatewayAnswer { work_id, answer } = command;
    require_system(actor)?;
    // The task was answered before, or the gateway has reported the result by itself.
    let work = city.work(work_id)?.ok_or(Rejection::WorkUnknown)?;
    let payment = city.payment(work.payment_id())?.ok_or(Rejection::WorkUnknown)?;
    let fact = check(&answer).and_then(|()| fact_of(&payment, &work, answer))?;
    if awaits_confirmation(&payment, &work, &fact) {
        return Ok(Outcome::unchanged(payment.revision));
    }
    let mut case = OrderCase::of_payment(city, stamp, payment)?.ok_or(Rejection::OrderUnknown)?;
    case.write(Write::DropWork(work_id));
    if case.payment().work == Some(work_id) {
        case.payment_mut().work = None;
    }
    case.learn(city, fact)?;
    Ok(case.yes())
}

/// Whether the customer has not confirmed the payment yet. The leader then asks the gateway again.
fn awaits_confirmation(payment: &Payment, work: &Work, fact: &GatewayFact) -> bool {
    matches!(work, Work::Confirm { .. })
        && matches!(fact, GatewayFact::ActionRequired { .. })
        && payment.status == PaymentStatus::ActionRequired
}

/// Converts the gateway's answer to a request into a report about the payment, such as "authorized"
/// or "captured", depending on what was requested.
fn fact_of(
    payment: &Payment,
    work: &Work,
    answer: GatewayAnswer,
) -> Result<GatewayFact, Rejection> {
    Ok(match (work, answer) {
        (
            Work::Authorize { .. } | Work::Confirm { .. },
            GatewayAnswer::Done { gateway_ref, amount },
        ) => GatewayFact::Authorized { gateway_ref, amount: amount.unwrap_or(payment.amount) },
        (
            Work::Authorize { .. } | Work::Confirm { .. },
            GatewayAnswer::ActionRequired { gateway_ref, url },
        ) => GatewayFact::ActionRequired { gateway_ref, url },
        (Work::Authorize { .. } | Work::Confirm { .. }, GatewayAnswer::Declined { reason }) => {
            GatewayFact::Declined { reason }
        }
        (Work::Capture { .. }, GatewayAnswer::Done { amount, .. }) => {
            GatewayFact::Captured { amount: amount.unwrap_or(payment.to_capture) }
        }
        (Work::Capture { .. }, GatewayAnswer::Declined { reason }) => {
            GatewayFact::CaptureFailed { reason }
        }
        (Work::Void { .. }, GatewayAnswer::Done { .. }) => GatewayFact::Voided,
        (Work::Void { .. }, GatewayAnswer::Declined { reason }) => {
            GatewayFact::VoidFailed { reason }
        }
        (Work::Refund { refund_id, .. }, GatewayAnswer::Done { .. }) => {
            GatewayFact::Refunded { refund_id: *refund_id }
        }
        (Work::Refund { refund_id, .. }, GatewayAnswer::Declined { .. }) => {
            GatewayFact::RefundFailed { refund_id: *refund_id }
        }
        (
            Work::Capture { .. } | Work::Void { .. } | Work::Refund { .. },
            GatewayAnswer::ActionRequired { .. },
        ) => return Err(field::invalid("/answer", "only who is asked to pay can confirm")),
    })
}

fn check(answer: &GatewayAnswer) -> Result<(), Rejection> {
    match answer {
        GatewayAnswer::Done { gateway_ref, amount } => {
            field::letters("/gateway_ref", gateway_ref, 0..=TOKEN_LETTERS)?;
            field::number("/amount", amount.unwrap_or_default().0, 0..=AMOUNT)
        }
        GatewayAnswer::ActionRequired { gateway_ref, url } => {
            field::letters("/gateway_ref", gateway_ref, 0..=TOKEN_LETTERS)?;
            field::letters("/url", url, 1..=URL_LETTERS)
        }
        GatewayAnswer::Declined { reason } => field::letters("/reason", reason, 0..=TOKEN_LETTERS),
    }
}
