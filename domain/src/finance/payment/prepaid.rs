//! Payments that are charged at once. While the order runs they are `authorized` like a hold, but
//! the gateway has the money, and the ledger owes it to the customer. The order's end keeps what is
//! owed and refunds the rest.

use super::decline::ALREADY_CAPTURED;
use super::fact::FactEffect;
use super::{GatewayFact, PaymentStatus, Purpose};
use crate::event::Event;
use crate::money::Money;
use crate::mutant::{Mutant, is_planted};
use crate::order::case::OrderCase;
use crate::view::{Unreadable, View};

impl OrderCase {
    /// Applies a report whose meaning differs for such a payment. `None` for all others.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other reports mean the same as for cards")]
    pub(super) fn hear_prepaid(
        &mut self,
        city: &impl View,
        fact: &GatewayFact,
    ) -> Result<Option<FactEffect>, Unreadable> {
        use PaymentStatus::{ActionRequired, Authorized, Authorizing, Failed, Voided, Voiding};
        let status = self.payment().status;
        let amount = match fact {
            _ if !self.payment().method.is_at_once() => return Ok(None),
            // This report lacks the gateway's id, so it waits for the first answer.
            GatewayFact::Captured { .. } if status == Authorizing => return Ok(None),
            GatewayFact::Authorized { amount, .. } | GatewayFact::Captured { amount } => *amount,
            GatewayFact::VoidFailed { reason } if reason == ALREADY_CAPTURED => {
                self.payment().amount
            }
            GatewayFact::Voided if status == Authorized => return Ok(Some(FactEffect::Known)),
            _ => return Ok(None),
        };
        if amount.is_zero()
            || !matches!(status, Authorizing | ActionRequired | Failed | Voiding | Voided)
        {
            return Ok(Some(FactEffect::Known));
        }
        if let GatewayFact::Authorized { gateway_ref, .. } = fact {
            self.payment_mut().gateway_ref = Some(gateway_ref.clone());
        }
        self.payment_mut().action_url = None;
        if !self.is_awaited() || amount != self.payment().amount {
            self.captured(city, amount, false)?;
            if !is_planted(Mutant::LatePaymentKept) {
                self.refund_unowed(city, amount)?;
            }
        } else if self.payment().purpose == Purpose::Order {
            self.book_capture(city, amount, true)?;
            self.authorized(city)?;
        } else {
            self.captured(city, amount, true)?;
        }
        Ok(Some(FactEffect::Moved))
    }

    /// Keeps what is owed of an authorized payment that was charged at once, and refunds the rest.
    pub(crate) fn keep_prepaid(&mut self, city: &impl View, owed: Money) -> Result<(), Unreadable> {
        let (payment_id, order_id, amount) =
            (self.payment().id, self.order().id, self.payment().amount);
        self.payment_mut().to_capture = amount;
        self.move_payment(PaymentStatus::Captured);
        self.event(Event::PaymentCaptured { payment_id, order_id, amount });
        if amount > owed {
            self.refund_unowed(city, Money(amount.0 - owed.0))?;
        }
        self.apply_waiting_facts(city)
    }
}
