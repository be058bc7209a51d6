//! Refunds of a cash order whose price became a debt. They lower that debt, and are handed over
//! only once it is paid.

use super::Refund;
use super::make::standing_refunds;
use crate::Rule;
use crate::account::Tab;
use crate::event::Event;
use crate::ids::AccountId;
use crate::ledger::{Holder, LedgerKind, PostingKind};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::reservations::tab_of;
use crate::outcome::Write;
use crate::payment::{Method, PaymentStatus};
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl OrderCase {
    /// Price of an ended cash order that nobody has collected. Zero for all other orders.
    pub(crate) fn price_on_tab(&self) -> Money {
        let payment = self.payment();
        let is_unpaid = payment.method == Method::Cash && payment.status == PaymentStatus::None;
        let bill = self.order().bill.filter(|_| is_unpaid && self.level().has(Rule::MoneyGate));
        bill.map_or(Money::ZERO, |it| it.customer_pays)
    }

    /// Returns whether the order's debt is open or was paid, and so was not forgiven.
    pub(super) fn is_debt_alive(&self, city: &impl View) -> Result<bool, Unreadable> {
        // Feature level 4 has not noted which debts were forgiven.
        let start = city.level()?.and_then(|it| it.start_of(Rule::MoneyGate));
        let is_known = start.is_none_or(|start| start <= self.order().placed_index);
        let is_forgiven = city.order_funds(self.order().id)?.is_some_and(|it| it.is_forgiven);
        Ok(self.debtor(city)?.is_some() || (is_known && !is_forgiven))
    }

    /// Finds the account that still owes the price. An erasure may have moved the debt.
    fn debtor(&self, city: &impl View) -> Result<Option<AccountId>, Unreadable> {
        let stored = city.payment(self.payment().id)?;
        if stored.is_some_and(|it| it.status == PaymentStatus::CashCollected) {
            // This command has made the debt.
            return Ok(Some(self.order().customer_id));
        }
        let funds = city.order_funds(self.order().id)?;
        let mut open = funds.iter().flat_map(|it| &it.debts).filter(|it| it.owed > Money::ZERO);
        Ok(open.find_map(|it| if let Holder::Customer(id) = it.debtor { Some(id) } else { None }))
    }

    /// Sets a refund that nobody has handed over off against the order's open debt.
    pub(super) fn set_off_refund(
        &mut self,
        city: &impl View,
        refund: &mut Refund,
    ) -> Result<(), Unreadable> {
        if !refund.is_owed || self.price_on_tab().is_zero() {
            return Ok(());
        }
        let Some(account_id) = self.debtor(city)? else { return Ok(()) };
        let (amount, revision) = (refund.amount, self.revision());
        let mut lower = |tab: &mut Tab| {
            refund.is_owed = tab.debt < amount;
            tab.debt.0 -= if refund.is_owed { 0 } else { amount.0 };
        };
        if account_id == self.order().customer_id {
            self.change_tab(city, lower)?;
        } else {
            let mut tab = Tab { revision, ..tab_of(city, account_id)? };
            lower(&mut tab);
            self.write(Write::Tab(Arc::new(tab)));
        }
        if refund.is_owed {
            return Ok(());
        }
        let mut draft = self.draft(LedgerKind::RefundHandedOver);
        draft.owe(Holder::RefundsOwed, Holder::Customer(account_id), PostingKind::Debt, amount);
        self.event(Event::DebtCleared { account_id, amount });
        self.book(city, draft)
    }

    /// Sets the order's earlier refunds off against its new debt.
    pub(crate) fn set_off_refunds(&mut self, city: &impl View) -> Result<(), Unreadable> {
        for refund in standing_refunds(city, self.order())?.into_iter().filter(|it| it.is_owed) {
            let mut refund = Refund { revision: self.revision(), ..Arc::unwrap_or_clone(refund) };
            self.set_off_refund(city, &mut refund)?;
            self.write(Write::Refund(Arc::new(refund)));
        }
        Ok(())
    }
}
