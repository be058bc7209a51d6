//! Retries the payment of an order with another method.

use super::{Method, Payment, PaymentStatus, Purpose, Work};
use crate::Rule;
use crate::authority::person;
use crate::correction::own_or_desk;
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{AssessedOrder, AssessmentRequest, FraudVerdict, Marks, check_bans, judge};
use crate::ids::{OrderId, PaymentId};
use crate::limits::ORDER_ATTEMPTS;
use crate::order::case::{OrderCase, inconsistent};
use crate::order::cash::{cash_allowed, check_cash_limit};
use crate::order::place::check_method;
use crate::order::{Order, OrderStatus};
use crate::outcome::{Outcome, Stop, repeated};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Starts another payment attempt, until the order's payment deadline. Allowed for the
/// customer of the order. From feature level 5 on, staff can choose cash for their caller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryPayment {
    pub order_id: OrderId,
    /// Id of the new payment, derived from the customer and the request's idempotency key, so that
    /// a retry of the request has the same id.
    pub payment_id: PaymentId,
    pub method: Method,
    /// Keyed hashes of the device and card of the new attempt.
    #[serde(default)]
    pub marks: Marks,
    pub request: Digest,
}

impl RetryPayment {
    pub(crate) fn since(&self) -> crate::Level {
        self.method.since()
    }
}

pub(crate) fn retry_payment(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RetryPayment,
) -> Result<Outcome, Stop> {
    let RetryPayment { order_id, payment_id, method, marks, request } = command;
    let order = city.order(order_id)?.ok_or(Rejection::OrderUnknown)?;
    let by_staff = person(actor) != Some(order.customer_id);
    if by_staff {
        if !(stamp.level.has(Rule::StaffServeCallers) && order.is_for_guest())
            || method != Method::Cash
        {
            return Err(Rejection::OrderUnknown.into());
        }
        own_or_desk(city, stamp, actor, order_id)?;
    }
    if let Some(payment) = city.payment(payment_id)? {
        let same = payment.order_id == order_id && payment.request == Some(request);
        return repeated(same, payment.created_index);
    }
    let OrderStatus::Pending { pay_by } = order.status else {
        return Err(Rejection::OrderMovedOn { state: order.status.state() }.into());
    };
    if stamp.at >= pay_by {
        return Err(Rejection::TooLate.into());
    }
    check_method(&method)?;
    field::length("/attempts", order.attempts.len() + 1, 1..=ORDER_ATTEMPTS)?;
    cash_allowed(city, stamp, order.customer_id, &method)?;
    // Staff have spoken to a caller, who would look like a new account each time.
    if !by_staff {
        check_cash_limit(city, stamp, (order_id, order.customer_id), &method, order.receipt.total)?;
    }
    // Marks of the earlier attempt still count, so leaving them out does not avoid the fraud rules.
    let marks = marks.or(order.marks);
    check_bans(city, stamp, &marks)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    case.give_up_attempt()?;
    if by_staff {
        // From here on it is like any cash order that staff enter, with the same risk for them.
        case.order_mut().placed_as_pending = false;
    } else {
        let judged = reassess(city, stamp, &order, &order, marks)?;
        if judged.verdict() == FraudVerdict::Deny {
            return judged.deny(city, stamp);
        }
        judged.keep(city, stamp, &mut case)?;
    }
    case.apply_waiting_facts(city)?;
    let whose = (order_id, order.customer_id);
    let amount = order.receipt.total;
    let mut attempt = Payment::open(payment_id, whose, Purpose::Order, method, amount, stamp);
    attempt.request = Some(request);
    case.begin_attempt(attempt);
    if case.payment().status == PaymentStatus::Authorizing {
        case.ask(Work::Authorize { payment_id });
        return Ok(case.yes());
    }
    // Cash orders and free orders count as paid, but a fraud review must still end first.
    case.paid(city)?;
    Ok(case.yes())
}

/// Applies the fraud rules again with the new card or device, or to a changed order.
pub(crate) fn reassess(
    city: &impl View,
    stamp: &Stamp,
    before: &Order,
    order: &Order,
    marks: Marks,
) -> Result<AssessedOrder, Unreadable> {
    let founded = city.city()?.ok_or_else(|| inconsistent("an order has no city"))?;
    let customer = city.account(order.customer_id)?.ok_or_else(|| inconsistent("nobody pays"))?;
    let coupon = order.holds.coupon.map_or(Ok(None), |held| city.coupon(held.coupon_id))?;
    let asked = AssessmentRequest {
        order_id: order.id,
        customer: &customer,
        marks,
        destination: order.destination.as_ref(),
        total: order.receipt.total,
        coupon: coupon.is_some_and(|it| it.invites_fraud()),
        before: Some(before),
    };
    judge(city, &founded, stamp, &asked)
}

impl OrderCase {
    /// Ends the previous attempt. Rejected while the bank has not answered it.
    fn give_up_attempt(&mut self) -> Result<(), Rejection> {
        let status = self.payment().status;
        match status {
            PaymentStatus::Authorizing => Err(Rejection::PaymentOpen),
            PaymentStatus::ActionRequired => {
                self.release_authorization();
                Ok(())
            }
            PaymentStatus::Failed
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            // Captured without being owed, so a refund is under way.
            | PaymentStatus::Captured
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => Ok(()),
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Authorized
            | PaymentStatus::Capturing => Err(Rejection::PaymentMovedOn { status }),
        }
    }

    fn begin_attempt(&mut self, attempt: Payment) {
        let (payment_id, order_id) = (attempt.id, attempt.order_id);
        let before = self.payment().id;
        let order = self.order_mut();
        if order.attempts.is_empty() {
            order.attempts.push(before);
        }
        order.payment_id = payment_id;
        order.attempts.push(payment_id);
        self.next_payment(attempt);
        self.event(Event::PaymentOpened { payment_id, order_id });
    }

    /// Deletes the payment deadline of an unpaid order that has ended.
    pub(crate) fn give_up_payment(&mut self) {
        let order_id = self.order().id;
        if let OrderStatus::Pending { pay_by } = self.order().status {
            self.drop_deadline(pay_by, Due::PayBy(order_id));
        }
    }
}
