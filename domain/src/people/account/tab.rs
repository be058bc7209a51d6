//! Debts of customers for cash orders, and how many of their orders were charged.

use super::{BoundAccounts, OperatorRole};
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::ledger::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::limits::EARLIER_ACCOUNTS;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::uncollected::require_other_collector;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Debt and number of charged orders of a customer. A customer without a record owes nothing and
/// was never charged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tab {
    pub account_id: AccountId,
    /// Number of orders that were charged.
    pub charged_orders: u32,
    /// Owed for cash orders that ended with a charge but without payment. The customer cannot pay
    /// cash until it is settled.
    pub debt: Money,
    pub revision: u64,
    /// Erased accounts with the same contact, newest first. Their coupons count as used.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier: Vec<AccountId>,
    /// Vouchers that the person has got or given lately, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vouchers: Vec<crate::coupon::Voucher>,
    /// Accounts with the same contact whose debts and bans count too, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bound: Vec<AccountId>,
}

/// Marks a debt as paid or waived, with those of [`BoundAccounts`]. Allowed for support staff and
/// operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClearDebt {
    pub account_id: AccountId,
    /// The debt that the caller last read. The command is rejected with `VersionChanged` if the
    /// current amount differs.
    pub debt: Money,
    pub reason: String,
    #[serde(default)]
    pub how: DebtSettlement,
}

/// Way in which a debt was settled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DebtSettlement {
    /// The platform received the money.
    #[default]
    Paid,
    /// The platform bears the loss.
    Forgiven,
}

pub(crate) fn clear_debt(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ClearDebt,
) -> Result<Outcome, Stop> {
    let ClearDebt { account_id, debt, reason, how } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    let account = city.account(account_id)?.ok_or(Rejection::AccountUnknown)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(account_id)])?;
    field::reason(stamp.level, &reason, 0)?;
    let revision = city.tab(account_id)?.map_or(account.created_index, |it| it.revision);
    let tabs = BoundAccounts::of(city, account_id)?.open_tabs(city)?;
    if tabs.is_empty() {
        return Ok(Outcome::unchanged(revision));
    }
    if tabs.iter().map(|it| it.debt).sum::<Money>() != debt {
        return Err(Rejection::VersionChanged { version: revision }.into());
    }
    let mut changes = Changes::new(stamp);
    let (what, bearer, kind) = match how {
        DebtSettlement::Paid => (LedgerKind::DebtPaid, Holder::Till, PostingKind::Debt),
        DebtSettlement::Forgiven => (LedgerKind::DebtForgiven, Holder::Platform, PostingKind::Loss),
    };
    for tab in tabs {
        let (account_id, amount) = (tab.account_id, tab.debt);
        let debtors = tab.earlier.iter().copied().chain([account_id]).map(Holder::Customer);
        require_other_collector(city, actor, &Vec::from_iter(debtors))?;
        let mut draft = LedgerDraft::new(what);
        draft.owe(bearer, Holder::Customer(account_id), kind, amount);
        changes.book(city, draft)?;
        for earlier in &tab.earlier {
            let balance = changes.balance_mut(city, Holder::Customer(*earlier))?;
            balance.note_payment(city, stamp, what)?;
        }
        let paid = Tab { debt: Money::ZERO, revision: stamp.index, ..Arc::unwrap_or_clone(tab) };
        changes.write(Write::Tab(Arc::new(paid)));
        changes.event(Event::DebtCleared { account_id, amount });
    }
    Ok(changes.yes())
}

impl Tab {
    /// Lets the debts and bans of another account count, and of those that are bound to it.
    pub(super) fn bind(&mut self, other: &Self) {
        for id in other.bound.iter().rev().chain([&other.account_id]) {
            self.bound.retain(|it| it != id);
            self.bound.insert(0, *id);
        }
        self.bound.retain(|id| *id != self.account_id);
        self.bound.truncate(EARLIER_ACCOUNTS);
    }
}
