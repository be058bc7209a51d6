//! Alerts operators to payments that make no progress: after an hour, and then every day.

use super::{PaymentStatus, Purpose};
use crate::city::Rules;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::PaymentId;
use crate::limits::{STUCK_AGAIN_MS, STUCK_MS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop, Write};
use crate::payment::Payment;
use crate::rejection::Rejection;
use crate::view::View;

impl Payment {
    /// Time after which operators are alerted if the payment's status stays the same, in ms.
    /// `None` if it can stay forever, or another deadline ends it.
    pub(crate) fn patience(&self, rules: &Rules) -> Option<i64> {
        match (self.status, self.purpose) {
            (PaymentStatus::Capturing | PaymentStatus::Voiding, _) => Some(STUCK_MS),
            (PaymentStatus::Authorizing | PaymentStatus::ActionRequired, Purpose::Tip { .. }) => {
                Some(rules.pay_by_ms)
            }
            _ if self.refunding > Money::ZERO => Some(STUCK_MS),
            (
                PaymentStatus::None
                | PaymentStatus::CashDue
                | PaymentStatus::CashCollected
                | PaymentStatus::Authorizing
                | PaymentStatus::ActionRequired
                | PaymentStatus::Failed
                | PaymentStatus::Authorized
                | PaymentStatus::Captured
                | PaymentStatus::Voided
                | PaymentStatus::Disputed
                | PaymentStatus::Lost,
                _,
            ) => None,
        }
    }
}

/// Alerts operators to a payment without progress. Cancels a tip that the customer has not
/// confirmed.
pub(crate) fn report_stuck_payment(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    payment_id: PaymentId,
) -> Result<Outcome, Stop> {
    let payment = city.payment(payment_id)?;
    let payment =
        payment.filter(|p| p.stuck_at == Some(deadline.due_at)).ok_or(Rejection::NotDue)?;
    let mut case = OrderCase::of_payment(city, stamp, payment)?.ok_or(Rejection::NotDue)?;
    let (order_id, status) = (case.order().id, case.payment().status);
    case.write(Write::DropDeadline(deadline));
    case.payment_mut().stuck_at = None;
    if status == PaymentStatus::ActionRequired {
        case.release_authorization();
        case.apply_waiting_facts(city)?;
        return Ok(case.yes());
    }
    if status == PaymentStatus::Authorizing {
        // A late authorization will be voided.
        case.payment_mut().to_capture = Money::ZERO;
    }
    let again = stamp.at.plus_ms(STUCK_AGAIN_MS);
    case.payment_mut().stuck_at = Some(again);
    case.set_deadline(again, Due::MoneyStuck(payment_id));
    case.event(Event::PaymentStuck { payment_id, order_id, status });
    Ok(case.yes())
}
