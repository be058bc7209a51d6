//! Applies the gateway's reports about payments. They come from its answers, its webhooks and the
//! periodic reconciliation.
//!
//! Reports can arrive in any order. Each one changes the payment, is known already, or is too early
//! and waits in the payment until it applies. Money that nobody owes is returned: an authorization
//! is voided and a capture refunded.

use super::decline::is_by_the_bank;
use super::{PaymentStatus, Purpose, Work};
use crate::Rule;
use crate::event::Event;
use crate::field;
use crate::fraud::CounterKind;
use crate::ids::RefundId;
use crate::limits::{AMOUNT, TOKEN_LETTERS, URL_LETTERS, WAITING_FACTS};
use crate::money::Money;
use crate::order::OrderStatus;
use crate::order::case::OrderCase;
use crate::refund::RefundStatus;
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// A report about a payment at the gateway.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GatewayFact {
    /// The amount is authorized.
    Authorized { gateway_ref: String, amount: Money },
    /// The customer must confirm the payment with their bank at this address.
    ActionRequired { gateway_ref: String, url: String },
    /// The bank declined the payment.
    Declined { reason: String },
    /// The amount was captured.
    Captured { amount: Money },
    /// The capture failed for good.
    CaptureFailed { reason: String },
    /// The authorization was released.
    Voided,
    /// There was no authorization to release.
    VoidFailed { reason: String },
    /// The customer has received the refund.
    Refunded { refund_id: RefundId },
    /// The refund failed for good.
    RefundFailed { refund_id: RefundId },
    /// The customer's bank has withdrawn the money for a dispute.
    DisputeOpened { dispute_id: String, amount: Money },
    /// The bank has decided the dispute. `won` means that the platform keeps the money.
    DisputeClosed { dispute_id: String, won: bool },
}

/// Effect of a gateway's report on the payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FactEffect {
    /// The report changed the payment.
    Moved,
    /// The report changes nothing, for example because it is a repeat.
    Known,
    /// The report is too early and will be applied later.
    Early,
}

impl GatewayFact {
    /// Checks the length of texts and the range of amounts.
    pub(super) fn check(&self) -> Result<(), Rejection> {
        let reason = |reason: &str| field::letters("/fact/reason", reason, 0..=TOKEN_LETTERS);
        let name = |name: &str| field::letters("/fact/gateway_ref", name, 0..=TOKEN_LETTERS);
        let amount = |amount: Money| field::number("/fact/amount", amount.0, 0..=AMOUNT);
        let dispute = |id: &str| field::letters("/fact/dispute_id", id, 1..=TOKEN_LETTERS);
        match self {
            Self::Authorized { gateway_ref, amount: how_much } => {
                name(gateway_ref).and_then(|()| amount(*how_much))
            }
            Self::ActionRequired { gateway_ref, url } => {
                name(gateway_ref)?;
                field::letters("/fact/url", url, 1..=URL_LETTERS)
            }
            Self::Declined { reason: why }
            | Self::CaptureFailed { reason: why }
            | Self::VoidFailed { reason: why } => reason(why),
            Self::Captured { amount: how_much } => amount(*how_much),
            Self::DisputeOpened { dispute_id, amount: how_much } => {
                dispute(dispute_id).and_then(|()| amount(*how_much))
            }
            Self::DisputeClosed { dispute_id, .. } => dispute(dispute_id),
            Self::Voided | Self::Refunded { .. } | Self::RefundFailed { .. } => Ok(()),
        }
    }
}

impl OrderCase {
    /// Applies a gateway's report to the payment, then any stored reports that had arrived too
    /// early.
    pub(crate) fn learn(&mut self, city: &impl View, fact: GatewayFact) -> Result<(), Unreadable> {
        match self.apply_fact(city, &fact)? {
            FactEffect::Moved => self.apply_waiting_facts(city),
            FactEffect::Known => Ok(()),
            FactEffect::Early => {
                let waiting = &self.payment().waiting;
                if !waiting.contains(&fact) && waiting.len() < WAITING_FACTS {
                    self.payment_mut().waiting.push(fact);
                }
                Ok(())
            }
        }
    }

    /// Applies reports that were too early, now that the payment has changed.
    pub(crate) fn apply_waiting_facts(&mut self, city: &impl View) -> Result<(), Unreadable> {
        // Ends, because each round applies at least one of a few reports.
        while !self.payment().waiting.is_empty() {
            let mut moved = false;
            for fact in std::mem::take(&mut self.payment_mut().waiting) {
                match self.apply_fact(city, &fact)? {
                    FactEffect::Moved => moved = true,
                    FactEffect::Known => {}
                    FactEffect::Early => self.payment_mut().waiting.push(fact),
                }
            }
            if !moved {
                break;
            }
        }
        Ok(())
    }

    fn apply_fact(
        &mut self,
        city: &impl View,
        fact: &GatewayFact,
    ) -> Result<FactEffect, Unreadable> {
        // Cash payments have no reports from a gateway.
        if matches!(
            self.payment().status,
            PaymentStatus::None | PaymentStatus::CashDue | PaymentStatus::CashCollected
        ) {
            return Ok(FactEffect::Known);
        }
        if let Some(effect) = self.hear_prepaid(city, fact)? {
            return Ok(effect);
        }
        match fact {
            GatewayFact::Authorized { gateway_ref, amount } => {
                self.hear_authorized(city, gateway_ref, *amount)
            }
            GatewayFact::ActionRequired { gateway_ref, url } => {
                Ok(self.hear_action(gateway_ref, url))
            }
            GatewayFact::Declined { reason } => self.hear_declined(city, reason),
            GatewayFact::Captured { amount } => self.hear_captured(city, *amount),
            GatewayFact::CaptureFailed { reason } => self.hear_capture_failed(city, reason),
            GatewayFact::Voided => Ok(self.hear_voided()),
            GatewayFact::VoidFailed { reason } => Ok(self.hear_void_failed(reason)),
            GatewayFact::Refunded { refund_id } => self.hear_refund(city, *refund_id, true),
            GatewayFact::RefundFailed { refund_id } => self.hear_refund(city, *refund_id, false),
            GatewayFact::DisputeOpened { dispute_id, amount } => {
                self.hear_dispute(city, dispute_id, *amount)
            }
            GatewayFact::DisputeClosed { dispute_id, won } => {
                self.hear_dispute_closed(city, dispute_id, *won)
            }
        }
    }

    /// Applies an authorization. Voids it if the order has ended, if another attempt has replaced
    /// it, or if the amount is too low.
    fn hear_authorized(
        &mut self,
        city: &impl View,
        gateway_ref: &str,
        amount: Money,
    ) -> Result<FactEffect, Unreadable> {
        match self.payment().status {
            PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            // The gateway authorized a payment that was given up already.
            | PaymentStatus::Failed
            | PaymentStatus::Voided => {}
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Authorized
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voiding
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => return Ok(FactEffect::Known),
        }
        let enough = amount >= self.payment().amount;
        let awaited = self.is_awaited();
        let payment = self.payment_mut();
        payment.gateway_ref = Some(gateway_ref.to_owned());
        payment.action_url = None;
        if awaited && !enough {
            payment.decline = Some("authorized_too_little".to_owned());
        }
        if !awaited || !enough {
            self.release_authorization();
            return Ok(FactEffect::Moved);
        }
        self.authorized(city).map(|()| FactEffect::Moved)
    }

    /// Lets the order or the tip that has waited for this payment go on.
    pub(super) fn authorized(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.drop_task();
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        self.move_payment(PaymentStatus::Authorized);
        self.event(Event::PaymentAuthorized { payment_id, order_id });
        match self.payment().purpose {
            Purpose::Tip { .. } => self.capture(self.payment().amount),
            Purpose::Order if self.order().corrections.raise == Some(payment_id) => {
                self.finish_raise(city)?
            }
            Purpose::Order => self.paid(city)?,
        }
        Ok(())
    }

    /// Whether an order or a tip still waits for the payment to be authorized.
    pub(super) fn is_awaited(&self) -> bool {
        let payment = self.payment();
        let asked =
            matches!(payment.status, PaymentStatus::Authorizing | PaymentStatus::ActionRequired);
        asked
            && match payment.purpose {
                Purpose::Tip { .. } => payment.to_capture > Money::ZERO,
                Purpose::Order if self.order().corrections.raise == Some(payment.id) => true,
                Purpose::Order => {
                    payment.id == self.order().payment_id
                        && matches!(self.order().status, OrderStatus::Pending { .. })
                }
            }
    }

    /// Stores the address for the confirmation. The leader asks the gateway until the customer has
    /// confirmed.
    fn hear_action(&mut self, gateway_ref: &str, url: &str) -> FactEffect {
        match self.payment().status {
            PaymentStatus::Authorizing => {}
            // The gateway sent a new address.
            PaymentStatus::ActionRequired if self.payment().action_url.as_deref() != Some(url) => {
                self.payment_mut().action_url = Some(url.to_owned());
                return FactEffect::Moved;
            }
            PaymentStatus::ActionRequired
            | PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Failed
            | PaymentStatus::Authorized
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => return FactEffect::Known,
        }
        let awaited = self.is_awaited();
        self.payment_mut().gateway_ref = Some(gateway_ref.to_owned());
        if !awaited {
            self.release_authorization();
            return FactEffect::Moved;
        }
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        self.payment_mut().action_url = Some(url.to_owned());
        self.move_payment(PaymentStatus::ActionRequired);
        self.ask(Work::Confirm { payment_id });
        self.event(Event::PaymentActionRequired { payment_id, order_id });
        FactEffect::Moved
    }

    /// Applies a decline. The order waits for another attempt until its deadline.
    fn hear_declined(&mut self, city: &impl View, reason: &str) -> Result<FactEffect, Unreadable> {
        Ok(match self.payment().status {
            PaymentStatus::Authorizing | PaymentStatus::ActionRequired => {
                self.fail(reason);
                let is_about_a_card =
                    is_by_the_bank(reason) && self.payment().method.local().is_none();
                if !self.level().has(Rule::OnlyBankDeclinesCount) || is_about_a_card {
                    self.count(city, CounterKind::Declines)?;
                }
                FactEffect::Moved
            }
            // A card was declined before the customer chose another payment, and the report arrived
            // later.
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Failed
            | PaymentStatus::Authorized
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => FactEffect::Known,
        })
    }

    fn hear_captured(&mut self, city: &impl View, amount: Money) -> Result<FactEffect, Unreadable> {
        match self.payment().status {
            PaymentStatus::Capturing => {
                let owed = self.payment().to_capture;
                self.captured(city, amount, true)?;
                self.correct_captured_amount(city, owed, amount)?;
                Ok(FactEffect::Moved)
            }
            PaymentStatus::Voiding | PaymentStatus::Voided | PaymentStatus::Failed
                if amount == Money::ZERO =>
            {
                Ok(FactEffect::Known)
            }
            // Captured without being owed, so it is refunded.
            PaymentStatus::Voiding | PaymentStatus::Voided | PaymentStatus::Failed => {
                self.captured(city, amount, false)?;
                self.refund_unowed(city, amount)?;
                Ok(FactEffect::Moved)
            }
            PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Authorized => Ok(FactEffect::Early),
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Captured
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => Ok(FactEffect::Known),
        }
    }

    /// Records that the authorized amount cannot be captured. It becomes a debt of the customer.
    fn hear_capture_failed(
        &mut self,
        city: &impl View,
        reason: &str,
    ) -> Result<FactEffect, Unreadable> {
        if self.payment().status != PaymentStatus::Capturing {
            return Ok(FactEffect::Known);
        }
        let owed = self.payment().to_capture;
        self.fail_refunds(city)?;
        self.fail(reason);
        if self.payment().purpose == Purpose::Order && owed > Money::ZERO {
            self.owe(city, owed)?;
        }
        Ok(FactEffect::Moved)
    }

    fn hear_voided(&mut self) -> FactEffect {
        match self.payment().status {
            PaymentStatus::Voiding => {
                let (payment_id, order_id) = (self.payment().id, self.order().id);
                self.drop_task();
                self.move_payment(PaymentStatus::Voided);
                self.event(Event::PaymentVoided { payment_id, order_id });
                FactEffect::Moved
            }
            // Nobody requested this: the gateway released an expired authorization.
            PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Authorized => {
                self.fail("voided_by_gateway");
                FactEffect::Moved
            }
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::CashCollected
            | PaymentStatus::Failed
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => FactEffect::Known,
        }
    }

    fn hear_void_failed(&mut self, reason: &str) -> FactEffect {
        if self.payment().status != PaymentStatus::Voiding {
            return FactEffect::Known;
        }
        self.fail(reason);
        FactEffect::Moved
    }

    fn hear_refund(
        &mut self,
        city: &impl View,
        refund_id: RefundId,
        done: bool,
    ) -> Result<FactEffect, Unreadable> {
        let refund = city.refund(refund_id)?;
        let Some(refund) = refund.filter(|refund| refund.payment_id == self.payment().id) else {
            return Ok(FactEffect::Known);
        };
        match (refund.status, self.payment().status) {
            // The refund must wait until the capture is confirmed.
            (RefundStatus::Pending, PaymentStatus::Capturing) => Ok(FactEffect::Early),
            // Banks return refunds days later if the account does not accept them.
            (RefundStatus::Done, _) if done => Ok(FactEffect::Known),
            (RefundStatus::Pending | RefundStatus::Done, _) => {
                self.refund_answered(city, refund_id, done)?;
                Ok(FactEffect::Moved)
            }
            (RefundStatus::Failed | RefundStatus::ByHand, _) => Ok(FactEffect::Known),
        }
    }

    /// Sends the paid order to the kitchen, unless it waits for a fraud review.
    pub(super) fn paid(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.give_up_payment();
        if self.order().held_until.is_some() {
            return Ok(());
        }
        self.show(city)
    }

    fn fail(&mut self, reason: &str) {
        let (payment_id, order_id) = (self.payment().id, self.order().id);
        self.drop_task();
        let payment = self.payment_mut();
        payment.to_capture = Money::ZERO;
        payment.action_url = None;
        payment.decline = Some(reason.to_owned());
        self.move_payment(PaymentStatus::Failed);
        self.event(Event::PaymentFailed { payment_id, order_id });
    }
}
