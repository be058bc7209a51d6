//! The yearly report on sellers (DAC7), summed from the ledger in one pass.

use super::{BooksContext, companies, name_of, sealing};
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::csv_table::{CsvChunk, Entries};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::FdIndex;
use api::codes::Code;
use axum::response::{IntoResponse, Response};
use domain::Rejection;
use domain::account::security::lacks_fresh_login;
use domain::calendar::LocalDate;
use domain::ledger::{Holder, LedgerEntry, LedgerKind, Payee, PostingKind};
use domain::money::Money;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use storage::PAGE;

const SELLER: [&str; 14] = [
    "seller",
    "kind",
    "name",
    "address",
    "country",
    "tax_number",
    "vat_id",
    "birth_date",
    "register_number",
    "account",
    "account_holder",
    "details_missing",
    "year",
    "currency",
];
/// Columns of each quarter.
const FIGURES: [&str; 4] = ["amount", "count", "fees", "taxes"];

#[derive(Debug, Deserialize)]
pub(super) struct YearQuery {
    year: Option<i16>,
}

/// A seller's figures of one quarter, with amounts in minor units.
#[derive(Clone, Copy, Default, PartialEq)]
struct Quarter {
    amount: i64,
    count: i64,
    fees: i64,
    taxes: i64,
}

/// Get the yearly report on sellers as CSV
///
/// Has one row for each restaurant's company and self-employed courier with earnings in the year:
/// their details, and amount, count, fees and taxes for each quarter. For full operators. It
/// has bank accounts, so it needs a fresh login as payouts do.
#[utoipa::path(get, path = "/seller-report", tag = "admin",
    params(("year" = Option<i16>, Query,
            description = "Calendar year; the last one if absent")),
    responses((status = 200, content_type = "text/csv",
        body = String, description = "The report")))]
pub(super) async fn seller_report(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Params(asked): Params<YearQuery>,
) -> ApiResult<Response> {
    let (index, this_year) = (context.reads.current().await?.index, context.today().year());
    let actor = operator.caller.actor();
    let is_old = lacks_fresh_login(&context.reads.here(), context.clock.now(), &actor);
    if is_old.map_err(|error| ApiError::internal("reading a session", &error))? {
        return Err(Rejection::LoginNotFresh.into());
    }
    let year = asked.year.unwrap_or(this_year - 1);
    let wrong =
        || ApiError::field(Code::ParamInvalid, "year", format!("must be 2000 to {this_year}"));
    if !(2_000..=this_year).contains(&year) {
        return Err(wrong());
    }
    let start = |(year, month): (i16, u8)| {
        format!("{year}-{month:02}-01").parse::<LocalDate>().ok()?.begins(&context.facts.time_zone)
    };
    let starts: Vec<_> = [(year, 1), (year, 4), (year, 7), (year, 10), (year + 1, 1)]
        .into_iter()
        .map(start)
        .collect::<Option<_>>()
        .ok_or_else(wrong)?;
    let figures: Vec<_> =
        (1..=4).flat_map(|quarter| FIGURES.map(|it| format!("q{quarter}_{it}"))).collect();
    let head: Vec<_> = SELLER.into_iter().chain(figures.iter().map(String::as_str)).collect();
    let mut entries =
        Entries { reads: context.reads.clone(), holder: None, since: starts[0], after: None };
    let (mut sums, times) = (BTreeMap::new(), context.reads.here().time_history()?);
    let employed = context
        .reads
        .here()
        .payees()
        .map(|it| it.map(|it| (it.owner, it.employment)))
        .collect::<Result<BTreeMap<_, _>, _>>()?;
    let table = CsvChunk::new(&head).followed_by(move |table| {
        let mut counted = 0;
        for entry in entries.next()? {
            let Some(quarter) =
                starts[1..].iter().position(|end| times.in_order(entry.index, entry.at) < *end)
            else {
                break;
            };
            let day = || LocalDate::of_entry(entry.at, &context.facts.time_zone);
            count(&mut sums, quarter, &entry, |holder| {
                Payee::of(holder).is_some()
                    && !employed.get(&holder).is_some_and(|it| it.is_employed && it.covers(day()))
            });
            counted += 1;
        }
        if counted == PAGE {
            return Ok(true);
        }
        for (holder, quarters) in &sums {
            let row = row(&context, *holder, year, quarters).map_err(|it| {
                storage::Error::Corrupt { what: "a seller", detail: format!("{it:?}") }
            })?;
            row.iter().for_each(|cells| table.row(cells));
        }
        Ok(false)
    });
    Ok((FdIndex(index), table).into_response())
}

fn count(
    sums: &mut BTreeMap<Holder, [Quarter; 4]>,
    quarter: usize,
    entry: &LedgerEntry,
    is_seller: impl Fn(Holder) -> bool,
) {
    use PostingKind as Kind;
    // These move money, or belong to a shop's own sales, which did not come through the platform.
    let no_pay = [
        Kind::Cash,
        Kind::Payout,
        Kind::ShopPayment,
        Kind::CollectedCash,
        Kind::CourierFee,
        Kind::CourierFeeTax,
    ];
    let mut active = BTreeSet::new();
    for posting in
        entry.postings.iter().filter(|it| is_seller(it.holder) && !no_pay.contains(&it.kind))
    {
        let (sum, cost) = (&mut sums.entry(posting.holder).or_default()[quarter], posting.amount.0);
        sum.amount -= cost;
        sum.fees += if posting.kind == Kind::Commission { cost } else { 0 };
        sum.taxes += if posting.kind == Kind::CommissionTax { cost } else { 0 };
        if [Kind::Dishes, Kind::Commission, Kind::DeliveryBase, Kind::Distance]
            .contains(&posting.kind)
            && active.insert(posting.holder)
        {
            sum.count += i64::from(entry.what == LedgerKind::OrderEnded)
                - i64::from(entry.what == LedgerKind::EndReversed);
        }
    }
}

/// Writes a seller's row. `None` if all figures are zero.
fn row(
    BooksContext { vault, reads, facts, .. }: &BooksContext,
    holder: Holder,
    year: i16,
    quarters: &[Quarter; 4],
) -> ApiResult<Option<Vec<String>>> {
    let view = reads.here();
    let terms = view.payee(holder)?;
    let is_reported = *quarters != [Quarter::default(); 4];
    let Some(payee) = Payee::of(holder).filter(|_| is_reported) else { return Ok(None) };
    let (kind, vat_id) = match payee {
        Payee::Restaurant(id) => {
            ("restaurant", companies::restaurant_of(&view, id)?.company(id).0.vat_id)
        }
        Payee::Courier(_) => ("courier", String::new()),
    };
    let details = sealing::tax_details(vault, &view, payee)?;
    let (mut cells, is_missing) = (vec![holder.to_string(), kind.to_owned()], details.is_none());
    let none = String::new;
    cells.extend(match details {
        Some(it) => [
            it.name,
            it.address,
            it.country,
            it.tax_number,
            vat_id,
            it.birth_date.map_or_else(none, String::from),
            it.register_number.unwrap_or_default(),
        ],
        None => [name_of(&view, vault, payee)?, none(), none(), none(), vat_id, none(), none()],
    });
    cells.extend(match terms.as_ref().map(|it| (it.connected(), &it.bank)) {
        Some((Some(id), _)) => [id.to_owned(), none()],
        Some((None, Some(bank))) => {
            sealing::open_bank(vault, &bank.sealed).map(|it| [it.iban, it.holder])?
        }
        Some((None, None)) | None => [none(), none()],
    });
    cells.extend([is_missing.to_string(), year.to_string(), facts.currency.clone()]);
    let units = |amount| Money(amount).in_units(&facts.currency);
    cells.extend(
        quarters.iter().flat_map(|it| {
            [units(it.amount), it.count.to_string(), units(it.fees), units(it.taxes)]
        }),
    );
    Ok(Some(cells))
}
