//! Reservations of an order: stock, slot capacity and a coupon. They are made together when the
//! order is placed. What was not used is released when the order ends.

use super::bill::Bill;
use super::case::OrderCase;
use crate::account::Tab;
use crate::event::Event;
use crate::ids::AccountId;
use crate::money::Money;
use crate::outcome::Write;
use crate::payout::UncollectedCause;
use crate::slot::hold::SlotReservation;
use crate::stock::{Stock, StockHold};
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl OrderCase {
    /// Writes the reservations that were checked when the basket was priced.
    pub(crate) fn take(&mut self, stocks: Vec<Stock>, slot: Option<SlotReservation>) {
        let revision = self.revision();
        for mut stock in stocks {
            stock.revision = revision;
            self.write(Write::Stock(Arc::new(stock)));
        }
        if let Some(taken) = slot {
            self.with_changes(|changes| taken.write(changes));
        }
    }

    /// Marks the reserved portions as used, because the kitchen has started.
    pub(crate) fn cook(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.order().holds.cooked {
            return Ok(());
        }
        self.order_mut().holds.cooked = true;
        for hold in self.order().holds.stock.clone() {
            self.change_stock(city, hold.target, |stock| stock.sell(hold.quantity))?;
        }
        Ok(())
    }

    /// Returns reserved portions to the stock, unless the kitchen has started.
    pub(crate) fn give_back_stock(
        &mut self,
        city: &impl View,
        holds: &[StockHold],
    ) -> Result<(), Unreadable> {
        if self.order().holds.cooked {
            return Ok(());
        }
        for hold in holds {
            self.change_stock(city, hold.target, |stock| stock.give_back(hold.quantity))?;
        }
        Ok(())
    }

    /// Releases what the finished order did not use.
    pub(super) fn release_holds(
        &mut self,
        city: &impl View,
        bill: &Bill,
    ) -> Result<(), Unreadable> {
        let holds = self.order().holds.clone();
        self.give_back_stock(city, &holds.stock)?;
        if !holds.cooked {
            self.order_mut().holds.stock.clear();
            if let Some(held) = holds.slot {
                self.give_back_slot(city, &held)?;
                self.order_mut().holds.slot = None;
            }
        }
        if bill.fault.is_none() {
            self.give_stamps(city)?;
        }
        if bill.customer_pays > Money::ZERO {
            return self.count_charge(city);
        }
        // A coupon that paid for the whole order is used as well.
        if bill.is_owed_for() { Ok(()) } else { self.return_coupon(city) }
    }

    /// Adds the price of an unpaid cash order to the customer's debt.
    pub(crate) fn owe(&mut self, city: &impl View, owed: Money) -> Result<(), Unreadable> {
        let (order_id, account_id) = (self.order().id, self.order().customer_id);
        self.change_tab(city, |tab| {
            tab.debt = tab.debt.checked_add(owed).unwrap_or(tab.debt);
        })?;
        self.remember_caller(city)?;
        self.event(Event::DebtAdded { account_id, order_id, amount: owed });
        self.lose_cover(city, owed, UncollectedCause::Unpaid)
    }

    fn count_charge(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.change_tab(city, |tab| tab.charged_orders = tab.charged_orders.saturating_add(1))
    }

    pub(crate) fn change_tab(
        &mut self,
        city: &impl View,
        change: impl FnOnce(&mut Tab),
    ) -> Result<(), Unreadable> {
        let account_id = self.order().customer_id;
        let mut tab = match self.take_tab() {
            Some(tab) => tab,
            None => tab_of(city, account_id)?,
        };
        change(&mut tab);
        self.put_tab(tab);
        Ok(())
    }

    pub(crate) fn give_back_slot(
        &mut self,
        city: &impl View,
        held: &crate::slot::SlotHold,
    ) -> Result<(), Unreadable> {
        let restaurant_id = self.order().restaurant_id;
        if let Some(slot) = city.slot(restaurant_id, held.start)? {
            let slot = Arc::unwrap_or_clone(slot).without(held, self.revision());
            self.write(Write::Slot(Arc::new(slot)));
        }
        Ok(())
    }
}

/// Loads the debt record (tab) of a customer. Empty if they were never charged.
pub(crate) fn tab_of(city: &impl View, account_id: AccountId) -> Result<Tab, Unreadable> {
    Ok(city.tab(account_id)?.map_or(
        Tab {
            account_id,
            charged_orders: 0,
            debt: Money::ZERO,
            revision: 0,
            earlier: Vec::new(),
            vouchers: Vec::new(),
            bound: Vec::new(),
        },
        Arc::unwrap_or_clone,
    ))
}
