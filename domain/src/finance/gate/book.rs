//! Changes the funds of all orders of one payee or debtor.

use super::funds::{OrderFunds, PayShare};
use crate::cold::hot_order;
use crate::ids::{CourierId, DecisionId, DeliveryId, OrderId};
use crate::ledger::{Holder, Payee};
use crate::money::Money;
use crate::order::Order;
use crate::outcome::Write;
use crate::payment::PaymentStatus;
use crate::payout::{UncollectedCause, UncollectedPay};
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Time in which taking a hand-in of cash back withholds the pay of its orders again.
const HAND_IN_UNDO_MS: i64 = 31 * DAY_MS;

/// The funds that one log entry has read or changed.
pub(crate) struct FundsBook<'a> {
    city: &'a dyn View,
    index: u64,
    all: BTreeMap<OrderId, OrderFunds>,
}

/// Way in which a debtor's balance has fallen.
#[derive(Clone, Copy, Debug)]
pub(super) enum Relief {
    Paid,
    HandedIn(Timestamp),
    /// No money is known to have come.
    Lost,
    Forgiven,
    MovedTo(Holder),
}

/// Courier who delivers or has delivered an order.
pub(super) fn carrier(city: &dyn View, order: &Order) -> Result<Option<CourierId>, Unreadable> {
    let delivery = order.delivery_id.map(|_| city.delivery(DeliveryId::of(order.id)));
    Ok(delivery.transpose()?.flatten().and_then(|it| it.status.holder()))
}

impl<'a> FundsBook<'a> {
    pub(crate) fn new(city: &'a dyn View, index: u64) -> Self {
        Self { city, index, all: BTreeMap::new() }
    }

    pub(super) fn of(&mut self, id: OrderId) -> Result<&mut OrderFunds, Unreadable> {
        let city = self.city;
        Ok(match self.all.entry(id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => place.insert(match city.order_funds(id)? {
                Some(stored) => Arc::unwrap_or_clone(stored),
                None => match hot_order(&city, id)? {
                    Some(order) => OrderFunds::of_order(&order, carrier(city, &order)?, self.index),
                    None => OrderFunds::empty(id, self.index),
                },
            }),
        })
    }

    /// Lists the orders under which a holder is listed, oldest first.
    fn list(&mut self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        let is_listed = |funds: &OrderFunds| funds.holders().any(|it| it == holder);
        let mut found = BTreeSet::new();
        for id in self.city.funds_of(holder)? {
            // Nodes may find different further ids, so those must not enter the book.
            if self.city.order_funds(id)?.is_some_and(|it| is_listed(&it)) {
                let funds = self.of(id)?;
                found.extend(is_listed(funds).then_some((funds.index, id)));
            }
        }
        Ok(found.into_iter().map(|(_, id)| id).collect())
    }

    /// Returns a payee's withheld pay, oldest first.
    pub(crate) fn withheld(&mut self, payee: Payee) -> Result<Vec<UncollectedPay>, Unreadable> {
        let ids = self.list(payee.holder())?;
        Ok(ids.iter().flat_map(|id| self.all[id].rows(payee)).collect())
    }

    /// Allows a payee's withheld pay for one order or for all, or refuses it by a decision.
    pub(crate) fn decide(
        &mut self,
        payee: Payee,
        order_id: Option<OrderId>,
        refusal: Option<DecisionId>,
    ) -> Result<(), Unreadable> {
        for id in self.list(payee.holder())? {
            let funds = self.of(id)?;
            let amount = funds.withheld(payee);
            match refusal {
                _ if order_id.is_some_and(|it| it != id) => {}
                Some(decision_id) => {
                    funds.share(payee).refused.push((decision_id, Money(amount)));
                    funds.take(payee, amount);
                }
                None => funds.allow(payee, amount),
            }
        }
        Ok(())
    }

    /// Spends a run's allowance on pay up to a log index, first on pay that no debtor will cover.
    pub(super) fn use_allowance(
        &mut self,
        payee: Payee,
        mut left: i64,
        upto: u64,
    ) -> Result<(), Unreadable> {
        let mut ids = self.list(payee.holder())?;
        ids.retain(|id| self.all[id].index <= upto);
        ids.sort_by_key(|id| self.all[id].owed() > 0);
        for id in ids {
            let funds = self.of(id)?;
            let share = funds.share(payee);
            let amount = (share.withheld.0 - share.left_out.0).min(left);
            share.left_out = share.withheld;
            funds.allow(payee, amount);
            left -= amount;
        }
        Ok(())
    }

    /// Lets cash that a courier keeps pay their own shares of its orders. Returns the rest of it.
    pub(crate) fn set_off(&mut self, id: CourierId, mut cash: i64) -> Result<i64, Unreadable> {
        let debtor = Holder::CourierCash(id);
        for order_id in self.list(debtor)? {
            let funds = self.of(order_id)?;
            if funds.came_in() >= 0 {
                let amount =
                    funds.withheld(Payee::Courier(id)).min(funds.owed_by(debtor)).min(cash);
                funds.debt(debtor).owed.0 -= amount;
                funds.share(Payee::Courier(id)).release(amount);
                funds.balance();
                cash -= amount;
            }
        }
        Ok(cash)
    }

    /// Assigns an amount by which a debtor's balance has fallen to their oldest orders. Debts that
    /// no record lists are older still, so the listed ones stay as high as that `balance`.
    pub(super) fn relieve(
        &mut self,
        debtor: Holder,
        (amount, balance): (i64, i64),
        how: Relief,
    ) -> Result<(), Unreadable> {
        let (mut ids, mut being_captured) = (Vec::new(), Vec::new());
        for id in self.list(debtor)? {
            let list = if self.is_capturing(id)? { &mut being_captured } else { &mut ids };
            list.push(id);
        }
        ids.append(&mut being_captured);
        let listed: i64 = ids.iter().map(|id| self.all[id].owed_by(debtor)).sum();
        let mut left = (listed - balance.max(0)).clamp(0, amount);
        for id in ids {
            let funds = self.of(id)?;
            let (part, was_short) = (funds.owed_by(debtor).min(left), funds.is_short());
            let debt = funds.debt(debtor);
            (debt.owed.0, left) = (debt.owed.0 - part, left - part);
            match how {
                Relief::Paid => {}
                Relief::HandedIn(now) if part > 0 => {
                    (debt.handed_in.0, debt.at) = (debt.handed_in.0 + part, now);
                }
                Relief::HandedIn(_) => {}
                Relief::Lost | Relief::Forgiven => {
                    funds.expected.0 -= part;
                    funds.is_forgiven |= part > 0 && matches!(how, Relief::Forgiven);
                }
                Relief::MovedTo(other) => funds.debt(other).owed.0 += part,
            }
            if !was_short && funds.is_short() {
                funds.cause = UncollectedCause::Unpaid;
            }
            funds.balance();
        }
        Ok(())
    }

    fn is_capturing(&self, id: OrderId) -> Result<bool, Unreadable> {
        let Some(order) = hot_order(&self.city, id)? else { return Ok(false) };
        let payment = self.city.payment(order.payment_id)?;
        Ok(payment.is_some_and(|it| it.status == PaymentStatus::Capturing))
    }

    /// Forgets a courier's old hand-ins, and takes `back` of the others back, the newest first.
    pub(super) fn revise_hand_ins(
        &mut self,
        debtor: Holder,
        mut back: i64,
        now: Timestamp,
    ) -> Result<(), Unreadable> {
        for id in self.list(debtor)?.into_iter().rev() {
            let funds = self.of(id)?;
            let debt = funds.debt(debtor);
            let part = debt.handed_in.0.min(back);
            (debt.owed.0, debt.handed_in.0) = (debt.owed.0 + part, debt.handed_in.0 - part);
            if now.ms_since(debt.at) > HAND_IN_UNDO_MS {
                debt.handed_in = Money::ZERO;
            }
            back -= part;
            funds.balance();
        }
        Ok(())
    }

    /// Returns the writes of the changed records. `after` is the city with this entry's writes.
    pub(crate) fn close(self, after: &dyn View) -> Result<Vec<Write>, Unreadable> {
        let mut writes = Vec::new();
        for (id, funds) in self.all {
            let stored = self.city.order_funds(id)?;
            if funds.holders().next().is_none() && is_in_order(after, &funds)? {
                writes.extend(stored.map(|_| Write::DropOrderFunds(id)));
            } else if stored.as_deref() != Some(&funds) {
                writes.push(Write::OrderFunds(Arc::new(funds)));
            }
        }
        Ok(writes)
    }
}

/// Returns whether the order itself says all that is left to say about its funds.
fn is_in_order(city: &dyn View, funds: &OrderFunds) -> Result<bool, Unreadable> {
    let Some(order) = hot_order(&city, funds.order_id)? else {
        return Ok(!funds.shares.iter().any(PayShare::is_decided));
    };
    let known = OrderFunds::of_order(&order, carrier(city, &order)?, funds.index);
    Ok((known.expected, &known.shares) == (funds.expected, &funds.shares) && !funds.is_forgiven)
}
