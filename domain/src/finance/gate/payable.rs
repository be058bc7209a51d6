//! Follows the postings of a command into the funds of their orders.

use super::book::{FundsBook, Relief, carrier};
use super::entries;
use super::funds::OrderFunds;
use super::losses::standing_refusals;
use crate::account::Account;
use crate::cold::hot_order;
use crate::coupon::Payer;
use crate::decision::{DecisionRecord, DecisionState, Matter};
use crate::fraud::TraceKey;
use crate::ids::{CourierId, OrderId, PaymentId};
use crate::ledger::{Holder, LedgerDraft, LedgerEntry, LedgerKind, Payee, PostingKind, balance_of};
use crate::money::Money;
use crate::order::tip_limit::tipped;
use crate::order::{Fault, Order};
use crate::outcome::{Changes, Outcome, Write};
use crate::overlay::Overlay;
use crate::payment::{Method, PaymentStatus, Purpose, TipRecipient};
use crate::payout::UncollectedCause;
use crate::payout::uncollected::allowance;
use crate::refund::RefundStatus;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Rule, Stamp};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// State of the gate during one command.
struct Gate<'a, 'city> {
    before: &'a dyn View,
    after: &'a dyn View,
    stamp: &'a Stamp,
    writes: &'a [Write],
    book: FundsBook<'city>,
    /// Entries that give back what was taken for the second time.
    changes: Changes,
}

/// Adds the funds that an outcome changes to its writes. `is_trusted` is false if the actor may
/// record a customer's payment, but may not release pay by it.
pub(super) fn follow(
    city: &dyn View,
    stamp: &Stamp,
    is_trusted: bool,
    outcome: &mut Outcome,
) -> Result<(), Unreadable> {
    let writes = &outcome.writes;
    if !writes.iter().any(|it| matches!(it, Write::Ledger(_) | Write::Decision(_))) {
        return Ok(());
    }
    let (after, mut changes) = (Overlay { city, writes }, Changes::new(stamp));
    changes.books.entries = entries(writes).last().map_or(0, |it| it.number + 1);
    let book = FundsBook::new(city, stamp.index);
    let mut gate = Gate { before: city, after: &after, stamp, writes, book, changes };
    let mut of_orders = BTreeMap::<OrderId, Vec<&LedgerEntry>>::new();
    for entry in entries(writes) {
        match entry.order_id {
            Some(id) => of_orders.entry(id).or_default().push(entry),
            None => gate.follow_debts(entry, is_trusted)?,
        }
    }
    let mut orders = Vec::new();
    for (id, own) in of_orders {
        orders.extend(gate.follow_order(id, &own)?);
    }
    for write in writes {
        if let Write::Decision(decision) = write {
            orders.extend(gate.follow_proposal(decision)?);
        } else if let Write::Payout(payout) = write
            && payout.made_index == stamp.index
        {
            match payout.details.as_ref().filter(|it| it.run_id.is_some()) {
                Some(run) => {
                    let allowed = allowance(&city, stamp.at)?.0;
                    gate.book.use_allowance(payout.payee, allowed, run.upto)?;
                }
                // The operator has named the whole balance, and so has decided.
                None => gate.book.decide(payout.payee, None, None)?,
            }
        }
    }
    let Gate { mut book, changes, .. } = gate;
    let mut covers = BTreeMap::new();
    for order in orders {
        covers.insert(order.id, book.of(order.id)?.cover(&order, carrier(&after, &order)?));
    }
    for write in &mut outcome.writes {
        if let Write::Order(order) = write
            && let Some(cover) = covers.get(&order.id)
        {
            Arc::make_mut(order).cover = Some(*cover);
        }
    }
    // A run writes much, but no order.
    let writes = if covers.is_empty() { &[][..] } else { &outcome.writes[..] };
    let funds = book.close(&Overlay { city, writes })?;
    outcome.writes.extend(changes.yes().writes.into_iter().chain(funds));
    Ok(())
}

/// Sums an entry's postings for each holder.
fn sums(entry: &LedgerEntry) -> BTreeMap<Holder, i64> {
    let mut sums = BTreeMap::new();
    entry.postings.iter().for_each(|it| *sums.entry(it.holder).or_default() += it.amount.0);
    sums
}

fn is_debtor(holder: Holder) -> bool {
    matches!(holder, Holder::Customer(_) | Holder::CourierCash(_))
}

/// Returns whether a holder has money of the city, or owes it for an order.
fn has_money(holder: Holder) -> bool {
    is_debtor(holder)
        || matches!(holder, Holder::Gateway | Holder::Till | Holder::Bank | Holder::RefundsOwed)
}

impl Gate<'_, '_> {
    /// Follows an entry without an order, which may pay the debts of several.
    fn follow_debts(&mut self, entry: &LedgerEntry, is_trusted: bool) -> Result<(), Unreadable> {
        let sums = sums(entry);
        let heir = sums.iter().find(|(holder, amount)| is_debtor(**holder) && **amount > 0);
        for (&debtor, &change) in sums.iter().filter(|(holder, _)| is_debtor(**holder)) {
            let (mut amount, now) = ((-change).max(0), self.stamp.at);
            let how = if let Holder::CourierCash(id) = debtor {
                self.book.revise_hand_ins(debtor, change.max(0), now)?;
                if entry.what == LedgerKind::PaidOut {
                    amount = self.book.set_off(id, amount)?;
                }
                Relief::HandedIn(now)
            } else if let Some((heir, _)) = heir {
                Relief::MovedTo(*heir)
            } else if entry.what == LedgerKind::DebtForgiven {
                Relief::Forgiven
            } else if is_trusted && sums.keys().all(|it| has_money(*it)) {
                Relief::Paid
            } else {
                Relief::Lost
            };
            self.book.relieve(debtor, (amount, balance_of(&self.after, debtor)?.amount.0), how)?;
        }
        Ok(())
    }

    /// Follows the entries of an order. Returns the order, unless it is in cold storage.
    fn follow_order(
        &mut self,
        id: OrderId,
        entries: &[&LedgerEntry],
    ) -> Result<Option<Arc<Order>>, Unreadable> {
        let Some(order) = hot_order(&self.after, id)? else { return Ok(None) };
        let mut funds = self.book.of(id)?.clone();
        let was_short = funds.is_short();
        funds.is_hire = order.kind.hire.is_some();
        let mut cause = UncollectedCause::NotCharged;
        for entry in entries {
            let (mut money, mut pay) = (0, 0);
            for (holder, amount) in sums(entry) {
                money += if has_money(holder) { amount } else { 0 };
                if is_debtor(holder) {
                    funds.debt(holder).owed.0 += amount;
                } else if let Some(payee) = Payee::of(holder) {
                    let taken = amount - self.give_back(&mut funds, entry, payee, amount)?;
                    funds.share(payee).earned.0 -= taken;
                    pay -= amount;
                }
            }
            if let Some(payee) = self.tipped(&order, entry.payment_id)? {
                // Money of a tip that leaves or returns without its pay is the recipient's matter.
                let share = funds.share(payee);
                share.release(
                    (money - pay).clamp(
                        share.withheld.0 - share.pay().max(share.withheld.0),
                        share.withheld.0,
                    ),
                );
            }
            let (counted, why) = self.count(&order, entry.what, money, pay)?;
            funds.expected.0 += counted;
            cause = why.unwrap_or(cause);
        }
        self.allow_for_level_four(&mut funds, &order)?;
        if entries.iter().flat_map(|it| &it.postings).any(|it| it.kind == PostingKind::Debt) {
            // A refund that lowers a debt brings no money, even if it is goodwill.
            let tips = (tipped(&self.after, &order)?.0 - order.receipt.tip.0).max(0);
            let coupon = order.receipt.coupon.map_or(0, |it| it.amount.0);
            funds.expected.0 = funds.expected.0.min(funds.owed() + tips + coupon);
        }
        if !was_short {
            funds.cause = cause;
        }
        // Cash that a courier has handed in for this order, but never got, pays their other orders.
        let is_spare = |it: &&mut super::OrderDebt| {
            matches!(it.debtor, Holder::CourierCash(_)) && it.owed < Money::ZERO
        };
        let spare = funds.debts.iter_mut().find(is_spare).map(|debt| {
            debt.handed_in = Money::ZERO;
            (debt.debtor, -std::mem::take(&mut debt.owed).0)
        });
        funds.balance();
        if funds.is_short() {
            funds.release_tips(&self.later_tips(&order)?);
        }
        *self.book.of(id)? = funds;
        if let Some((debtor, amount)) = spare {
            let balance = balance_of(&self.after, debtor)?.amount.0;
            self.book.relieve(debtor, (amount, balance), Relief::HandedIn(self.stamp.at))?;
        }
        Ok(Some(order))
    }

    /// Sums the tips after the order whose money the city has, for each recipient.
    fn later_tips(&self, order: &Order) -> Result<BTreeMap<Holder, i64>, Unreadable> {
        let mut sums = BTreeMap::new();
        for id in &order.tips {
            let paid = self.after.payment(*id)?.filter(|it| it.status == PaymentStatus::Captured);
            if let Some((tip, payee)) = paid.zip(self.tipped(order, Some(*id))?) {
                *sums.entry(payee.holder()).or_default() += tip.to_capture.0 - tip.refunded.0;
            }
        }
        Ok(sums)
    }

    /// Returns the recipient if a payment is a tip that was paid after the order.
    fn tipped(&self, order: &Order, id: Option<PaymentId>) -> Result<Option<Payee>, Unreadable> {
        let Some(id) = id.filter(|id| order.tips.contains(id)) else {
            return Ok(None);
        };
        Ok(match self.after.payment(id)?.map(|it| it.purpose) {
            Some(Purpose::Tip { to: TipRecipient::Kitchen }) => {
                Some(Payee::Restaurant(order.payee_id()))
            }
            Some(Purpose::Tip { to: TipRecipient::Courier }) => {
                carrier(self.after, order)?.map(Payee::Courier)
            }
            Some(Purpose::Order) | None => None,
        })
    }

    /// Returns by how much an entry changes the expected money, and why pay may be missing after
    /// it. `money` and `pay` are the sums of its postings.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all other entries count as they are")]
    fn count(
        &self,
        order: &Order,
        what: LedgerKind,
        money: i64,
        pay: i64,
    ) -> Result<(i64, Option<UncollectedCause>), Unreadable> {
        Ok(match what {
            LedgerKind::OrderEnded => match trusted_coupon(self.after, order, self.stamp.at)? {
                Some(coupon) => (money + coupon, None),
                None => (money, Some(UncollectedCause::Coupon)),
            },
            LedgerKind::EndReversed => {
                let ended = self.before.order(order.id)?;
                let coupon = ended.map(|it| trusted_coupon(self.before, &it, self.stamp.at));
                (money - coupon.transpose()?.flatten().unwrap_or(0), None)
            }
            LedgerKind::Refunded | LedgerKind::RefundedByHand | LedgerKind::RefundReturned => {
                let counted = if self.is_goodwill(order)? { pay } else { money };
                (counted, Some(UncollectedCause::Refunded))
            }
            LedgerKind::DisputeOpened => (money, Some(UncollectedCause::Disputed)),
            _ => (money, None),
        })
    }

    /// Returns whether the platform has chosen to bear its part of this command's refunds. A
    /// restaurant can accept claims by itself, so no operator may have seen those.
    fn is_goodwill(&self, order: &Order) -> Result<bool, Unreadable> {
        let is_restaurants = self.writes.iter().any(|write| {
            matches!(write, Write::Refund(it)
                if it.status != RefundStatus::Pending && it.fault == Fault::Restaurant)
        });
        let courier = carrier(self.after, order)?;
        // An erasure deletes what would show the link.
        let is_known = self.after.account(order.customer_id)?.is_some_and(|it| it.erased.is_none());
        let is_free = !is_restaurants && !order.corrections.is_undelivered;
        Ok(is_free && is_known && !is_linked(&self.after, order, courier, self.stamp.at)?)
    }

    /// Gives back what an entry takes of pay that was refused already, and returns that amount.
    /// The refusals shrink by it, so that no review returns it again.
    fn give_back(
        &mut self,
        funds: &mut OrderFunds,
        entry: &LedgerEntry,
        payee: Payee,
        taken: i64,
    ) -> Result<i64, Unreadable> {
        use LedgerKind::{EndReversed, PayRefused, Refunded, RefundedByHand};
        if taken <= 0 || !matches!(entry.what, Refunded | RefundedByHand | EndReversed) {
            return Ok(0);
        }
        let (mut refused, mut back) = (standing_refusals(self.before, funds, payee)?, 0);
        for (id, amount) in &mut refused {
            let part = amount.0.min(taken - back);
            (amount.0, back) = (amount.0 - part, back + part);
            if let Some(mut refusal) = self.after.decision(*id)?.map(Arc::unwrap_or_clone)
                && let Matter::Pay { amount, .. } = &mut refusal.matter
                && part > 0
            {
                (amount.0, refusal.revision) = (amount.0 - part, self.stamp.index);
                self.changes.write(Write::Decision(Arc::new(refusal)));
            }
        }
        refused.retain(|(_, amount)| !amount.is_zero());
        funds.share(payee).refused = refused;
        let mut draft = LedgerDraft::about(PayRefused, funds.order_id, entry.payment_id);
        draft.owe(Holder::Platform, payee.holder(), PostingKind::Loss, Money(back));
        self.changes.book(&self.after, draft)?;
        Ok(back)
    }

    /// The gate has missed the earlier entries of an order from before it. For such an order, the
    /// customer owes at most their balance.
    fn allow_for_level_four(
        &self,
        funds: &mut OrderFunds,
        order: &Order,
    ) -> Result<(), Unreadable> {
        let start = self.before.level()?.and_then(|it| it.start_of(Rule::MoneyGate));
        if start.is_some_and(|start| order.placed_index < start) {
            let customer = Holder::Customer(order.customer_id);
            let balance = balance_of(&self.after, customer)?.amount.0;
            let owed = &mut funds.debt(customer).owed;
            owed.0 = owed.0.clamp(balance.min(0), balance.max(0));
        }
        Ok(())
    }

    /// Follows an operator's answer to a proposal to take pay. That pay then no longer waits.
    fn follow_proposal(&mut self, now: &DecisionRecord) -> Result<Option<Arc<Order>>, Unreadable> {
        let (Matter::Pay { payee, amount, .. }, Some(id)) = (now.matter, now.order_id) else {
            return Ok(None);
        };
        let was_open = |it: Arc<DecisionRecord>| it.state == DecisionState::Proposed;
        if now.by.is_none() || !self.before.decision(now.id)?.is_some_and(was_open) {
            return Ok(None);
        }
        let funds = self.book.of(id)?;
        if now.state == DecisionState::Dismissed {
            funds.allow(payee, amount.0);
        } else {
            funds.take(payee, amount.0);
        }
        hot_order(&self.after, id)
    }
}

/// Returns the platform's coupon on an ended order, which counts as money that came in. `None` if
/// the payees could have taken it for themselves.
fn trusted_coupon(
    city: &dyn View,
    order: &Order,
    now: Timestamp,
) -> Result<Option<i64>, Unreadable> {
    let is_platforms = order.settlement.is_some_and(|it| it.payer == Some(Payer::Platform));
    let Some(bill) = order.bill.filter(|_| is_platforms) else { return Ok(Some(0)) };
    // Anybody can invent such a customer, and the payees themselves report the cash.
    let is_cash = city.payment(order.payment_id)?.is_some_and(|it| it.method == Method::Cash);
    let is_unconfirmed = city.account(order.customer_id)?.is_none_or(|it| it.verified_at.is_none());
    let is_doubtful = bill.fault.is_some()
        || (is_unconfirmed && (is_cash || bill.customer_pays.is_zero()))
        || is_linked(&city, order, carrier(city, order)?, now)?;
    Ok((!is_doubtful).then(|| order.receipt.coupon.map_or(0, |coupon| coupon.amount.0)))
}

/// Returns whether the customer works at the restaurant, is the courier, or shares a device, card
/// or address with somebody who does.
pub(crate) fn is_linked(
    city: &impl View,
    order: &Order,
    courier: Option<CourierId>,
    now: Timestamp,
) -> Result<bool, Unreadable> {
    let mut people = BTreeSet::from([order.customer_id]);
    people.extend(order.kind.entered_by);
    let own = city.trace(TraceKey::Account(order.customer_id))?;
    for mark in own.iter().flat_map(|trace| &trace.marks) {
        let Some(trace) = city.trace(*mark)? else { continue };
        people.extend(trace.links_at(now).map(|link| link.account_id));
    }
    let is_payee = |it: &Account| {
        it.staff.contains_key(&order.restaurant_id) || (courier.is_some() && it.courier == courier)
    };
    for id in people {
        if city.account(id)?.is_some_and(|it| is_payee(&it)) {
            return Ok(true);
        }
    }
    Ok(false)
}
