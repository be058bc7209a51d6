//! Creates refunds.

use super::parts::{PaidItem, RefundTarget, gross_of};
use super::{Refund, RefundStatus};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::claim::make::price_of;
use crate::claim::{ClaimLine, ClaimStatus};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::CounterKind;
use crate::ids::{OrderId, PaymentId, RefundId};
use crate::ledger::refund::RefundDirection;
use crate::level::Level;
use crate::limits::{AMOUNT, ORDER_REFUNDS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Fault, Order, StepKind};
use crate::outcome::{Outcome, Stop, Write, repeated};
use crate::payment::PaymentStatus;
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Refunds an amount, order lines, fees or a tip. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOrder {
    pub refund_id: RefundId,
    pub order_id: OrderId,
    pub what: RefundContent,
    pub fault: Fault,
    pub reason: String,
    pub request: Digest,
}

/// Content of a refund.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RefundContent {
    Amount(Money),
    /// Refunds order lines. Their price comes from the stored receipt, with tax and discount in
    /// proportion.
    Lines(Vec<ClaimLine>),
    /// Refunds fees. `None` for all that are left.
    Fees {
        amount: Option<Money>,
    },
    /// Refunds the tip in a payment of the order, at the cost of its recipient. `None` for all that
    /// is left of it.
    Tip {
        payment_id: PaymentId,
        amount: Option<Money>,
    },
}

impl RefundOrder {
    pub(crate) fn since(&self) -> Level {
        match self.what {
            RefundContent::Amount(_) | RefundContent::Lines(_) => Level::ONE,
            RefundContent::Fees { .. } | RefundContent::Tip { .. } => Level::THREE,
        }
    }
}

pub(crate) fn refund_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RefundOrder,
) -> Result<Outcome, Stop> {
    let RefundOrder { refund_id, order_id, what, fault, reason, request } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    if let Some(refund) = city.refund(refund_id)? {
        return repeated(
            refund.order_id == order_id && refund.request == request,
            refund.made_index,
        );
    }
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    require_other_judge(city, stamp, actor, &case.parties())?;
    let (amount, lines, target) = match what {
        RefundContent::Amount(amount) => (amount, Vec::new(), RefundTarget::Order),
        RefundContent::Lines(lines) => {
            let mut amount = price_of(&case.order().receipt, &given_back(city, &case)?, &lines)?;
            if stamp.level.has(Rule::RefundSplits) && case.refundable() >= amount {
                // After a refund by amount, the rest must not come from fees and tip.
                amount = amount.min(gross_of(&case.unrefunded(city)?.0, PaidItem::is_dish));
            }
            (amount, lines.clone(), RefundTarget::Lines(lines))
        }
        RefundContent::Fees { amount } => {
            (amount_of(city, &case, &RefundTarget::Fees, amount)?, Vec::new(), RefundTarget::Fees)
        }
        RefundContent::Tip { payment_id, amount } => {
            let order = case.order();
            let is_known = order.payment_id == payment_id || order.tips.contains(&payment_id);
            let rule = "the id of a tip of this order, or of the order's own payment";
            let payment = city.payment(payment_id)?.filter(|_| is_known);
            let payment = payment.ok_or_else(|| field::invalid("/tip", rule))?;
            case = OrderCase::of_payment(city, stamp, payment)?.ok_or(Rejection::OrderUnknown)?;
            (amount_of(city, &case, &RefundTarget::Tip, amount)?, Vec::new(), RefundTarget::Tip)
        }
    };
    let is_tip = target == RefundTarget::Tip;
    let gift = NewRefund { refund_id, amount, lines, target, fault, reason, request };
    if stamp.level.has(Rule::RefundSplits)
        && !gift.lines.is_empty()
        && case.is_empty(city, &gift)?
    {
        return Err(Rejection::OverCaptured { left: 0 }.into());
    }
    case.give(city, gift)?;
    if !is_tip {
        case.judge_refund(city, fault)?;
    }
    Ok(case.yes())
}

/// Checks an amount against what is left of the fees or the tip. `None` stands for all of it.
fn amount_of(
    city: &impl View,
    case: &OrderCase,
    target: &RefundTarget,
    wanted: Option<Money>,
) -> Result<Money, Stop> {
    let left =
        gross_of(&case.unrefunded(city)?.0, |item| target.names(item)).min(case.refundable());
    let amount = wanted.unwrap_or(left);
    if amount > left || left == Money::ZERO {
        return Err(Rejection::OverCaptured { left: left.0 }.into());
    }
    Ok(amount)
}

/// Refunds of the order and its tips, except failed ones.
pub(crate) fn standing_refunds(
    city: &impl View,
    order: &Order,
) -> Result<Vec<Arc<Refund>>, Unreadable> {
    let mut refunds = Vec::new();
    for refund_id in &order.refunds {
        refunds.extend(city.refund(*refund_id)?.filter(|it| it.status != RefundStatus::Failed));
    }
    Ok(refunds)
}

/// Order lines that were refunded, except by failed refunds.
pub(crate) fn refunded_lines(
    city: &impl View,
    case: &OrderCase,
) -> Result<Vec<ClaimLine>, Unreadable> {
    Ok(standing_refunds(city, case.order())?.iter().flat_map(|it| &it.lines).copied().collect())
}

/// Order lines that were refunded, by operators or through claims.
pub(super) fn given_back(city: &impl View, case: &OrderCase) -> Result<Vec<ClaimLine>, Unreadable> {
    let mut lines = refunded_lines(city, case)?;
    for claim_id in &case.order().claims {
        let Some(claim) = city.claim(*claim_id)? else { continue };
        let ClaimStatus::Settled { refund_id, .. } = claim.status else { continue };
        let refund = refund_id.map(|id| city.refund(id)).transpose()?.flatten();
        let has_failed = refund.is_some_and(|it| it.status == RefundStatus::Failed);
        if !(has_failed && case.level().has(Rule::MoneyGate)) {
            lines.extend_from_slice(&claim.lines);
        }
    }
    Ok(lines)
}

/// Data of a new refund.
#[derive(Debug)]
pub(crate) struct NewRefund {
    pub(crate) refund_id: RefundId,
    pub(crate) amount: Money,
    /// Refunded order lines. Empty for a refund by amount, and for claims, which store their own
    /// lines.
    pub(crate) lines: Vec<ClaimLine>,
    pub(crate) target: RefundTarget,
    pub(crate) fault: Fault,
    pub(crate) reason: String,
    pub(crate) request: Digest,
}

impl OrderCase {
    /// Sum of completed and pending refunds of the order.
    pub(crate) fn gone(&self) -> Money {
        Money(self.payment().refunded.0.saturating_add(self.payment().refunding.0))
    }

    /// Charged amount that has not been refunded, and is not being refunded.
    pub(crate) fn refundable(&self) -> Money {
        let payment = self.payment();
        match payment.status {
            PaymentStatus::Capturing | PaymentStatus::Captured | PaymentStatus::CashCollected => {
                Money(
                    payment
                        .to_capture
                        .0
                        .saturating_sub(self.gone().0 + payment.unreturned.0)
                        .max(0),
                )
            }
            PaymentStatus::None => Money((self.price_on_tab().0 - self.gone().0).max(0)),
            // Nothing was charged, or the bank decides about the money.
            PaymentStatus::CashDue
            | PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Failed
            | PaymentStatus::Authorized
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => Money::ZERO,
        }
    }

    /// Amount that a refund would return to the order's voucher.
    pub(crate) fn voucher_share(
        &self,
        city: &impl View,
        gift: &NewRefund,
    ) -> Result<Money, Unreadable> {
        let split = self.held_voucher(city)?.map_or(Ok(None), |_| self.split(city, gift))?;
        Ok(split.map_or(Money::ZERO, |it| it.voucher_back))
    }

    /// Whether a refund would return neither money nor a share of a voucher.
    pub(crate) fn is_empty(&self, city: &impl View, gift: &NewRefund) -> Result<bool, Unreadable> {
        Ok(gift.amount.is_zero() && self.voucher_share(city, gift)?.is_zero())
    }

    /// Creates a refund. The caller has checked that its id is new.
    pub(crate) fn give(&mut self, city: &impl View, gift: NewRefund) -> Result<(), Stop> {
        if gift.amount.is_zero() && !self.is_empty(city, &gift)? {
            field::reason(self.level(), &gift.reason, 1)?;
            field::length("/refunds", self.order().refunds.len() + 1, 1..=ORDER_REFUNDS)?;
            return self.store_refund(city, gift, RefundStatus::Done);
        }
        let status = self.may_give(&gift)?;
        if !self.price_on_tab().is_zero() && !self.is_debt_alive(city)? {
            return Err(Rejection::OverCaptured { left: 0 }.into());
        }
        self.store_refund(city, gift, status)
    }

    /// Books a refund that somebody has made at the gateway itself.
    pub(crate) fn book_made_refund(
        &mut self,
        city: &impl View,
        gift: NewRefund,
    ) -> Result<(), Stop> {
        self.may_give(&gift)?;
        self.store_refund(city, gift, RefundStatus::Done)
    }

    fn store_refund(
        &mut self,
        city: &impl View,
        gift: NewRefund,
        status: RefundStatus,
    ) -> Result<(), Stop> {
        let split = self.split(city, &gift)?;
        let NewRefund { refund_id, amount, lines, target, fault, reason, request } = gift;
        let (order_id, payment_id) = (self.order().id, self.payment().id);
        let (made_at, made_index) = (self.at(), self.revision());
        let mut refund = Refund {
            id: refund_id,
            order_id,
            payment_id,
            amount,
            lines,
            fault,
            reason,
            status,
            work: None,
            made_at,
            made_index,
            request,
            revision: made_index,
            split,
            is_owed: status == RefundStatus::ByHand && self.level().has(Rule::OwedCashRefunds),
        };
        self.order_mut().refunds.push(refund_id);
        self.decide_refund(city, &refund)?;
        if fault != Fault::Platform && target != RefundTarget::Tip {
            // Tips and the platform's mistakes must not count in the customer's fraud traces.
            self.count(city, CounterKind::Refunds)?;
        }
        self.step(StepKind::Refunded);
        self.refill_voucher(city, refund.split.as_ref().map_or(Money::ZERO, |it| it.voucher_back))?;
        if status != RefundStatus::Pending {
            let (before, by_hand) = (self.payment().refunded, status == RefundStatus::ByHand);
            self.book_refund(city, &refund, RefundDirection::Back, by_hand, before)?;
            self.set_off_refund(city, &mut refund)?;
            self.write(Write::Refund(Arc::new(refund)));
            self.payment_mut().refunded.0 += amount.0;
            if by_hand {
                self.event(Event::RefundByHand { refund_id, order_id, amount, fault });
            } else if !amount.is_zero() {
                self.event(Event::RefundDone { refund_id, order_id, amount });
            }
            return Ok(());
        }
        self.payment_mut().refunding.0 += amount.0;
        self.event(Event::RefundPending { refund_id, order_id, amount, fault });
        // The gateway can refund only after the capture is confirmed.
        if self.payment().status == PaymentStatus::Captured {
            self.ask_for_refund(refund);
        } else {
            self.write(Write::Refund(Arc::new(refund)));
        }
        Ok(())
    }

    /// Checks whether the refund is possible, and returns its first status.
    fn may_give(&self, gift: &NewRefund) -> Result<RefundStatus, Rejection> {
        self.order().require_sale()?;
        field::reason(self.level(), &gift.reason, 1)?;
        field::number("/amount", gift.amount.0, 1..=AMOUNT)?;
        if self.order().corrections.reopened
            && self.order().ended_at.is_none()
            && gift.target != RefundTarget::Unowed
        {
            return Err(Rejection::OrderMovedOn { state: self.order().status.state() });
        }
        let status = match self.payment().status {
            PaymentStatus::Capturing | PaymentStatus::Captured => RefundStatus::Pending,
            PaymentStatus::CashCollected => RefundStatus::ByHand,
            PaymentStatus::None if !self.price_on_tab().is_zero() => RefundStatus::ByHand,
            // Open orders are cancelled or changed instead of refunded.
            status @ (PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Failed
            | PaymentStatus::Authorized
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost) => return Err(Rejection::PaymentMovedOn { status }),
        };
        let left = self.refundable();
        if gift.amount > left {
            return Err(Rejection::OverCaptured { left: left.0 });
        }
        field::length("/refunds", self.order().refunds.len() + 1, 1..=ORDER_REFUNDS)?;
        Ok(status)
    }
}
