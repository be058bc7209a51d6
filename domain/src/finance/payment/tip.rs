//! Tips after an order, each a payment of its own.

use super::{Method, Payment, Purpose, TipRecipient, Work};
use crate::authority::person;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, PaymentId};
use crate::limits::{AMOUNT, ORDER_TIPS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::place::check_method;
use crate::order::tip_limit::{check_tip_limit, tipped};
use crate::order::{Order, OrderState};
use crate::outcome::{Outcome, Stop, repeated};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Tips the courier or the kitchen of a completed order within the allowed time. Allowed only for
/// the customer of the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TipOrder {
    /// Id of the tip's payment, derived from the customer and the request's idempotency key, so
    /// that a retry has the same id.
    pub payment_id: PaymentId,
    pub order_id: OrderId,
    pub amount: Money,
    pub to: TipRecipient,
    pub method: Method,
    pub request: Digest,
}

impl TipOrder {
    pub(crate) fn since(&self) -> crate::Level {
        self.method.since()
    }
}

pub(crate) fn tip_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TipOrder,
) -> Result<Outcome, Stop> {
    let TipOrder { payment_id, order_id, amount, to, method, request } = command;
    let order = city.order(order_id)?;
    let order = order
        .filter(|order| person(actor) == Some(order.customer_id))
        .ok_or(Rejection::OrderUnknown)?;
    if let Some(payment) = city.payment(payment_id)? {
        let same = payment.order_id == order_id && payment.request == Some(request);
        return repeated(same, payment.created_index);
    }
    let state = order.status.state();
    if state != OrderState::Completed {
        return Err(Rejection::OrderMovedOn { state }.into());
    }
    check(&order, amount, to, &method)?;
    method.require_offered(city, stamp)?;
    let whose = (order_id, order.customer_id);
    let mut tip = Payment::open(payment_id, whose, Purpose::Tip { to }, method, amount, stamp);
    tip.request = Some(request);
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let since = order.ended_at.map_or(0, |ended| stamp.at.ms_since(ended));
    if since > case.rules().tip_ms {
        return Err(Rejection::TooLate.into());
    }
    check_tip_limit(city, stamp, order.placed_receipt(), tipped(city, &order)?, amount)?;
    case.order_mut().tips.push(payment_id);
    case.next_payment(tip);
    case.ask(Work::Authorize { payment_id });
    case.event(Event::PaymentOpened { payment_id, order_id });
    Ok(case.yes())
}

fn check(order: &Order, amount: Money, to: TipRecipient, method: &Method) -> Result<(), Rejection> {
    field::number("/amount", amount.0, 1..=AMOUNT)?;
    field::length("/tips", order.tips.len() + 1, 1..=ORDER_TIPS)?;
    check_method(method)?;
    if *method == Method::Cash {
        return Err(field::invalid("/payment/method", "card or wallet"));
    }
    if to == TipRecipient::Courier && order.delivery_id.is_none() {
        return Err(field::invalid("/to", "kitchen, for pickup orders"));
    }
    Ok(())
}
