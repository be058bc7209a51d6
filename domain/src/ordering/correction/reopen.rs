//! Corrects a wrong "delivered". Opposite ledger entries and credit notes cancel the order's end. A
//! card stays charged until the next end, which refunds what is not owed then.

use super::RequestKey;
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::cold::hot_order;
use crate::delivery::{FailReason, StoredProof};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{DeliveryId, OrderId, RefundId};
use crate::ledger::{Holder, LedgerKind, PostingKind, balance_of};
use crate::limits::{CORRECT_DELIVERED_MS, REOPEN_MS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::ending::OrderEnding;
use crate::order::{CancelReason, Fault, OrderStatus, Situation, StepKind};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::paper::Paper;
use crate::payment::PaymentStatus;
use crate::refund::Refund;
use crate::refund::make::{NewRefund, standing_refunds};
use crate::refund::parts::RefundTarget;
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Says what really happened to a delivered order. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectDelivered {
    pub order_id: OrderId,
    pub key: RequestKey,
    pub truth: DeliveryTruth,
    /// Party that bears the loss of an order that was not delivered.
    pub fault: Fault,
    pub reason: String,
}

/// True state of an order that was reported as delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryTruth {
    /// The courier still has the food, and goes on.
    UnderWay,
    /// The food will not arrive.
    NotDelivered,
    /// The customer has the food, and owes its price.
    CashNotCollected,
}

pub(super) fn correct_delivered(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    CorrectDelivered { order_id, key, truth, fault, reason }: CorrectDelivered,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    require_other_judge(city, stamp, actor, &case.parties())?;
    case.begin_correction(key, true)?;
    field::reason(stamp.level, &reason, 1)?;
    let is_undelivered =
        case.order().status == OrderStatus::Completed && truth == DeliveryTruth::NotDelivered;
    if is_undelivered
        && stamp.level.has(Rule::MoneyGate)
        && (case.has_refunds(city)? || !case.price_on_tab().is_zero())
    {
        case.refund_rest(city, key, fault, reason)?;
        return Ok(case.yes());
    }
    if is_undelivered && case.order().is_own_delivery() {
        case.correct_own(city, fault)?;
        return Ok(case.yes());
    }
    let courier_id = case.holder().filter(|_| case.order().status == OrderStatus::Completed);
    let courier_id = courier_id.ok_or_else(|| case.moved_on())?;
    case.require_correctable(city, truth, Holder::CourierCash(courier_id))?;
    let cash = case.take_cash_back(city, Holder::CourierCash(courier_id))?;
    case.step(StepKind::Corrected);
    case.event(Event::DeliveredCorrected {
        order_id,
        courier_id,
        under_way: truth == DeliveryTruth::UnderWay,
    });
    match truth {
        // The recipient owes the shop, and the city passes on only what it has collected.
        DeliveryTruth::CashNotCollected if case.order().is_courier_request() => {
            case.cancel_end(city, fault)?;
            case.put_receipt(city, Default::default())?;
            case.end(city, OrderEnding::Completed, Situation::Completed)?;
        }
        DeliveryTruth::CashNotCollected => case.put_on_tab(city, cash)?,
        DeliveryTruth::UnderWay => {
            case.cancel_end(city, fault)?;
            let courier = city.courier(courier_id)?.filter(|it| it.may_carry());
            case.replace_courier(Arc::unwrap_or_clone(courier.ok_or(Rejection::CourierNotReady)?));
            case.change_courier(|courier| courier.carrying.extend([DeliveryId::of(order_id)]));
            // Reports from before the correction must not end the order again.
            case.change_delivery(|delivery| delivery.fence += 1);
            case.keep(StoredProof::default());
            case.ride_on();
        }
        DeliveryTruth::NotDelivered => {
            let reason = match fault {
                Fault::Courier => Some(FailReason::Lost),
                Fault::Customer => Some(FailReason::CustomerAbsent),
                Fault::Platform => None,
                Fault::Restaurant => return Err(wrong_fault().into()),
            };
            case.cancel_end(city, fault)?;
            case.change_delivery(|delivery| delivery.fail_reason = reason);
            case.dispose();
            case.changes_and_order().0.is_blamed_by_operator = true;
            case.end_undelivered(city)?;
        }
    }
    Ok(case.yes())
}

fn wrong_fault() -> Rejection {
    field::invalid("/fault", "courier, customer or platform")
}

impl OrderCase {
    fn is_unowed(&self, id: RefundId) -> bool {
        self.order().attempts.iter().any(|it| {
            (*it != self.order().payment_id || self.counts_unowed())
                && RefundId::of_unowed(*it) == id
        })
    }

    /// Returns whether a part of the order's price was refunded.
    fn has_refunds(&self, city: &impl View) -> Result<bool, Unreadable> {
        let is_own = |it: &Arc<Refund>| it.payment_id == self.order().payment_id;
        let all = standing_refunds(city, self.order())?;
        Ok(all.into_iter().filter(is_own).any(|it| !self.is_unowed(it.id)))
    }

    /// Makes cash that was not collected a debt of the customer.
    fn put_on_tab(&mut self, city: &impl View, cash: Money) -> Result<(), Unreadable> {
        self.payment_mut().to_capture = Money::ZERO;
        self.move_payment(PaymentStatus::None);
        self.owe(city, cash)?;
        if self.level().has(Rule::MoneyGate) { self.set_off_refunds(city) } else { Ok(()) }
    }

    /// Corrects an undelivered order that has refunds or a debt, which rest on its end. So the end
    /// stays, and the customer is freed from the rest of the price.
    fn refund_rest(
        &mut self,
        city: &impl View,
        key: RequestKey,
        fault: Fault,
        reason: String,
    ) -> Result<(), Stop> {
        let (order_id, till) = (self.order().id, Holder::Restaurant(self.order().payee_id()));
        let (taker, fault) = match self.holder() {
            Some(_) if fault == Fault::Restaurant => return Err(wrong_fault().into()),
            Some(id) => (Holder::CourierCash(id), fault),
            None if !self.order().is_own_delivery() => return Err(self.moved_on()),
            None if fault == Fault::Platform => (till, fault),
            None => (till, Fault::Restaurant),
        };
        self.require_correctable(city, DeliveryTruth::NotDelivered, taker)?;
        let cash = self.take_cash_back(city, taker)?;
        if !cash.is_zero() {
            self.put_on_tab(city, cash)?;
        }
        self.step(StepKind::Corrected);
        if let Some(courier_id) = self.holder() {
            self.event(Event::DeliveredCorrected { order_id, courier_id, under_way: false });
        }
        self.close_claims(city, fault)?;
        self.order_mut().corrections.is_undelivered = true;
        let amount = self.refundable();
        let refund_id = RefundId::derive(order_id.city(), &[&order_id.0, &key.id.0]);
        let (lines, target, request) = (Vec::new(), RefundTarget::Order, key.content);
        let gift = NewRefund { refund_id, amount, lines, target, fault, reason, request };
        if fault == Fault::Customer || self.is_empty(city, &gift)? {
            return Ok(());
        }
        self.give(city, gift)
    }

    fn require_correctable(
        &self,
        city: &impl View,
        truth: DeliveryTruth,
        taker: Holder,
    ) -> Result<(), Stop> {
        let (order, status) = (self.order(), self.payment().status);
        let limit_ms =
            if truth == DeliveryTruth::UnderWay { REOPEN_MS } else { CORRECT_DELIVERED_MS };
        let is_recent = order.ended_at.is_some_and(|at| self.at().ms_since(at) <= limit_ms);
        let has_customer = city.account(order.customer_id)?.is_some_and(|it| it.is_anybody());
        // With the gate, no party can prevent a correction by a tip, a claim or their erasure.
        let has_gate = self.level().has(Rule::MoneyGate);
        let needs_customer = !has_gate || truth == DeliveryTruth::UnderWay;
        if !is_recent || (needs_customer && !has_customer) || order.settlement.is_none() {
            return Err(Rejection::TooLate.into());
        }
        let is_paid = status == PaymentStatus::Captured || order.receipt.total.is_zero();
        let is_cash = status == PaymentStatus::CashCollected;
        let is_owed = truth == DeliveryTruth::NotDelivered && !self.price_on_tab().is_zero();
        if !is_cash && !is_owed && (!is_paid || truth == DeliveryTruth::CashNotCollected) {
            return Err(Rejection::PaymentMovedOn { status }.into());
        }
        let held = balance_of(city, taker)?.amount;
        let is_plain = order.refunds.iter().all(|id| self.is_unowed(*id)) && order.tips.is_empty();
        let rule = if has_gate && truth == DeliveryTruth::UnderWay && self.has_refunds(city)? {
            "an order without refunds: correct it as not delivered"
        } else if !has_gate && !is_plain {
            "an order without refunds and later tips: refund the rest, and adjust the pay"
        } else if order.corrections.pay_refused
            && (truth != DeliveryTruth::CashNotCollected || order.is_courier_request())
        {
            "an order whose pay was not refused: refund it, and adjust the pay"
        } else if is_cash && !order.is_own_delivery() && held < self.payment().to_capture {
            "an order whose cash is not settled: book it back to the courier first"
        } else {
            return Ok(());
        };
        Err(field::invalid("/order_id", rule).into())
    }

    /// Cancels the booking of collected cash, and returns its amount.
    fn take_cash_back(&mut self, city: &impl View, taker: Holder) -> Result<Money, Unreadable> {
        if self.payment().status != PaymentStatus::CashCollected {
            return Ok(Money::ZERO);
        }
        let (cash, mut draft) = (self.payment().to_capture, self.draft(LedgerKind::CashReversed));
        let customer = Holder::Customer(self.order().customer_id);
        draft.owe(customer, taker, PostingKind::Cash, cash);
        self.move_payment(PaymentStatus::CashDue);
        self.book(city, draft).map(|()| cash)
    }

    fn cancel_end(&mut self, city: &impl View, fault: Fault) -> Result<(), Unreadable> {
        self.reverse_end(city)?;
        self.uncount_sale(city)?;
        self.take_stamps_back(city)?;
        self.close_claims(city, fault)?;
        let receipt = self.cancel_papers(city)?.into_iter().next();
        if let Some((_, Paper { recipient: Some(crate::paper::Recipient::Person(buyer)), .. })) =
            receipt
        {
            self.order_mut().buyer = Some(buyer);
        }
        if !self.order().receipt.total.is_zero() {
            self.change_tab(city, |tab| tab.charged_orders = tab.charged_orders.saturating_sub(1))?;
        }
        let order = self.order_mut();
        (order.bill, order.settlement, order.cover, order.ended_at) = (None, None, None, None);
        (order.status, order.corrections.reopened) = (OrderStatus::HandedOff, true);
        Ok(())
    }

    /// Ends a restaurant's own delivery again, as not delivered.
    fn correct_own(&mut self, city: &impl View, fault: Fault) -> Result<(), Stop> {
        let is_platforms = fault == Fault::Platform && self.level().has(Rule::MoneyGate);
        let till = Holder::Restaurant(self.order().payee_id());
        self.require_correctable(city, DeliveryTruth::NotDelivered, till)?;
        self.take_cash_back(city, till)?;
        self.step(StepKind::Corrected);
        if is_platforms {
            self.cancel_end(city, fault)?;
            let ending = OrderEnding::Cancelled(CancelReason::Undeliverable, fault);
            let situation = Situation::Platform { fault, started: true, assigned: false };
            return Ok(self.end(city, ending, situation)?);
        }
        self.cancel_end(city, Fault::Restaurant)?;
        self.fail_own(city, FailReason::Lost)?;
        Ok(())
    }
}

impl Changes {
    /// Notes refused pay on a completed order, since a reversal at feature level 4 takes it again.
    pub(crate) fn note_refused_pay(
        &mut self,
        city: &impl View,
        id: OrderId,
    ) -> Result<(), Unreadable> {
        if let Some(order) = hot_order(city, id)?.filter(|it| it.status == OrderStatus::Completed) {
            let mut order = Arc::unwrap_or_clone(order);
            (order.corrections.pay_refused, order.revision) = (true, self.stamp().index);
            self.write(Write::Order(Arc::new(order)));
        }
        Ok(())
    }
}
