//! Applies the gateway's reports about refunds.

use super::{Refund, RefundStatus};
use crate::Rule;
use crate::event::Event;
use crate::ids::RefundId;
use crate::ledger::refund::RefundDirection;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::Write;
use crate::payment::{DifferenceKind, PaymentStatus, RecordDifference, Work};
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl OrderCase {
    /// Applies a report: the refund succeeded or failed, or the customer's bank returned it.
    pub(crate) fn refund_answered(
        &mut self,
        city: &impl View,
        refund_id: RefundId,
        done: bool,
    ) -> Result<(), Unreadable> {
        let Some(refund) = city.refund(refund_id)? else { return Ok(()) };
        let (order_id, amount, was) = (self.order().id, refund.amount, refund.status);
        match (was, done) {
            (RefundStatus::Pending, _) | (RefundStatus::Done, false) => {}
            (RefundStatus::Done, true) | (RefundStatus::Failed | RefundStatus::ByHand, _) => {
                return Ok(());
            }
        }
        if let Some(work_id) = refund.work {
            self.write(Write::DropWork(work_id));
        }
        let status = if done { RefundStatus::Done } else { RefundStatus::Failed };
        let revision = self.revision();
        let refund = Refund { status, revision, work: None, ..Arc::unwrap_or_clone(refund) };
        let before = self.payment().refunded;
        if done {
            self.book_refund(city, &refund, RefundDirection::Back, false, before)?;
        } else if was == RefundStatus::Done {
            self.book_refund(city, &refund, RefundDirection::Returned, false, before)?;
        }
        if !done {
            self.undo_reversals(city, &refund)?;
        }
        self.write(Write::Refund(Arc::new(refund)));
        let payment = self.payment_mut();
        if was == RefundStatus::Done {
            payment.refunded.0 = payment.refunded.0.saturating_sub(amount.0);
        } else {
            payment.refunding.0 = payment.refunding.0.saturating_sub(amount.0);
        }
        if done {
            payment.refunded.0 = payment.refunded.0.saturating_add(amount.0);
            self.event(Event::RefundDone { refund_id, order_id, amount });
        } else {
            self.event(Event::RefundFailed { refund_id, order_id });
            self.tell_of_failed_refund(city, refund_id, amount)?;
        }
        Ok(())
    }

    /// Gives operators a task, since the customer still waits for this money.
    fn tell_of_failed_refund(
        &mut self,
        city: &impl View,
        refund_id: RefundId,
        amount: Money,
    ) -> Result<(), Unreadable> {
        use PaymentStatus::{Captured, Disputed, Lost};
        let (payment_id, currency) = (self.payment().id, crate::books::founded(city)?.currency);
        let failed = format!(
            "the refund of {} {} has failed",
            amount.in_units(currency.as_str()),
            currency.as_str()
        );
        let (kind, ours) = (DifferenceKind::Refused, "refund".to_owned());
        let has_gate = self.level().has(Rule::MoneyGate);
        let was_paid = matches!(self.payment().status, Captured | Disputed | Lost);
        if (self.payment().method.is_at_once() || (has_gate && was_paid))
            && RefundId::all_unowed(payment_id).contains(&refund_id)
        {
            self.payment_mut().unreturned.0 += amount.0;
            let theirs = format!(
                "{failed}. Transfer it to the customer from your bank, then close this task: that \
                 books the transfer"
            );
            return self.differ(city, kind, ours, theirs);
        }
        if !was_paid || !has_gate {
            return Ok(());
        }
        let theirs = format!(
            "{failed}, and the customer has not got it. Refund the order again or give a voucher, \
             then close this task"
        );
        let (gateway_ref, payment_id) = (refund_id.to_string(), Some(payment_id));
        self.make_task(city, RecordDifference { gateway_ref, payment_id, kind, ours, theirs })
    }

    /// Sends the gateway the refunds that had to wait until the payment was captured.
    pub(crate) fn ask_for_refunds(&mut self, city: &impl View) -> Result<(), Unreadable> {
        for refund in self.pending_refunds(city)? {
            self.ask_for_refund(Arc::unwrap_or_clone(refund));
        }
        Ok(())
    }

    /// Queues a request to the payment gateway for this refund, and stores the refund.
    pub(super) fn ask_for_refund(&mut self, mut refund: Refund) {
        let (payment_id, refund_id) = (refund.payment_id, refund.id);
        refund.work = Some(self.work(Work::Refund { payment_id, refund_id }));
        refund.revision = self.revision();
        self.write(Write::Refund(Arc::new(refund)));
    }

    /// Marks the waiting refunds as failed, because the payment was not captured.
    pub(crate) fn fail_refunds(&mut self, city: &impl View) -> Result<(), Unreadable> {
        for refund in self.pending_refunds(city)? {
            self.refund_answered(city, refund.id, false)?;
        }
        Ok(())
    }

    fn pending_refunds(&self, city: &impl View) -> Result<Vec<Arc<Refund>>, Unreadable> {
        let mut pending = Vec::new();
        for refund_id in &self.order().refunds {
            let mine = |refund: &Arc<Refund>| {
                refund.status == RefundStatus::Pending && refund.payment_id == self.payment().id
            };
            pending.extend(city.refund(*refund_id)?.filter(mine));
        }
        Ok(pending)
    }
}
