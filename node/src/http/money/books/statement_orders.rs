//! Finds the orders of a statement or an invoice in the ledger. Later events do not change the
//! result.

use super::BooksContext;
use crate::http::request::auth::Person;
use crate::http::request::csv_table::{CsvChunk, wants_csv};
use crate::http::request::error::ApiResult;
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::papers::InvoicedDelivery;
use api::wire::Page;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use domain::calendar::LocalDate;
use domain::ledger::{Payout, PostingKind};
use domain::money::Money;
use domain::paper::{Paper, PaperKind, PaperSubject};
use papers::ListedOrder;
use std::collections::BTreeMap;
use storage::{CityView, ListPosition, PAGE};

/// Lists what a statement's payee has earned with each order, or the fees of an invoice, oldest
/// first. Empty for other papers.
pub(super) fn of(view: &CityView, time_zone: &str, paper: &Paper) -> ApiResult<Vec<ListedOrder>> {
    if let (true, PaperSubject::Month(month)) = (paper.lists_orders, &paper.subject) {
        return deliveries(view, time_zone, paper, *month);
    }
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
                    amount: Money::ZERO,
                    reference: String::new(),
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

/// Lists the fees that a shop was charged in a month, with its own references.
fn deliveries(
    view: &CityView,
    time_zone: &str,
    paper: &Paper,
    month: LocalDate,
) -> ApiResult<Vec<ListedOrder>> {
    let (mut orders, mut places, mut after) = (Vec::<ListedOrder>::new(), BTreeMap::new(), None);
    let Some((payee, since)) = paper.payee.zip(month.begins(time_zone)) else { return Ok(orders) };
    let (holder, terms) = (payee.holder(), view.terms()?);
    let is_fee = |kind| matches!(kind, PostingKind::CourierFee | PostingKind::CourierFeeTax);
    loop {
        let page = view.ledger_of(holder, since, after.as_deref(), PAGE)?;
        for entry in page.iter().filter(|it| it.at <= paper.issued_at) {
            let day = terms.as_ref().map(|it| *it.day.at(entry.at)).unwrap_or_default();
            let date = day.date_of(entry.at, time_zone);
            let fees = entry.postings.iter().filter(|it| it.holder == holder && is_fee(it.kind));
            let amount: Money = fees.map(|it| it.amount).sum();
            let is_listed = !amount.is_zero() && date.month_start() == month;
            let Some(order_id) = entry.order_id.filter(|_| is_listed) else { continue };
            let place = *places.entry(order_id).or_insert(orders.len());
            if place == orders.len() {
                let parcel = view.order(order_id)?.and_then(|it| it.parcel().cloned());
                let reference = parcel.and_then(|it| it.reference.or(it.external_id));
                let (amount, reference) = (Money::ZERO, reference.unwrap_or_default());
                orders.push(ListedOrder { order_id, date, amount, reference });
            }
            orders[place].amount.0 += amount.0;
        }
        after = page.last().filter(|it| page.len() == PAGE && it.at <= paper.issued_at).cloned();
        if after.is_none() {
            orders.retain(|it| !it.amount.is_zero());
            return Ok(orders);
        }
    }
}

/// List the deliveries of a shop's invoice
///
/// For the same people as the PDF, and for papers with `has_deliveries`.
#[utoipa::path(get, path = "/papers/{id}/deliveries", tag = "orders",
    params(("id" = String, Path, description = "Id of the paper, doc_.."),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with decimal amounts; JSON if absent")),
    responses((status = 200, body = Page<InvoicedDelivery>, description = "All, oldest first")))]
pub(super) async fn invoiced_deliveries(
    Person { account, .. }: Person,
    context: BooksContext,
    Path(id): Path<String>,
    Params(asked): Params<FormatQuery>,
    headers: HeaderMap,
) -> ApiResult<Response> {
    let (is_csv, read) =
        (wants_csv(asked.format.as_deref(), &headers)?, context.reads.current().await?);
    let paper = super::papers::own_paper(&read.view, &account, &id)?;
    let work = move |BooksContext { facts, .. }: &BooksContext, read: ReadSnapshot| {
        let mut table =
            CsvChunk::new(&["date", "number", "reference", "fee", "currency", "order_id"]);
        let mut data = Vec::new();
        let all = if paper.kind == PaperKind::CommissionInvoice {
            of(&read.view, &facts.time_zone, &paper)?
        } else {
            Vec::new()
        };
        for ListedOrder { order_id, date, amount, reference } in all {
            let (number, fee) = (order_id.number(), facts.money(amount));
            let [units, currency] = CsvChunk::money(&fee);
            table.row(&[
                date.to_string(),
                number.clone(),
                reference.clone(),
                units,
                currency,
                order_id.to_string(),
            ]);
            data.push(InvoicedDelivery { order_id, number, date, reference, fee });
        }
        let page = axum::Json(Page { data, next_cursor: None, has_more: false });
        let answer = if is_csv { table.into_response() } else { page.into_response() };
        Ok((FdIndex(read.index), answer).into_response())
    };
    context.long(read, work).await
}

#[derive(Debug, serde::Deserialize)]
pub(super) struct FormatQuery {
    format: Option<String>,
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
