//! The ledger for operators: entries, balances, and evidence for disputed payments.

use super::books::name_of;
use super::reconcile::attempt;
use crate::http::orders::render;
use crate::http::request::auth::Operator;
use crate::http::request::csv_table::{CsvChunk, Entries, wants_csv};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::names;
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::codes::Code;
use api::money as shape;
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use domain::delivery::Delivery;
use domain::ids::{OrderId, PaymentId};
use domain::ledger::{Holder, LedgerEntry, Payee};
use domain::time::Timestamp;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::{CityView, HolderGroup, LedgerPlace, PAGE};

/// Query of the ledger's lists: filters by party (`holder`) and order, the page, and the format
/// (JSON or CSV).
#[derive(Debug, Default, Deserialize)]
pub(super) struct LedgerQuery {
    holder: Option<String>,
    order_id: Option<String>,
    kind: Option<String>,
    from: Option<Time>,
    to: Option<Time>,
    cursor: Option<String>,
    limit: Option<usize>,
    format: Option<String>,
}

impl LedgerQuery {
    fn since(&self) -> Timestamp {
        self.from.map_or(Timestamp(i64::MIN), |from| from.0)
    }

    fn is_before_end(&self, entry: &LedgerEntry) -> bool {
        self.to.is_none_or(|to| entry.at < to.0)
    }

    fn limit(&self) -> ApiResult<usize> {
        match self.limit {
            None => Ok(PAGE / 2),
            Some(limit) if (1..PAGE).contains(&limit) => Ok(limit),
            Some(_) => Err(ApiError::field(Code::ParamInvalid, "limit", "must be from 1 to 199")),
        }
    }
}

/// List entries of the city's ledger (bookkeeping), oldest first
///
/// All entries, or only those of one holder or one order.
#[utoipa::path(get, path = "/ledger", tag = "admin",
    params(("holder" = Option<String>, Query,
        description = "Only entries of this holder, as in `postings`, such as bank"),
        ("order_id" = Option<String>, Query, description = "Only entries of this order, ord_.."),
        ("from" = Option<String>, Query, description = "Only entries from this time on, RFC 3339"),
        ("to" = Option<String>, Query, description = "Only entries before this time, RFC 3339"),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query,
            description = "Rows per page, 1 to 199; 100 if absent, but all rows for CSV"),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with decimal amounts; JSON if absent")),
    responses((status = 200, body = Page<shape::LedgerRow>, description = "The ledger entries")))]
pub(super) async fn entries(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    headers: HeaderMap,
    Params(asked): Params<LedgerQuery>,
) -> ApiResult<Response> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let limit = asked.limit()?;
    let csv = wants_csv(asked.format.as_deref(), &headers)?;
    let mut entries = found(&view, &asked, limit + 1)?;
    entries.retain(|entry| entry.at >= asked.since() && asked.is_before_end(entry));
    if csv && asked.limit.is_none() && asked.order_id.is_none() {
        return Ok((FdIndex(index), whole_table(facts, &view, reads, &asked)?).into_response());
    }
    let has_more = asked.order_id.is_none() && entries.len() > limit;
    if has_more {
        entries.truncate(limit);
    }
    let next_cursor = entries.last().filter(|_| has_more).map(|entry| place_of(entry));
    let data: Vec<_> = entries.iter().map(|entry| shown(&facts, entry)).collect();
    if csv {
        let mut table = CsvChunk::new(&HEAD);
        data.iter().for_each(|row| add(&mut table, &facts, row));
        return Ok((FdIndex(index), table).into_response());
    }
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })).into_response())
}

fn found(view: &CityView, asked: &LedgerQuery, limit: usize) -> ApiResult<Vec<Arc<LedgerEntry>>> {
    let after = asked.cursor.as_deref().map(parse_place).transpose()?;
    match (&asked.holder, &asked.order_id) {
        (None, None) => Ok(view.ledger_since(asked.since(), after, limit)?),
        (Some(holder), None) => {
            let holder = parse_holder(holder)?;
            let wrong =
                || ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
            let after = match after {
                Some(place) => Some(view.ledger_entry(place)?.ok_or_else(wrong)?),
                None => None,
            };
            Ok(view.ledger_of(holder, asked.since(), after.as_deref(), limit)?)
        }
        (None, Some(order_id)) => {
            let order_id: OrderId = params::id(order_id, Code::OrderUnknown)?;
            Ok(view.ledger_of_order(order_id)?)
        }
        (Some(_), Some(_)) => Err(ApiError::field(
            Code::ParamInvalid,
            "holder",
            "send either holder or order_id, not both",
        )),
    }
}

fn parse_group(text: &str) -> ApiResult<HolderGroup> {
    const GROUPS: [(&str, HolderGroup); 5] = [
        ("own", HolderGroup::Own),
        ("customers", HolderGroup::Customers),
        ("restaurants", HolderGroup::Restaurants),
        ("couriers", HolderGroup::Couriers),
        ("cash", HolderGroup::CourierCash),
    ];
    let found = GROUPS.iter().find(|(name, _)| *name == text).map(|(_, group)| *group);
    found.ok_or_else(|| names::unknown("kind", text, GROUPS.map(|(name, _)| name)))
}

fn parse_holder(text: &str) -> ApiResult<Holder> {
    let rule = "must be acc_.., res_.., cou_.., cash:cou_.., gateway, till, bank, platform, tax, \
        disputed, in_transit or refunds_owed";
    text.parse().map_err(|_| ApiError::field(Code::ParamInvalid, "holder", rule))
}

/// List the ledger balances of restaurants, couriers, customers and the platform
///
/// One balance for each restaurant, courier, customer and internal account with ledger entries.
#[utoipa::path(get, path = "/balances", tag = "admin",
    params(("kind" = Option<String>, Query,
        description = "Only one kind: own, customers, restaurants, couriers or cash"),
        ("cursor" = Option<String>, Query,
        description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 199; 100 if absent")),
    responses((status = 200, body = Page<shape::BalanceRow>, description = "Balances")))]
pub(super) async fn balances(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<LedgerQuery>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let limit = asked.limit()?;
    let wrong =
        |_| ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
    let after = asked.cursor.as_deref().map(str::parse::<Holder>).transpose().map_err(wrong)?;
    let mut found = match asked.kind.as_deref().map(parse_group).transpose()? {
        Some(group) => view.balances_of(group, after).take(limit + 1).collect::<Result<_, _>>()?,
        None => view.balances(after, limit + 1)?,
    };
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next_cursor = found.last().filter(|_| has_more).map(|last| last.holder.to_string());
    let mut data = Vec::new();
    for balance in found {
        let mut payee = Payee::of(balance.holder);
        if let Holder::CourierCash(id) = balance.holder {
            payee = Some(Payee::Courier(id));
        }
        data.push(shape::BalanceRow {
            holder: balance.holder.to_string(),
            amount: facts.money(balance.amount),
            entries: balance.entries,
            name: payee.map(|payee| name_of(&view, &vault, payee)).transpose()?,
        });
    }
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Get evidence for the bank when a customer disputes a payment
///
/// Contains the receipt, the proof of delivery, the timeline and the ledger entries.
#[utoipa::path(get, path = "/payments/{id}/evidence", tag = "admin",
    params(("id" = String, Path, description = "Payment id, pay_..")),
    responses((status = 200, body = shape::Evidence, description = "The evidence")))]
pub(super) async fn evidence(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let payment_id: PaymentId = params::id(&id, Code::PaymentUnknown)?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let payment = view.payment(payment_id)?.ok_or_else(|| ApiError::new(Code::PaymentUnknown))?;
    let order = view.order(payment.order_id)?.ok_or_else(|| ApiError::new(Code::Internal))?;
    let delivery = crate::http::orders::delivery_of(&view, &order)?;
    let dispute = payment.dispute.as_ref();
    let entries = view.ledger_of_order(order.id)?;
    let answer = shape::Evidence {
        payment: attempt(&facts, &payment),
        dispute_id: dispute.map(|dispute| dispute.id.clone()),
        disputed: dispute.map(|dispute| facts.money(dispute.amount)),
        won: dispute.and_then(|dispute| dispute.closed).map(|closed| closed.won),
        receipt: render::receipt(&facts, &order.receipt),
        timeline: render::timeline(&order, None),
        delivery_id: order.delivery_id,
        proofs: delivery.as_deref().map(proofs).unwrap_or_default(),
        contacts: delivery.map_or(0, |delivery| delivery.contacts.len()),
        entries: entries.iter().map(|entry| shown(&facts, entry)).collect(),
    };
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Names of the proofs of delivery that the courier provided.
fn proofs(delivery: &Delivery) -> Vec<String> {
    let proven = &delivery.proven;
    let shown = [
        (proven.pin, "pin"),
        (proven.photo.is_some(), "photo"),
        (proven.signature.is_some(), "signature"),
        (proven.age_checked, "age_checked"),
    ];
    shown.iter().filter(|(there, _)| *there).map(|(_, name)| (*name).to_owned()).collect()
}

fn shown(facts: &CityFacts, entry: &LedgerEntry) -> shape::LedgerRow {
    let posting = |posting: &domain::ledger::Posting| shape::PostingView {
        holder: posting.holder.to_string(),
        kind: posting.kind,
        amount: facts.money(posting.amount),
    };
    shape::LedgerRow {
        place: place_of(entry),
        at: Time(entry.at),
        what: entry.what,
        order_id: entry.order_id,
        payment_id: entry.payment_id,
        postings: entry.postings.iter().map(posting).collect(),
    }
}

/// Returns the pagination cursor that points to a ledger entry.
pub(super) fn place_of(entry: &LedgerEntry) -> String {
    format!("{}.{}", entry.index, entry.number)
}

/// Parses a pagination cursor of the ledger.
pub(super) fn parse_place(text: &str) -> ApiResult<LedgerPlace> {
    let wrong = || ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
    let (index, number) = text.split_once('.').ok_or_else(wrong)?;
    Ok((index.parse().map_err(|_| wrong())?, number.parse().map_err(|_| wrong())?))
}

/// All ledger entries after a cursor as a CSV table, or all those of one holder.
fn whole_table(
    facts: Arc<CityFacts>,
    view: &CityView,
    reads: Reads,
    asked: &LedgerQuery,
) -> ApiResult<Response> {
    let wrong = || ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
    let after = match asked.cursor.as_deref().map(parse_place).transpose()? {
        Some(place) => Some(view.ledger_entry(place)?.ok_or_else(wrong)?),
        None => None,
    };
    let holder = asked.holder.as_deref().map(parse_holder).transpose()?;
    let mut entries = Entries { reads, holder, since: asked.since(), after };
    let to = asked.to.map_or(Timestamp(i64::MAX), |to| to.0);
    Ok(CsvChunk::new(&HEAD).followed_by(move |table| {
        let mut found = entries.next()?;
        found.retain(|entry| entry.at < to);
        found.iter().for_each(|entry| add(table, &facts, &shown(&facts, entry)));
        Ok(found.len() == PAGE)
    }))
}

const HEAD: [&str; 11] = [
    "place",
    "at",
    "what",
    "order_id",
    "payment_id",
    "holder",
    "kind",
    "amount",
    "currency",
    "local_date",
    "local_time",
];

fn add(table: &mut CsvChunk, facts: &CityFacts, row: &shape::LedgerRow) {
    for posting in &row.postings {
        let [amount, currency] = CsvChunk::money(&posting.amount);
        let [date, time] = CsvChunk::local(row.at.0, &facts.time_zone);
        table.row(&[
            row.place.clone(),
            row.at.0.to_string(),
            CsvChunk::word(&row.what),
            row.order_id.map(|id| id.to_string()).unwrap_or_default(),
            row.payment_id.map(|id| id.to_string()).unwrap_or_default(),
            posting.holder.clone(),
            CsvChunk::word(&posting.kind),
            amount,
            currency,
            date,
            time,
        ]);
    }
}
