//! Finds the amounts and the orders that a restore undoes. Incarnations share their older records,
//! so each is kept under its id.

use domain::ids::{ClaimId, OrderId};
use domain::ledger::LedgerKind;
use domain::money::Money;
use domain::payment::Method;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use storage::{CityView, PAGE};

/// Kinds of ledger entries for money that people have moved by hand.
const BY_HAND: [LedgerKind; 7] = [
    LedgerKind::Adjusted,
    LedgerKind::DifferenceBooked,
    LedgerKind::CashHandedIn,
    LedgerKind::RefundHandedOver,
    LedgerKind::TaxPaid,
    LedgerKind::DebtPaid,
    LedgerKind::DebtForgiven,
];

/// Amounts and orders that a restored state does not have, in words.
#[derive(Debug, Default)]
pub(super) struct LaterMoney {
    /// Amounts of commands that have only one, by log index.
    pub(super) amounts: BTreeMap<u64, String>,
    /// Payouts of runs and refunds, by log index and id.
    pub(super) parts: BTreeMap<u64, BTreeMap<[u8; 16], String>>,
    /// Orders, by the log index that placed them.
    pub(super) orders: BTreeMap<u64, String>,
}

/// A later state, and the first log index of it that the restore undoes.
pub(super) struct LaterState<'a> {
    pub(super) view: &'a CityView,
    pub(super) from: u64,
    pub(super) currency: &'a str,
}

impl LaterState<'_> {
    fn money(&self, amount: Money) -> String {
        format!("{} {}", amount.in_units(self.currency), self.currency)
    }
}

impl LaterMoney {
    /// Reads one later state. `subjects` are those of its undone commands.
    pub(super) fn read(
        &mut self,
        later: &LaterState<'_>,
        subjects: &BTreeSet<String>,
    ) -> anyhow::Result<()> {
        self.read_payouts(later)?;
        let mut orders = self.read_ledger(later)?;
        // The ledger has neither open orders nor refunds that the gateway has not confirmed.
        for subject in subjects {
            orders.extend(subject.parse::<OrderId>().ok());
            if let Ok(id) = subject.parse::<ClaimId>() {
                orders.extend(later.view.claim(id)?.map(|claim| claim.order_id));
            }
        }
        orders.into_iter().try_for_each(|id| self.read_order(later, id))
    }

    fn read_payouts(&mut self, later: &LaterState<'_>) -> anyhow::Result<()> {
        let mut after = None;
        while let page @ [.., last] = &*later.view.payouts(after, PAGE)? {
            after = Some(last.id);
            for payout in page {
                let amount = later.money(payout.amount);
                match payout.details.as_deref().filter(|it| it.run_id.is_some()) {
                    Some(details) if details.revision >= later.from => {
                        let failed = if details.has_failed() { ", failed" } else { "" };
                        let (payee, day) = (payout.payee.holder(), details.through);
                        // Of a run that the restore keeps, only the last step is undone.
                        let is_kept = payout.made_index < later.from;
                        let index = if is_kept { details.revision } else { payout.made_index };
                        let line = format!("{amount} to {payee}, through {day}{failed}");
                        self.parts.entry(index).or_default().insert(payout.id.0, line);
                    }
                    None if payout.made_index >= later.from => {
                        self.amounts.insert(payout.made_index, amount);
                    }
                    Some(_) | None => {}
                }
            }
        }
        Ok(())
    }

    /// Notes the money that was moved by hand, and returns the orders of all later entries.
    fn read_ledger(&mut self, later: &LaterState<'_>) -> anyhow::Result<BTreeSet<OrderId>> {
        let (mut after, mut orders) = ((later.from.saturating_sub(1), u32::MAX), BTreeSet::new());
        while let page @ [.., last] = &*later.view.ledger(Some(after), PAGE)? {
            after = (last.index, last.number);
            orders.extend(page.iter().filter_map(|entry| entry.order_id));
            for entry in page.iter().filter(|entry| BY_HAND.contains(&entry.what)) {
                let moved = entry.postings.iter().map(|it| it.amount.max(Money::ZERO)).sum();
                self.amounts.insert(entry.index, later.money(moved));
            }
        }
        Ok(orders)
    }

    fn read_order(&mut self, later: &LaterState<'_>, id: OrderId) -> anyhow::Result<()> {
        let view = later.view;
        let Some(order) = view.order(id)? else { return Ok(()) };
        for refund in view.refunds_of_order(id)?.iter().filter(|it| it.made_index >= later.from) {
            let state = if refund.is_owed { "still owed".to_owned() } else { word(refund.status) };
            let line = format!("{} refund for {id}, {state}", later.money(refund.amount));
            self.parts.entry(refund.made_index).or_default().insert(refund.id.0, line);
        }
        if order.placed_index < later.from {
            return Ok(());
        }
        let payment = view.payment(order.payment_id)?.map(|it| match it.method {
            Method::Cash => "cash".to_owned(),
            Method::Local(ref local) => format!("{} {} {}", local.kind, word(it.status), it.id),
            Method::Card { .. } | Method::SingleUse { .. } | Method::Wallet { .. } => {
                format!("card {} {}", word(it.status), it.id)
            }
        });
        let name = view.restaurant(order.restaurant_id)?.map(|it| it.profile.name.clone());
        let (name, payment) = (name.unwrap_or_default(), payment.unwrap_or_default());
        let (total, state) = (later.money(order.receipt.total), word(order.status.state()));
        let (at, restaurant) = (order.placed_at, order.restaurant_id);
        let line = format!("{at} {id} {state} at {restaurant} {name:?}, {total}, {payment}");
        self.orders.insert(order.placed_index, line);
        Ok(())
    }
}

/// Returns the name that the API has for a state.
fn word(state: impl Serialize) -> String {
    serde_json::json!(state).as_str().unwrap_or_default().to_owned()
}
