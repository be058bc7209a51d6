//! Captures payments, and returns money that was captured without being owed.

use super::{PaymentStatus, Purpose, TipRecipient, Work};
use crate::Rule;
use crate::event::Event;
use crate::ids::RefundId;
use crate::money::Money;
use crate::order::Fault;
use crate::order::case::OrderCase;
use crate::refund::make::NewRefund;
use crate::refund::parts::RefundTarget;
use crate::sealed::Digest;
use crate::view::{Unreadable, View};

impl OrderCase {
    /// Captures some or all of the authorized amount.
    pub(crate) fn capture(&mut self, amount: Money) {
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        self.payment_mut().to_capture = amount;
        self.move_payment(PaymentStatus::Capturing);
        self.ask(Work::Capture { payment_id });
        self.event(Event::PaymentCapturing { payment_id, order_id, amount });
    }

    pub(super) fn captured(
        &mut self,
        city: &impl View,
        amount: Money,
        owed: bool,
    ) -> Result<(), Unreadable> {
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        self.drop_task();
        if owed {
            self.compare_captured(city, amount)?;
        }
        self.book_capture(city, amount, owed)?;
        self.payment_mut().to_capture = amount;
        self.move_payment(PaymentStatus::Captured);
        self.event(Event::PaymentCaptured { payment_id, order_id, amount });
        match self.payment().purpose {
            _ if !owed => {}
            Purpose::Order => {}
            Purpose::Tip { to: TipRecipient::Kitchen } => {
                self.event(Event::KitchenTipped { payment_id, order_id, amount });
            }
            Purpose::Tip { to: TipRecipient::Courier } => {
                let courier_id = self.carrier();
                self.event(Event::CourierTipped { payment_id, order_id, amount, courier_id });
            }
        }
        self.ask_for_refunds(city)
    }

    /// Handles a capture whose amount differs from the requested one: refunds the excess, or
    /// records the shortfall as a debt.
    pub(super) fn correct_captured_amount(
        &mut self,
        city: &impl View,
        owed: Money,
        taken: Money,
    ) -> Result<(), Unreadable> {
        if self.payment().purpose != Purpose::Order {
            return Ok(());
        }
        if taken > owed {
            self.refund_unowed(city, Money(taken.0 - owed.0))?;
        }
        if taken < owed {
            self.owe(city, Money(owed.0 - taken.0))?;
        }
        Ok(())
    }

    /// Returns whether the method may take more than the price, so that a refund of the rest is no
    /// refund of the order.
    pub(crate) fn counts_unowed(&self) -> bool {
        let method = &self.payment().method;
        method.is_at_once() || (method.local().is_some() && self.level().has(Rule::MoneyGate))
    }

    /// Refunds money that nobody owes. The platform bears the cost.
    pub(crate) fn refund_unowed(
        &mut self,
        city: &impl View,
        amount: Money,
    ) -> Result<(), Unreadable> {
        let [first, second] = RefundId::all_unowed(self.payment().id);
        let refund_id = if self.payment().unowed.is_zero() { first } else { second };
        if self.counts_unowed() {
            self.payment_mut().unowed.0 += amount.0;
        }
        let gift = NewRefund {
            refund_id,
            amount,
            lines: Vec::new(),
            target: RefundTarget::Unowed,
            fault: Fault::Platform,
            reason: "taken without being owed".to_owned(),
            request: Digest([0; 32]),
        };
        // The refund is rejected if the order has too many already. The customer's balance then
        // shows what they are owed.
        self.give(city, gift).or_else(|stop| stop.rejection().map(drop))
    }
}
