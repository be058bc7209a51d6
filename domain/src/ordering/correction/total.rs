//! Changes the total of a running order. A card gets a new authorization for a higher total, which
//! replaces the old one. So the order still has one payment, and keeps it if the bank declines.

use super::own_or_desk;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{FraudVerdict, Marks, check_bans};
use crate::ids::{OrderId, PaymentId};
use crate::limits::ORDER_ATTEMPTS;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::cash::check_cash_limit;
use crate::order::place::check_method;
use crate::outcome::{Outcome, Stop, repeated};
use crate::payment::retry::reassess;
use crate::payment::{Method, Payment, PaymentStatus, Purpose, Work};
use crate::pricing::Receipt;
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Asks the bank to authorize a higher amount. Allowed for the customer, and for the desk with the
/// order's own card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RaisePayment {
    pub order_id: OrderId,
    pub payment_id: PaymentId,
    pub amount: Money,
    /// Another card. `None` for that of the order.
    pub card: Option<(Method, Marks)>,
}

pub(super) fn raise_payment(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    RaisePayment { order_id, payment_id, amount, card }: RaisePayment,
) -> Result<Outcome, Stop> {
    let (mut case, by_desk) = own_or_desk(city, stamp, actor, order_id)?;
    if let Some(payment) = city.payment(payment_id)? {
        return repeated(
            (payment.order_id, payment.amount) == (order_id, amount),
            payment.created_index,
        );
    }
    case.require_running()?;
    case.require_changeable_payment()?;
    if amount <= case.payment().amount {
        return Ok(Outcome::unchanged(case.order().revision));
    }
    field::amount("/expected_total", amount)?;
    field::length("/attempts", case.order().attempts.len() + 1, 1..=ORDER_ATTEMPTS)?;
    let method = match (card, &case.payment().method) {
        (Some(_), _) if by_desk || case.order().is_for_guest() => {
            return Err(Rejection::Forbidden.into());
        }
        (Some((Method::Cash, _)), _) | (_, Method::Cash) => {
            return Err(
                field::invalid("/payment/method", "a card, for an order paid by card").into()
            );
        }
        (Some((method, marks)), _) => {
            check_method(&method)?;
            method.require_offered(city, stamp)?;
            check_bans(city, stamp, &marks)?;
            if !case.passes_rules(city, stamp, amount, marks.or(case.order().marks))? {
                return Err(Rejection::SupportNeeded.into());
            }
            method
        }
        (None, Method::SingleUse { .. } | Method::Local(_)) => {
            return Err(Rejection::PaymentTooLow { total: amount.0 }.into());
        }
        (None, method @ (Method::Card { .. } | Method::Wallet { .. })) => method.clone(),
    };
    case.drop_raise(city)?;
    let order = case.order_mut();
    order.attempts.push(payment_id);
    order.corrections.raise = Some(payment_id);
    let whose = (order_id, order.customer_id);
    case.next_payment(Payment::open(payment_id, whose, Purpose::Order, method, amount, stamp));
    case.ask(Work::Authorize { payment_id });
    case.event(Event::PaymentOpened { payment_id, order_id });
    Ok(case.yes())
}

impl OrderCase {
    fn require_changeable_payment(&self) -> Result<(), Rejection> {
        let status = self.payment().status;
        let is_open = matches!(
            status,
            PaymentStatus::None | PaymentStatus::CashDue | PaymentStatus::Authorized
        );
        if is_open { Ok(()) } else { Err(Rejection::PaymentMovedOn { status }) }
    }

    /// Checks that the sender has seen the new total, and that the payment covers it.
    pub(super) fn agree(
        &self,
        city: &impl View,
        stamp: &Stamp,
        receipt: &Receipt,
        expected: Option<Money>,
    ) -> Result<(), Stop> {
        self.require_changeable_payment()?;
        if expected != Some(receipt.total) {
            return Err(Rejection::PriceChanged { receipt: Box::new(receipt.clone()) }.into());
        }
        let (order, payment) = (self.order(), self.payment());
        let asked = order.open_addition().and_then(|it| receipt.with_lines(&it.lines));
        let total = asked.map_or(receipt.total, |it| it.total);
        if total <= payment.amount {
            return Ok(());
        }
        if payment.method != Method::Cash {
            return Err(Rejection::PaymentTooLow { total: total.0 }.into());
        }
        if order.is_for_guest() {
            return Ok(());
        }
        check_cash_limit(city, stamp, (order.id, order.customer_id), &payment.method, total)
    }

    /// Adds the order's door and these marks to the fraud histories. Returns whether the rules
    /// would let an order with this total pass.
    pub(super) fn passes_rules(
        &mut self,
        city: &impl View,
        stamp: &Stamp,
        total: Money,
        marks: Marks,
    ) -> Result<bool, Stop> {
        if self.order().is_for_guest() {
            return Ok(true);
        }
        let mut order = self.order().clone();
        order.receipt.total = total;
        let before = city.order(order.id)?.ok_or(Rejection::OrderUnknown)?;
        let judged = reassess(city, stamp, &before, &order, marks)?;
        let passes = !matches!(judged.verdict(), FraudVerdict::Deny | FraudVerdict::Review);
        judged.keep_traces(self);
        Ok(passes)
    }

    /// Makes the payment that was just authorized the order's own, and releases the one before.
    pub(crate) fn finish_raise(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let (payment_id, total) = (self.payment().id, self.order().receipt.total);
        self.payment_mut().to_capture = total;
        let order = self.order_mut();
        order.corrections.raise = None;
        let before = std::mem::replace(&mut order.payment_id, payment_id);
        self.release_other(city, before)
    }

    /// Gives up a higher authorization. If the bank still grants it, it is released then.
    pub(super) fn drop_raise(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.order_mut().corrections.raise.take().map_or(Ok(()), |id| self.release_other(city, id))
    }
}
