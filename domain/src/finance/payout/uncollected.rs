//! Pay for which no money came in. A run pays a small allowance of it, and the rest waits until the
//! money comes or an operator decides. [`crate::gate`] finds such pay.

use crate::account::OperatorRole;
use crate::authority::{person, require_operator, require_other_judge};
use crate::decision::{DecisionRecord, PayCause};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::gate::FundsBook;
use crate::ids::{BookingId, OrderId, PaymentId};
use crate::ledger::{
    Balance, Booking, Holder, LedgerDraft, LedgerKind, Payee, PostingKind, balance_of,
};
use crate::limits::{
    PAID_SPANS, TEXT_LETTERS, TRUSTED_CASH_ALLOWANCES, UNCOLLECTED_ALLOWANCE, UNCOLLECTED_ROWS,
};
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Part of a payee's balance for which no money came in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UncollectedPay {
    /// `None` for the sum of the orders that did not fit into the list.
    pub order_id: Option<OrderId>,
    /// The disputed payment, which may be a tip. `None` for other causes.
    pub payment_id: Option<PaymentId>,
    pub amount: Money,
    pub cause: UncollectedCause,
    /// Customer or courier whose payment covers the amount. `None` if nobody owes it.
    pub debtor: Option<Holder>,
    /// Log index from which the money is missing.
    pub index: u64,
    /// True if a run has left it out. The allowance of a later run does not pay it.
    pub waits: bool,
}

/// Reason why pay is not covered by money.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UncollectedCause {
    /// The customer owes the money.
    Unpaid,
    /// The customer had to pay nothing, or less than the pay.
    NotCharged,
    /// The platform's coupon went to a customer who may be the payee.
    Coupon,
    /// The courier holds more cash than they are trusted with.
    CashWithCourier,
    Refunded,
    /// The customer's bank has taken the money back.
    Disputed,
}

/// Log indexes between which everything that a customer or courier came to owe has been paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaidSpan {
    pub after: u64,
    pub before: u64,
}

/// Lets runs pay uncollected pay, or takes it out of the balance. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideUncollected {
    /// Derived from the operator and the request's idempotency key.
    pub booking_id: BookingId,
    pub payee: Payee,
    /// `None` for all orders.
    pub order_id: Option<OrderId>,
    /// Sum that the operator has seen. The command is rejected with `VersionChanged` if it differs.
    pub amount: Money,
    pub pay: bool,
    pub reason: String,
    pub request: Digest,
}

/// Uncollected pay that one run gives one payee.
pub(crate) fn allowance(city: &impl View, at: Timestamp) -> Result<Money, Unreadable> {
    let chosen = city.terms()?.and_then(|terms| terms.selling.at(at).uncollected_allowance);
    Ok(chosen.unwrap_or(Money(UNCOLLECTED_ALLOWANCE)))
}

/// Cash that counts as collected while one courier holds it.
pub(crate) fn trusted_cash(city: &impl View, at: Timestamp) -> Result<Money, Unreadable> {
    Ok(Money(allowance(city, at)?.0.saturating_mul(TRUSTED_CASH_ALLOWANCES)))
}

fn sum(rows: &[UncollectedPay], is_counted: impl Fn(&UncollectedPay) -> bool) -> i64 {
    rows.iter().filter(|it| is_counted(it)).map(|it| it.amount.0).sum()
}

impl Balance {
    pub(crate) fn add_uncollected(
        &mut self,
        city: &impl View,
        mut row: UncollectedPay,
    ) -> Result<(), Unreadable> {
        if self.uncollected.len() >= UNCOLLECTED_ROWS {
            self.uncollected = self.still_uncollected(city)?;
        }
        if self.uncollected.len() >= UNCOLLECTED_ROWS {
            let is_sum = |it: &&mut UncollectedPay| it.order_id.is_none() && it.cause == row.cause;
            if let Some(sum) = self.uncollected.iter_mut().find(is_sum) {
                sum.amount.0 = sum.amount.0.saturating_add(row.amount.0);
                return Ok(());
            }
            (row.order_id, row.payment_id, row.debtor) = (None, None, None);
        }
        self.uncollected.push(row);
        Ok(())
    }

    /// Lowers the uncollected pay of an order, after a refund has taken it out of the balance.
    pub(crate) fn take_uncollected(&mut self, order_id: OrderId, mut amount: i64) {
        for row in self.uncollected.iter_mut().filter(|it| it.order_id == Some(order_id)) {
            let taken = row.amount.0.min(amount);
            (row.amount.0, amount) = (row.amount.0 - taken, amount - taken);
        }
        self.uncollected.retain(|it| !it.amount.is_zero());
    }

    /// Notes that an entry has paid or ended what this customer or courier owed.
    pub(crate) fn note_payment(
        &mut self,
        city: &impl View,
        stamp: &Stamp,
        what: LedgerKind,
    ) -> Result<(), Unreadable> {
        if !stamp.level.keeps_rows() {
            return Ok(());
        }
        let is_customer = matches!(self.holder, Holder::Customer(_));
        let is_handed_in = matches!(self.holder, Holder::CourierCash(_))
            && what.is_payout()
            && self.amount <= trusted_cash(city, stamp.at)?;
        if is_handed_in || (is_customer && what == LedgerKind::DebtPaid) {
            let after = self.paid.pop().map_or(0, |last| last.after);
            self.paid.push(PaidSpan { after, before: stamp.index });
        } else if is_customer && what == LedgerKind::DebtForgiven {
            self.paid.retain(|it| it.after < it.before);
            self.paid.push(PaidSpan { after: stamp.index, before: stamp.index });
            if self.paid.len() > PAID_SPANS {
                self.paid.remove(0);
            }
        }
        Ok(())
    }

    /// Returns the uncollected pay whose money has not come since, oldest first.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn still_uncollected(&self, city: &impl View) -> Result<Vec<UncollectedPay>, Unreadable> {
        self.uncollected_after(city, Money::ZERO)
    }

    /// Returns the uncollected pay that is left after a run has set off this much cash.
    fn uncollected_after(
        &self,
        city: &impl View,
        cash: Money,
    ) -> Result<Vec<UncollectedPay>, Unreadable> {
        let mut book = FundsBook::new(city, 0);
        if let (Holder::Courier(id), false) = (self.holder, cash.is_zero()) {
            book.set_off(id, cash.0)?;
        }
        let mut rows = Payee::of(self.holder).map_or(Ok(Vec::new()), |it| book.withheld(it))?;
        for row in &self.uncollected {
            let debtor = row.debtor.map(|debtor| city.balance(debtor)).transpose()?.flatten();
            let mut paid = debtor.iter().flat_map(|it| &it.paid);
            if !paid.any(|it| (it.after..it.before).contains(&row.index)) {
                rows.push(*row);
            }
        }
        Ok(rows)
    }

    /// Returns the most that a run may take from this balance, which was `earned` at the log index
    /// `upto`. That includes the `cash` which the run sets off.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn payable(
        &self,
        city: &impl View,
        now: Timestamp,
        (earned, upto): (Money, u64),
        cash: Money,
    ) -> Result<Money, Unreadable> {
        let rows = self.uncollected_after(city, cash)?;
        let allowed = sum(&rows, |it| it.index <= upto && !it.waits).min(allowance(city, now)?.0);
        let then = earned.0 - sum(&rows, |it| it.index <= upto);
        // A refund or a dispute after the period may have lowered it.
        let today = -self.amount.0 - sum(&rows, |_| true);
        Ok(Money((then.min(today) + allowed).max(0)))
    }

    /// Uses a run's allowance for the oldest pay up to a log index. The rest of it waits.
    pub(super) fn use_allowance(
        &mut self,
        city: &impl View,
        now: Timestamp,
        upto: u64,
    ) -> Result<(), Unreadable> {
        let mut left = allowance(city, now)?.0;
        self.uncollected = self.still_uncollected(city)?;
        for row in self.uncollected.iter_mut().filter(|it| it.index <= upto && !it.waits) {
            let paid = row.amount.0.min(left);
            (row.amount.0, row.waits, left) = (row.amount.0 - paid, true, left - paid);
        }
        self.uncollected.retain(|it| !it.amount.is_zero());
        Ok(())
    }
}

/// Rejects somebody who records a payment of these debtors for which their own pay waits, at
/// feature level 4.
pub(crate) fn require_other_collector(
    city: &impl View,
    actor: &Actor,
    debtors: &[Holder],
) -> Result<(), Stop> {
    let Some(account) = person(actor).map(|id| city.account(id)).transpose()?.flatten() else {
        return Ok(());
    };
    let mut payees = Vec::from_iter(account.courier.map(Holder::Courier));
    for (id, _) in account.agreed_staff() {
        let Some(restaurant) = city.restaurant(*id)? else { continue };
        let former = restaurant.companies.former.iter().map(|it| it.payee_id);
        payees.extend(former.chain([restaurant.payee_id()]).map(Holder::Restaurant));
    }
    for payee in payees {
        let balance = balance_of(city, payee)?;
        if balance.uncollected.is_empty() {
            continue;
        }
        let rows = balance.still_uncollected(city)?;
        if rows.iter().filter_map(|it| it.debtor).any(|it| debtors.contains(&it)) {
            return Err(Rejection::OwnMatter.into());
        }
    }
    Ok(())
}

pub(crate) fn decide_uncollected(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DecideUncollected,
) -> Result<Outcome, Stop> {
    let DecideUncollected { booking_id, payee, order_id, amount, pay, reason, request } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    require_other_judge(city, stamp, actor, &[payee.concerned(city)?])?;
    let holder = payee.holder();
    if let Some(made) = city.booking(booking_id)? {
        return repeated(made.holder == holder && made.request == request, made.made_index);
    }
    field::letters("/reason", &reason, 1..=TEXT_LETTERS)?;
    let balance = balance_of(city, holder)?;
    let rows = balance.still_uncollected(city)?.into_iter();
    let (decided, rest): (Vec<_>, Vec<_>) =
        rows.partition(|it| order_id.is_none() || it.order_id == order_id);
    if decided.is_empty() || sum(&decided, |_| true) != amount.0 {
        return Err(Rejection::VersionChanged { version: balance.revision }.into());
    }
    let mut changes = Changes::new(stamp);
    let refusal = DecisionRecord::of_pay(city, stamp, payee, amount, PayCause::Uncollected)?;
    if stamp.level.keeps_rows() {
        changes.balance_mut(city, holder)?.uncollected = rest;
    } else {
        let mut book = FundsBook::new(city, stamp.index);
        book.decide(payee, order_id, (!pay).then_some(refusal.id))?;
        book.close(city)?.into_iter().for_each(|write| changes.write(write));
    }
    if !pay {
        let mut draft = LedgerDraft::new(LedgerKind::PayRefused);
        draft.owe(holder, Holder::Platform, PostingKind::Loss, amount);
        changes.book(city, draft)?;
        for id in BTreeSet::from_iter(decided.iter().filter_map(|it| it.order_id)) {
            if stamp.level.keeps_rows() {
                changes.note_refused_pay(city, id)?;
            }
            changes.lower_proposal(
                city,
                id,
                payee,
                Money(sum(&decided, |it| it.order_id == Some(id))),
            )?;
        }
        changes.add_decision(DecisionRecord { order_id, ..refusal });
    }
    changes.note_payout(city)?;
    let booking = Booking { id: booking_id, holder, made_index: stamp.index, request };
    changes.write(Write::Booking(Arc::new(booking)));
    changes.event(Event::UncollectedDecided { booking_id, amount, paid: pay });
    Ok(changes.yes())
}
