//! Finds the orders of a statement in the ledger. Later events do not change the result.

use crate::http::request::error::ApiResult;
use domain::calendar::LocalDate;
use domain::ledger::Payout;
use domain::paper::{Paper, PaperSubject};
use papers::ListedOrder;
use std::collections::BTreeMap;
use storage::{CityView, ListPosition, PAGE};

/// Lists what a statement's payee has earned with each order, oldest first. Empty for other papers.
pub(super) fn of(view: &CityView, time_zone: &str, paper: &Paper) -> ApiResult<Vec<ListedOrder>> {
    let (mut orders, mut places, mut after) = (Vec::new(), BTreeMap::new(), None);
    let (true, PaperSubject::Payout { payout_id, .. }) = (paper.lists_orders, &paper.subject)
    else {
        return Ok(orders);
    };
    let Some(payout) = view.payout(*payout_id)? else { return Ok(orders) };
    let (holder, from, upto) = (
        payout.payee.holder(),
        paid_before(view, &payout)?,
        payout.details.as_ref().map_or(0, |it| it.upto),
    );
    let Some(first) = view.ledger(Some((from, u32::MAX)), 1)?.pop() else { return Ok(orders) };
    let since = view.time_history()?.in_order(first.index, first.at);
    loop {
        let page = view.ledger_of(holder, since, after.as_deref(), PAGE)?;
        for entry in page.iter().filter(|it| from < it.index && it.index <= upto) {
            let Some(order_id) = entry.order_id else { continue };
            let place = *places.entry(order_id).or_insert(orders.len());
            if place == orders.len() {
                orders.push(ListedOrder {
                    order_id,
                    date: LocalDate::of_entry(entry.at, time_zone),
                    amount: domain::money::Money::ZERO,
                });
            }
            orders[place].amount.0 -= entry
                .postings
                .iter()
                .filter(|it| it.holder == holder)
                .map(|it| it.amount.0)
                .sum::<i64>();
        }
        after = page.last().filter(|last| page.len() == PAGE && last.index <= upto).cloned();
        if after.is_none() {
            return Ok(orders);
        }
    }
}

/// Log index up to which the payee had been paid when this payout was made.
fn paid_before(view: &CityView, payout: &Payout) -> ApiResult<u64> {
    let mut before = Some(ListPosition { at: payout.made_at.plus_ms(1), id: [u8::MAX; 16] });
    while before.is_some() {
        let page = view.newest_payouts(Some(payout.payee), before, 4)?;
        let mut earlier = page
            .records
            .iter()
            .filter(|it| it.made_index < payout.made_index)
            .filter_map(|it| it.details.as_ref());
        if let Some(last) = earlier.find(|it| !it.has_failed() || it.revision > payout.made_index) {
            return Ok(last.upto);
        }
        before = page.next;
    }
    Ok(0)
}
