//! Compares the pay for one order with the money that came in for it.

use crate::ids::{CourierId, DecisionId, OrderId};
use crate::ledger::{Cover, Holder, Payee};
use crate::money::Money;
use crate::order::Order;
use crate::payout::{UncollectedCause, UncollectedPay};
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Money and pay of an order. It is stored only while it says more than [`Order::cover`].
///
/// The withheld pay of all shares is the part of their earnings that exceeds the money that came
/// in. So the platform's own share of the order bears a loss first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderFunds {
    pub order_id: OrderId,
    /// True for pay that feature level 4 has kept as a sum of several orders. The id is made up.
    pub is_sum: bool,
    /// True if the shop pays for the courier. Its credit limit bounds that debt, so it counts.
    pub is_hire: bool,
    /// Log index of the first ledger entry in this record.
    pub index: u64,
    /// Money that the city has once all debts are paid, plus its own coupon and goodwill.
    pub expected: Money,
    pub debts: Vec<OrderDebt>,
    pub shares: Vec<PayShare>,
    /// Reason why the expected money is less than the pay.
    pub cause: UncollectedCause,
    /// True if the customer's debt was forgiven, so that nothing can be refunded.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_forgiven: bool,
}

/// Money that the customer, or the courier who took their cash, owes for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderDebt {
    pub debtor: Holder,
    /// Negative if the city holds money that the customer does not owe.
    pub owed: Money,
    /// Cash that was handed in lately. It is owed again if that booking is taken back.
    pub handed_in: Money,
    /// Time of the last hand-in.
    pub at: Timestamp,
}

/// Pay of one restaurant or courier for an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayShare {
    pub payee: Payee,
    pub earned: Money,
    /// Pay without money that allowances and operators have released.
    pub allowed: Money,
    /// Part of `earned` that no run may pay.
    pub withheld: Money,
    /// Part of `withheld` that a run has left out. The allowance of a later run does not pay it.
    pub left_out: Money,
    /// Pay that operators have refused, with their decisions. It counts as already taken.
    pub refused: Vec<(DecisionId, Money)>,
}

impl PayShare {
    /// Pay that needs money.
    pub(super) fn pay(&self) -> i64 {
        (self.earned.0 - self.allowed.0).max(0)
    }

    pub(super) fn is_decided(&self) -> bool {
        !self.allowed.is_zero() || !self.refused.is_empty()
    }

    /// Lowers the withheld pay. A negative amount raises it.
    pub(super) fn release(&mut self, amount: i64) {
        self.withheld.0 -= amount;
        self.left_out = self.left_out.min(self.withheld);
    }
}

impl OrderFunds {
    pub(super) fn empty(order_id: OrderId, index: u64) -> Self {
        Self {
            order_id,
            is_sum: false,
            is_hire: false,
            index,
            expected: Money::ZERO,
            debts: Vec::new(),
            shares: Vec::new(),
            cause: UncollectedCause::NotCharged,
            is_forgiven: false,
        }
    }

    /// Funds of an order for which nothing is open.
    pub(super) fn of_order(order: &Order, carrier: Option<CourierId>, index: u64) -> Self {
        let Cover { kitchen, courier, spare } = order.cover.unwrap_or_default();
        let mut funds = Self::empty(order.id, index);
        funds.is_hire = order.kind.hire.is_some();
        funds.expected = Money(kitchen.0 + courier.0 + spare.0);
        funds.share(Payee::Restaurant(order.payee_id())).earned = kitchen;
        carrier.into_iter().for_each(|id| funds.share(Payee::Courier(id)).earned = courier);
        funds.tidy();
        funds
    }

    /// Returns the summary that the order keeps.
    pub(super) fn cover(&self, order: &Order, carrier: Option<CourierId>) -> Cover {
        let earned = |payee| self.share_of(payee).map_or(Money::ZERO, |it| it.earned);
        let kitchen = earned(Payee::Restaurant(order.payee_id()));
        let courier = carrier.map_or(Money::ZERO, |id| earned(Payee::Courier(id)));
        Cover { kitchen, courier, spare: Money(self.expected.0 - kitchen.0 - courier.0) }
    }

    /// Holders under whom the record is listed: payees whose pay waits, and debtors.
    pub fn holders(&self) -> impl Iterator<Item = Holder> + '_ {
        let waiting = self.shares.iter().filter(|it| !it.withheld.is_zero());
        waiting.map(|it| it.payee.holder()).chain(self.debts.iter().map(|it| it.debtor))
    }

    pub(super) fn share_of(&self, payee: Payee) -> Option<&PayShare> {
        self.shares.iter().find(|it| it.payee == payee)
    }

    pub(super) fn withheld(&self, payee: Payee) -> i64 {
        self.share_of(payee).map_or(0, |it| it.withheld.0)
    }

    pub(super) fn share(&mut self, payee: Payee) -> &mut PayShare {
        let place = self.shares.iter().position(|it| it.payee == payee).unwrap_or_else(|| {
            let ([earned, allowed, withheld, left_out], refused) = ([Money::ZERO; 4], Vec::new());
            self.shares.push(PayShare { payee, earned, allowed, withheld, left_out, refused });
            self.shares.len() - 1
        });
        &mut self.shares[place]
    }

    pub(super) fn debt(&mut self, debtor: Holder) -> &mut OrderDebt {
        let place = self.debts.iter().position(|it| it.debtor == debtor).unwrap_or_else(|| {
            let (owed, handed_in) = (Money::ZERO, Money::ZERO);
            self.debts.push(OrderDebt { debtor, owed, handed_in, at: Timestamp(0) });
            self.debts.len() - 1
        });
        &mut self.debts[place]
    }

    pub(super) fn owed_by(&self, debtor: Holder) -> i64 {
        self.debts.iter().filter(|it| it.debtor == debtor).map(|it| it.owed.0.max(0)).sum()
    }

    /// Money that all debtors still have to bring.
    pub(super) fn owed(&self) -> i64 {
        self.debts.iter().map(|it| it.owed.0.max(0)).sum()
    }

    /// Money that the city has for the order now. Negative if more has left than came in.
    pub(super) fn came_in(&self) -> i64 {
        let shops = self.shares.iter().filter(|it| matches!(it.payee, Payee::Restaurant(_)));
        let credit: i64 = shops.filter(|_| self.is_hire).map(|it| (-it.earned.0).max(0)).sum();
        self.expected.0 - self.owed() + credit
    }

    /// Returns whether pay would be missing even if all debts were paid.
    pub(super) fn is_short(&self) -> bool {
        self.uncovered(self.came_in() + self.owed()) > 0
    }

    fn uncovered(&self, money: i64) -> i64 {
        (self.shares.iter().map(PayShare::pay).sum::<i64>() - money.max(0)).max(0)
    }

    /// Withholds or releases pay until it matches the money, in proportion to the shares.
    pub(super) fn balance(&mut self) {
        for share in &mut self.shares {
            share.release((share.withheld.0 - share.pay()).max(0));
        }
        let withheld: i64 = self.shares.iter().map(|it| it.withheld.0).sum();
        let mut change = self.uncovered(self.came_in()) - withheld;
        // The cash in a courier's hands pays that courier first, so that a run can set it off.
        for share in &mut self.shares {
            if self.debts.iter().any(|it| Some(it.debtor) == share.payee.cash()) {
                let released = (-change).clamp(0, share.withheld.0);
                share.release(released);
                change += released;
            }
        }
        let is_more = change > 0;
        let room = |it: &PayShare| if is_more { it.pay() - it.withheld.0 } else { it.withheld.0 };
        let mut all: i64 = self.shares.iter().map(room).sum();
        for share in &mut self.shares {
            let own = room(share);
            let part = i128::from(change) * i128::from(own) / i128::from(all.max(1));
            let part = i64::try_from(part).unwrap_or(change);
            share.release(-part);
            (change, all) = (change - part, all - own);
        }
        self.tidy();
    }

    /// Lets the money of later tips pay their recipients, and withholds others' pay instead.
    pub(super) fn release_tips(&mut self, tips: &BTreeMap<Holder, i64>) {
        // Payable pay beyond the own tips. Negative if a part of those is withheld.
        let spare = |it: &PayShare| {
            it.pay()
                - it.withheld.0
                - tips.get(&it.payee.holder()).map_or(0, |tip| it.pay().min(*tip))
        };
        for to in 0..self.shares.len() {
            for from in 0..self.shares.len() {
                let amount = spare(&self.shares[from]).min(-spare(&self.shares[to])).max(0);
                self.shares[to].release(amount);
                self.shares[from].release(-amount);
            }
        }
    }

    /// Pays withheld pay at the platform's own risk.
    pub(super) fn allow(&mut self, payee: Payee, most: i64) {
        let amount = self.withheld(payee).min(most);
        self.share(payee).allowed.0 += amount;
        self.share(payee).release(amount);
        self.tidy();
    }

    /// Takes pay out of a share, the withheld part first.
    pub(super) fn take(&mut self, payee: Payee, amount: i64) {
        let share = self.share(payee);
        share.release(share.withheld.0.min(amount));
        share.earned.0 -= amount;
        self.balance();
    }

    fn tidy(&mut self) {
        self.debts.retain(|it| !it.owed.is_zero() || !it.handed_in.is_zero());
        self.shares.retain(|it| !it.earned.is_zero() || it.is_decided());
        self.shares.sort_by_key(|it| it.payee.holder());
    }

    /// Describes a payee's withheld pay: the part that a run has left out, and the rest.
    pub(super) fn rows(&self, payee: Payee) -> impl Iterator<Item = UncollectedPay> + use<> {
        let left_out = self.share_of(payee).map_or(0, |it| it.left_out.0);
        let debtor = self.debts.iter().find(|it| it.owed > Money::ZERO).map(|it| it.debtor);
        let cause = match debtor {
            Some(Holder::CourierCash(_)) => UncollectedCause::CashWithCourier,
            Some(_) => UncollectedCause::Unpaid,
            None => self.cause,
        };
        let (order_id, index) = ((!self.is_sum).then_some(self.order_id), self.index);
        let parts = [(left_out, true), (self.withheld(payee) - left_out, false)];
        parts.into_iter().filter(|(amount, _)| *amount > 0).map(move |(amount, waits)| {
            let amount = Money(amount);
            UncollectedPay { order_id, payment_id: None, amount, cause, debtor, index, waits }
        })
    }
}
