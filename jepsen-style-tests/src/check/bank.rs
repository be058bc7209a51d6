//! Checks I6: the ledger sums to zero, refunds never exceed captures, each delivered order was
//! captured once, nobody is paid twice, and the gateway's journal agrees to the cent.

use super::charges::{self, EndedOrder};
use super::verdict::{Example, Verdict};
use super::{ParsedHistory, ledger, payouts};
use crate::evidence::{Balances, Charge, Evidence};
use crate::history::LineKind;
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let at_rest = || case.evidence.iter().filter(|shown| shown.at_rest);
    let journal = at_rest().find_map(|shown| {
        let Evidence::Journal(journal) = &shown.evidence else { return None };
        Some(journal)
    });
    let transfers = journal.map_or(&[][..], |journal| &journal.transfers);
    let journal = journal.map(|journal| journal.charges.as_slice());
    let (mut wrong, mut checked) = (Vec::new(), 0);
    for shown in at_rest() {
        let Evidence::Balances(balances) = &shown.evidence else { continue };
        checked += balances.accounts.len();
        let node = shown.node.map(|node| format!("node {node}: ")).unwrap_or_default();
        checked += balances.payouts.len() + balances.papers.len();
        let sent = transfers.iter().map(|transfer| transfer.amount).sum();
        let unbalanced = ledger::check(&balances.accounts, journal, sent);
        let unbalanced = unbalanced.iter().map(ToString::to_string);
        let lost = lost_runs(case, balances);
        for violation in unbalanced.chain(payouts::check(balances, transfers)).chain(lost) {
            wrong.push(Example::at(format!("{node}{violation}"), [shown.line.i]));
        }
    }
    if let Some(journal) = journal {
        let orders = ended(case);
        checked += orders.len() + journal.len();
        wrong.extend(charges::check(&orders, journal).into_iter().map(Example::new));
        wrong.extend(journal.iter().filter_map(overdrawn));
    }
    Verdict::of(checked, wrong, "nobody read the books or the gateway's journal")
}

/// Reports the acknowledged payout runs that the books lack.
fn lost_runs(case: &ParsedHistory<'_>, books: &Balances) -> Vec<String> {
    let acknowledged = case.lines.iter().filter(|line| line.kind == LineKind::Ok);
    let runs = acknowledged.filter_map(|line| line.value["run_id"].as_str());
    let lost = runs.filter(|id| books.payouts.iter().all(|payout| payout.run_id != *id));
    lost.map(|id| format!("{id} was acknowledged, and has no payouts")).collect()
}

/// Reports a charge whose refunds exceed its capture.
fn overdrawn(charge: &Charge) -> Option<Example> {
    let (captured, refunded) = (charge.captured, charge.refunded());
    let what = || format!("{} took {captured} and gave back {refunded}", charge.id);
    (refunded > captured).then(|| Example::new(what()))
}

/// Collects all orders, each in the newest revision that any node returned.
fn ended(case: &ParsedHistory<'_>) -> Vec<EndedOrder> {
    let mut newest: BTreeMap<&str, &Value> = BTreeMap::new();
    let revision = |order: &Value| order["revision"].as_u64().unwrap_or_default();
    for shown in case.evidence.iter().filter(|shown| shown.at_rest) {
        let Evidence::Order(seen) = &shown.evidence else { continue };
        for order in [&seen.current, &seen.own].into_iter().flatten() {
            let known = newest.entry(&seen.order_id).or_insert(order);
            if revision(order) > revision(known) {
                *known = order;
            }
        }
    }
    newest.into_iter().map(|(id, order)| ended_so(id, order)).collect()
}

/// Whether an order is paid in cash. Cash never reaches the gateway: it is collected at the door or
/// owed until the next order.
fn by_cash(order: &Value) -> bool {
    order["payment_state"] == "cash_collected" || order["payment_state"] == "none"
}

fn ended_so(id: &str, order: &Value) -> EndedOrder {
    let amount = |value: &Value, pointer: &str| value.pointer(pointer).and_then(Value::as_i64);
    let owed = match amount(order, "/bill/customer_pays/amount") {
        Some(billed) => billed,
        None if order["state"] == "completed" => {
            amount(order, "/receipt/total/amount").unwrap_or_default()
        }
        None => 0,
    };
    let rows = |name: &str| order[name].as_array().map(Vec::as_slice).unwrap_or_default();
    let name = |payment: &Value| Some(payment["payment_id"].as_str()?.to_owned());
    let (own, tips): (Vec<_>, Vec<_>) =
        rows("payments").iter().partition(|payment| payment["tip_for"].is_null());
    let done = rows("refunds").iter().filter(|refund| refund["state"] == "done");
    let done = done.filter(|it| tips.iter().all(|tip| tip["payment_id"] != it["payment_id"]));
    let refunded = done.filter_map(|refund| amount(refund, "/amount/amount")).sum();
    let taken = tips.into_iter().filter(|tip| tip["state"] == "captured");
    EndedOrder {
        order_id: id.to_owned(),
        unowed: own
            .iter()
            .filter_map(|it| Some((name(it)?, amount(it, "/unowed/amount")?)))
            .collect(),
        attempts: own.into_iter().filter_map(name).collect(),
        owed: if by_cash(order) { 0 } else { owed },
        refunded,
        tips: taken.filter_map(|tip| Some((name(tip)?, amount(tip, "/amount/amount")?))).collect(),
    }
}
