//! Takes over the pay that is withheld when a city reaches the gate's feature level.

use super::FundsBook;
use crate::ids::{AccountId, OrderId};
use crate::ledger::{Holder, Payee, balance_of};
use crate::outcome::{Changes, Write};
use crate::payout::UncollectedPay;
use crate::view::{Unreadable, View};
use std::cmp::Reverse;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Moves the rows of all balances into the funds of their orders. No amount changes.
pub(crate) fn take_over_withheld_pay(
    city: &impl View,
    changes: &mut Changes,
) -> Result<(), Unreadable> {
    let mut rows = Vec::new();
    for holder in city.payees_with_rows()? {
        let (Some(payee), mut balance) = (Payee::of(holder), balance_of(city, holder)?) else {
            continue;
        };
        rows.extend(balance.still_uncollected(city)?.into_iter().map(|row| (payee, row)));
        balance.uncollected.clear();
        changes.write(Write::Balance(Arc::new(balance)));
    }
    // A debtor answers for their newest orders, as far as their balance goes.
    rows.sort_by_key(|(payee, row)| (Reverse(row.index), payee.holder()));
    let (mut book, mut seen) = (FundsBook::new(city, changes.stamp().index), BTreeSet::new());
    let mut debts = BTreeMap::<Holder, i64>::new();
    for (payee, row) in rows {
        let id = row.order_id.unwrap_or_else(|| id_of_sum(payee, &row));
        let funds = book.of(id)?;
        if seen.insert(id) {
            // Money beyond the covered pay must not release what those rules have withheld.
            funds.expected.0 = funds.shares.iter().map(|it| it.earned.0).sum();
            funds.cause = row.cause;
        }
        (funds.is_sum, funds.index) = (row.order_id.is_none(), row.index);
        let share = funds.share(payee);
        share.earned.0 += row.amount.0;
        share.withheld.0 += row.amount.0;
        share.left_out.0 += if row.waits { row.amount.0 } else { 0 };
        if let Some(debtor) = row.debtor {
            let left = match debts.entry(debtor) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(place) => place.insert(balance_of(city, debtor)?.amount.0),
            };
            let owed = row.amount.0.min(*left).max(0);
            (*left, funds.expected.0) = (*left - owed, funds.expected.0 + owed);
            funds.debt(debtor).owed.0 += owed;
        }
    }
    for id in seen {
        book.of(id)?.balance();
    }
    book.close(city)?.into_iter().for_each(|write| changes.write(write));
    Ok(())
}

fn id_of_sum(payee: Payee, row: &UncollectedPay) -> OrderId {
    let id = payee.id_bytes();
    OrderId::derive(AccountId(id).city(), &[b"sum", &id, &[row.cause as u8]])
}
