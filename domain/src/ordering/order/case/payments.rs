//! Stores the payments of an order, of which one is loaded at a time.

use super::OrderCase;
use crate::deadline::Due;
use crate::ids::PaymentId;
use crate::money::Money;
use crate::outcome::Write;
use crate::payment::{Payment, PaymentStatus};
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl OrderCase {
    /// Continues with another payment of the same order, and writes the previous one.
    pub(crate) fn next_payment(&mut self, payment: Payment) {
        self.write_payment();
        self.payment = payment;
        self.touched.payment = true;
        self.money_was = None;
    }

    /// Releases the authorization of another payment of this order, if it has one or awaits one.
    pub(crate) fn release_other(
        &mut self,
        city: &impl View,
        id: PaymentId,
    ) -> Result<(), Unreadable> {
        let holds = |it: &Arc<Payment>| {
            matches!(it.status, PaymentStatus::Authorized | PaymentStatus::ActionRequired)
        };
        let Some(other) = city.payment(id)?.filter(holds) else { return Ok(()) };
        let own = std::mem::replace(&mut self.payment, Arc::unwrap_or_clone(other));
        let before = (own, self.money_was.take(), self.touched.payment);
        if self.payment.method.is_at_once() && self.payment.status == PaymentStatus::Authorized {
            self.keep_prepaid(city, Money::ZERO)?;
        } else {
            self.release_authorization();
        }
        self.write_payment();
        (self.payment, self.money_was, self.touched.payment) = before;
        Ok(())
    }

    /// Writes the payment, and sets the deadline that alerts operators if it makes no progress.
    pub(super) fn write_payment(&mut self) {
        if !self.touched.payment {
            return;
        }
        let patience = self.payment.patience(&self.rules);
        let now = Some((self.payment.status, patience));
        if now != self.money_was {
            let payment_id = self.payment.id;
            if let Some(before) = self.payment.stuck_at.take() {
                self.drop_deadline(before, Due::MoneyStuck(payment_id));
            }
            if let Some(patience) = patience {
                let stuck_at = self.at().plus_ms(patience);
                self.payment.stuck_at = Some(stuck_at);
                self.set_deadline(stuck_at, Due::MoneyStuck(payment_id));
            }
        }
        self.payment.revision = self.revision();
        self.changes.write(Write::Payment(Arc::new(self.payment.clone())));
    }
}
