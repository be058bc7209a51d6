//! Disputes: the customer's bank withdraws a payment and decides who gets the money.

use super::fact::FactEffect;
use super::{Dispute, DisputeClosed, Payment, PaymentStatus};
use crate::event::Event;
use crate::ledger::LedgerKind;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::view::{Unreadable, View};

impl OrderCase {
    /// Opens a dispute. A payment has at most one at a time.
    pub(super) fn hear_dispute(
        &mut self,
        city: &impl View,
        dispute_id: &str,
        amount: Money,
    ) -> Result<FactEffect, Unreadable> {
        let known = |payment: &Payment| {
            payment.dispute.as_ref().is_some_and(|dispute| dispute.id == dispute_id)
        };
        Ok(match self.payment().status {
            _ if known(self.payment()) => FactEffect::Known,
            PaymentStatus::Captured => {
                let (payment_id, order_id) = (self.payment().id, self.order().id);
                let (id, opened_at) = (dispute_id.to_owned(), self.at());
                self.payment_mut().dispute = Some(Dispute { id, amount, opened_at, closed: None });
                self.move_payment(PaymentStatus::Disputed);
                self.event(Event::PaymentDisputed { payment_id, order_id, amount });
                self.book_dispute(city, LedgerKind::DisputeOpened, amount)?;
                FactEffect::Moved
            }
            PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Authorized
            | PaymentStatus::Capturing
            // Another dispute waits until this one has ended.
            | PaymentStatus::Disputed => FactEffect::Early,
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Failed
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Lost => FactEffect::Known,
        })
    }

    /// Closes a dispute with the bank's decision.
    pub(super) fn hear_dispute_closed(
        &mut self,
        city: &impl View,
        dispute_id: &str,
        won: bool,
    ) -> Result<FactEffect, Unreadable> {
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        let (status, at) = (self.payment().status, self.at());
        let named = self.payment().dispute.as_ref().filter(|dispute| dispute.id == dispute_id);
        let Some(mut dispute) = named.cloned() else {
            // The report about the opening has not arrived yet.
            return Ok(FactEffect::Early);
        };
        if dispute.closed.is_some() || status != PaymentStatus::Disputed {
            return Ok(FactEffect::Known);
        }
        let amount = dispute.amount;
        dispute.closed = Some(DisputeClosed { won, at });
        self.payment_mut().dispute = Some(dispute);
        let (status, what) = match won {
            true => (PaymentStatus::Captured, LedgerKind::DisputeWon),
            false => (PaymentStatus::Lost, LedgerKind::DisputeLost),
        };
        self.move_payment(status);
        self.event(Event::DisputeClosed { payment_id, order_id, won });
        self.book_dispute(city, what, amount)?;
        Ok(FactEffect::Moved)
    }
}
