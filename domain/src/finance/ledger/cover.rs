//! Compares the pay for an order with the money that came in for it, at feature level 4.
//! Later entries pass [`crate::gate`], and the calls of this file change nothing in them.
//!
//! Whenever the pay is higher, the difference becomes [`UncollectedPay`] of the restaurant and the
//! courier, in proportion to their pay. So the platform's own share of the order is used up first.

use super::{Holder, LedgerDraft, Payee, balance_of};
use crate::Rule;
use crate::coupon::Payer;
use crate::ids::CourierId;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Bill, Fault};
use crate::payment::{Method, Purpose};
use crate::payout::uncollected::trusted_cash;
use crate::payout::{UncollectedCause, UncollectedPay};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Pay for an order, and the money beyond that. At feature level 4 it is only the covered pay.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cover {
    pub kitchen: Money,
    pub courier: Money,
    pub spare: Money,
}

impl LedgerDraft {
    /// Amount that a holder earns by this entry. Negative if it costs them.
    pub(super) fn earned(&self, holder: Option<Holder>) -> i64 {
        self.postings.iter().filter(|((it, _), _)| Some(*it) == holder).map(|(_, it)| -it).sum()
    }
}

impl OrderCase {
    /// Holders of the restaurant's and the courier's pay.
    fn payees(&self, courier: Option<CourierId>) -> [Option<Holder>; 2] {
        [Some(Holder::Restaurant(self.order().payee_id())), courier.map(Holder::Courier)]
    }

    /// Covers the pay in the entry of an order's end with what the customer owes.
    pub(super) fn cover_end(
        &mut self,
        city: &impl View,
        draft: &LedgerDraft,
        bill: &Bill,
        courier: Option<CourierId>,
    ) -> Result<(), Unreadable> {
        if !self.level().keeps_rows() {
            return Ok(());
        }
        let payees = self.payees(courier);
        // One payee's debt covers nothing for the other, since it may never be paid.
        let [kitchen, carried] = payees.map(|it| Money(draft.earned(it).max(0)));
        let mut spare = bill.customer_pays.min(self.payment().amount).0 - kitchen.0 - carried.0;
        if self.order().kind.hire.is_some() {
            // The shop's credit limit bounds this debt, and the courier must not wait for it.
            spare += (-draft.earned(payees[0])).max(0);
        }
        let mut cause = UncollectedCause::NotCharged;
        if self.order().settlement.is_some_and(|it| it.payer == Some(Payer::Platform)) {
            // Anybody can invent such a customer, and the payees themselves report the cash.
            let is_unproven = self.payment().method == Method::Cash || bill.customer_pays.is_zero();
            let customer = city.account(self.order().customer_id)?;
            let is_unknown = is_unproven && customer.is_none_or(|it| it.verified_at.is_none());
            if bill.fault.is_some() || is_unknown || self.is_linked(city)? {
                cause = UncollectedCause::Coupon;
            } else {
                spare += self.order().receipt.coupon.map_or(0, |coupon| coupon.amount.0);
            }
        }
        let mut cover = Cover { kitchen, courier: carried, spare: Money(spare) };
        if courier != self.carrier() {
            // The order forgets a courier who came in vain, so no later loss could reach them.
            let wasted = std::mem::take(&mut cover.courier);
            cover.spare.0 += wasted.0;
            self.note_uncollected(city, payees[1], wasted, UncollectedCause::NotCharged)?;
        }
        self.order_mut().cover = Some(cover);
        self.lose_cover(city, Money::ZERO, cause)
    }

    /// Removes the uncollected pay of an end that is cancelled.
    pub(super) fn uncover_end(
        &mut self,
        city: &impl View,
        end: &LedgerDraft,
    ) -> Result<(), Unreadable> {
        let Some(cover) = self.old_cover() else { return Ok(()) };
        for (payee, covered) in
            self.payees(self.carrier()).into_iter().zip([cover.kitchen, cover.courier])
        {
            let (Some(holder), (changes, order)) = (payee, self.changes_and_order()) else {
                continue;
            };
            changes
                .balance_mut(city, holder)?
                .take_uncollected(order.id, (end.earned(payee) - covered.0).max(0));
        }
        Ok(())
    }

    /// Notes that nobody pays for the wasted trip and the lost meal of a rescue.
    pub(crate) fn cover_rescue(
        &mut self,
        city: &impl View,
        draft: &LedgerDraft,
        courier: Option<CourierId>,
    ) -> Result<(), Unreadable> {
        self.payees(courier).into_iter().try_for_each(|payee| {
            let pay = Money(draft.earned(payee));
            self.note_uncollected(city, payee, pay, UncollectedCause::NotCharged)
        })
    }

    /// Takes away the part of booked cash that is above what its courier is trusted with.
    pub(super) fn cover_cash(&mut self, city: &impl View, cash: Money) -> Result<(), Unreadable> {
        let courier = self.carrier().filter(|_| self.old_cover().is_some() && !cash.is_zero());
        let Some(holder) = courier.map(Holder::CourierCash) else { return Ok(()) };
        let held = self.changes_and_order().0.balance_mut(city, holder)?.amount;
        let excess = Money((held.0 - trusted_cash(city, self.at())?.0).max(0)).min(cash);
        self.lose_cover(city, excess, UncollectedCause::CashWithCourier)
    }

    /// Returns whether the restaurant may accept a refund that the platform hands over. It may have
    /// invented the cash, so it can come to owe only as much as a courier is trusted with.
    pub(crate) fn covers_cash_refund(
        &self,
        city: &impl View,
        amount: Money,
    ) -> Result<bool, Unreadable> {
        if self.payment().method != Method::Cash || !self.level().has(Rule::UncollectedPayWaits) {
            return Ok(true);
        }
        let balance = balance_of(city, Holder::Restaurant(self.order().payee_id()))?;
        let uncollected: Money = balance.still_uncollected(city)?.iter().map(|it| it.amount).sum();
        Ok(balance.amount.0 + uncollected.0 + amount.0 <= trusted_cash(city, self.at())?.0)
    }

    /// Takes a refund away. Goodwill is the platform's own cost, unless it stays with the payees.
    pub(super) fn cover_refund(
        &mut self,
        city: &impl View,
        draft: &LedgerDraft,
        (amount, fault): (Money, Fault),
    ) -> Result<(), Unreadable> {
        let cover = self.old_cover().filter(|_| self.payment().purpose == Purpose::Order);
        let Some(mut cover) = cover else { return Ok(()) };
        let mut lost = amount;
        let parts = [&mut cover.kitchen, &mut cover.courier];
        for (covered, payee) in parts.into_iter().zip(self.payees(self.carrier())) {
            let borne = (-draft.earned(payee)).min(covered.0);
            covered.0 -= borne;
            lost.0 -= borne;
            if let Some(holder) = payee {
                let (changes, order) = self.changes_and_order();
                changes
                    .balance_mut(city, holder)?
                    .take_uncollected(order.id, -draft.earned(payee) - borne);
            }
        }
        self.order_mut().cover = Some(cover);
        // A restaurant can accept claims at its own cost, so no operator may have seen these.
        if fault == Fault::Restaurant || self.is_linked(city)? {
            self.lose_cover(city, lost, UncollectedCause::Refunded)?;
        }
        Ok(())
    }

    /// Notes that money for this payment has not come, or has left again.
    pub(crate) fn lose_cover(
        &mut self,
        city: &impl View,
        lost: Money,
        cause: UncollectedCause,
    ) -> Result<(), Unreadable> {
        if let Purpose::Tip { to } = self.payment().purpose {
            let lost = lost.min(self.payment().amount);
            return self.note_uncollected(city, Some(self.tipped(to)), lost, cause);
        }
        let Some(mut cover) = self.old_cover() else { return Ok(()) };
        let pay = cover.kitchen.0 + cover.courier.0;
        let gap = (lost.0 - cover.spare.0).min(pay).max(0);
        let share = i128::from(gap) * i128::from(cover.courier.0) / i128::from(pay.max(1));
        let of_courier = i64::try_from(share).unwrap_or(gap);
        cover.spare.0 = (cover.spare.0 - lost.0).max(0);
        cover.kitchen.0 -= gap - of_courier;
        cover.courier.0 -= of_courier;
        self.order_mut().cover = Some(cover);
        let [kitchen, courier] = self.payees(self.carrier());
        self.note_uncollected(city, kitchen, Money(gap - of_courier), cause)?;
        self.note_uncollected(city, courier, Money(of_courier), cause)
    }

    /// Covers the pay again after a dispute was won.
    pub(super) fn regain_cover(&mut self, city: &impl View, won: Money) -> Result<(), Unreadable> {
        if !self.level().keeps_rows() {
            return Ok(());
        }
        let (payment_id, mut left) = (Some(self.payment().id), won);
        let (mut back, beyond) = ([0, 0], (won.0 - self.payment().to_capture.0).max(0));
        for (back, payee) in back.iter_mut().zip(self.payees(self.carrier())) {
            let Some(payee) = payee else { continue };
            let rows = &mut self.changes_and_order().0.balance_mut(city, payee)?.uncollected;
            rows.retain(|it| {
                let is_won = it.payment_id == payment_id;
                if is_won {
                    (*back, left.0) = (*back + it.amount.0, left.0 - it.amount.0);
                }
                !is_won
            });
        }
        if self.payment().purpose == Purpose::Order
            && let Some(cover) = &mut self.order_mut().cover
        {
            cover.kitchen.0 += back[0];
            cover.courier.0 += back[1];
            // A bank may dispute more than was paid.
            cover.spare.0 += (left.0 - beyond).max(0);
        }
        Ok(())
    }

    fn note_uncollected(
        &mut self,
        city: &impl View,
        payee: Option<Holder>,
        amount: Money,
        cause: UncollectedCause,
    ) -> Result<(), Unreadable> {
        let counts = amount > Money::ZERO && self.level().keeps_rows();
        let Some(payee) = payee.and_then(Payee::of).filter(|_| counts) else { return Ok(()) };
        let debtor = match cause {
            UncollectedCause::Unpaid => Some(Holder::Customer(self.order().customer_id)),
            UncollectedCause::CashWithCourier => self.carrier().map(Holder::CourierCash),
            UncollectedCause::NotCharged
            | UncollectedCause::Coupon
            | UncollectedCause::Refunded
            | UncollectedCause::Disputed => None,
        };
        let (order_id, index) = (Some(self.order().id), self.revision());
        let payment_id = (cause == UncollectedCause::Disputed).then_some(self.payment().id);
        let row =
            UncollectedPay { order_id, payment_id, amount, cause, debtor, index, waits: false };
        self.changes_and_order().0.balance_mut(city, payee.holder())?.add_uncollected(city, row)
    }

    fn is_linked(&self, city: &impl View) -> Result<bool, Unreadable> {
        crate::gate::is_linked(city, self.order(), self.carrier(), self.at())
    }

    /// The order's cover, if these rules keep it.
    fn old_cover(&self) -> Option<Cover> {
        self.order().cover.filter(|_| self.level().keeps_rows())
    }
}

impl crate::Level {
    /// Returns whether uncollected pay is kept in the rows of balances, and not by the gate.
    pub(crate) fn keeps_rows(self) -> bool {
        self.has(Rule::UncollectedPayWaits) && !self.has(Rule::MoneyGate)
    }
}
