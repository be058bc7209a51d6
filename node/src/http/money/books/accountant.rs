//! The accountant's download: the journal, all papers and the payouts of a period in one ZIP file,
//! which is sent while it is written.

use super::{BooksContext, day, file, name_of, sealing};
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::csv_table::{Entries, local_row};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::FdIndex;
use api::codes::Code;
use axum::body::{Body, Bytes};
use axum::response::{IntoResponse, Response};
use domain::Rejection;
use domain::calendar::LocalDate;
use domain::ids::OrderId;
use domain::ledger::{Holder, Payee};
use domain::paper::{Paper, PaperKind, PaperSubject};
use domain::payout::{PayoutRoute, PayoutState};
use domain::sales::{Figure, Period};
use domain::time::Timestamp;
use papers::accountant::Tables;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::io::{self, BufWriter, Write};
use std::ops::{Range, RangeInclusive};
use storage::{CityView, ListPosition, PAGE};
use tokio::sync::mpsc;
use zip::CompressionMethod;
use zip::write::{SimpleFileOptions, StreamWriter, ZipWriter};

/// Most orders in a download of several days. The names of its files stay in memory.
const ORDERS: i64 = 50_000;
const DAYS: i64 = 366;
/// Tells spreadsheet programs that a table is in UTF-8.
const MARK: &str = "\u{FEFF}";

#[derive(Debug, Deserialize)]
pub(super) struct DaysQuery {
    from: Option<String>,
    to: Option<String>,
}

/// Download the books of a period as one ZIP file
///
/// Has the journal, the papers by tax rate and the payouts as CSV in the city's language and
/// number format, and every paper as PDF and XML. For full operators, and for up to 366 days and
/// 50,000 orders.
#[utoipa::path(get, path = "/accountant", tag = "admin",
    params(("from" = Option<String>, Query,
            description = "First day, as 2026-03-01; that of the last month if absent"),
        ("to" = Option<String>, Query,
            description = "Last day; the end of the first day's month if absent")),
    responses((status = 200, content_type = "application/zip",
        body = String, description = "The file")))]
pub(super) async fn accountant_files(
    _: Operator<FullAccess>,
    context: BooksContext,
    Params(asked): Params<DaysQuery>,
) -> ApiResult<Response> {
    let (read, today) = (context.reads.current().await?, context.today());
    let from = day("from", asked.from.as_deref())?
        .unwrap_or(today.month_start().plus_days(-1).unwrap_or(today).month_start());
    let to = day("to", asked.to.as_deref())?.unwrap_or(from.month_end());
    if from > today {
        return Err(ApiError::field(Code::ParamInvalid, "from", "must not be in the future"));
    }
    let times = span(&read.view, &context.facts.time_zone, from, to)?;
    // Cold storage that does not answer can still be reported here.
    read.view.ledger_from(times.start)?;
    let city = read.view.city()?.ok_or(Rejection::CityUnknown)?;
    let place = context
        .long_reads
        .place()
        .ok_or_else(|| ApiError::because(Code::Shedding, "the node is busy: try again"))?;
    let (pieces, sent) = mpsc::channel(4);
    tokio::task::spawn_blocking(move || {
        let (_place, tables) = (place, Tables::new(&city.language, city.currency));
        let zip = ZipWriter::new_stream(BufWriter::with_capacity(64 << 10, Pieces(pieces.clone())));
        let mut download =
            Download { context, days: from..=to, times, tables, zip, of_entries: BTreeMap::new() };
        if download.write().is_err() {
            // Breaks the connection before the end of the file, so that it does not look complete.
            let _ = pieces.blocking_send(Err(io::Error::other("the books could not be read")));
        } else if let Ok(mut rest) = download.zip.finish() {
            let _ = rest.flush();
        }
    });
    let body = Body::from_stream(tokio_stream::wrappers::ReceiverStream::new(sent));
    Ok((FdIndex(read.index), file("application/zip", &format!("books-{from}-{to}.zip"), body))
        .into_response())
}

/// Checks the size of a period, and returns its times.
fn span(
    view: &CityView,
    time_zone: &str,
    from: LocalDate,
    to: LocalDate,
) -> ApiResult<Range<Timestamp>> {
    let wrong = |rule| ApiError::field(Code::ParamInvalid, "to", rule);
    let times = from
        .begins(time_zone)
        .zip(to.plus_days(1).and_then(|it| it.begins(time_zone)))
        .filter(|_| (0..DAYS).contains(&to.days_since(from)));
    let (start, end) =
        times.ok_or_else(|| wrong(format!("must be {from} or later, for at most {DAYS} days")))?;
    let mut orders = 0;
    for day in (0..=to.days_since(from)).filter_map(|days| from.plus_days(days)) {
        orders += view
            .period_sums(Period::Day(day), None)?
            .map_or(0, |it| it.sums.figures.get(Figure::Orders));
        if orders > ORDERS && day > from {
            return Err(wrong(format!("must be before {day}: a download holds {ORDERS} orders")));
        }
    }
    Ok(start..end)
}

/// Passes written bytes to the answer, and waits while the client is behind.
struct Pieces(mpsc::Sender<io::Result<Bytes>>);

impl Write for Pieces {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .blocking_send(Ok(Bytes::copy_from_slice(bytes)))
            .map(|()| bytes.len())
            .map_err(|_| io::ErrorKind::BrokenPipe.into())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Time of an entry, and the id of its order.
type EntryKey = (Timestamp, OrderId);

struct Download {
    context: BooksContext,
    days: RangeInclusive<LocalDate>,
    times: Range<Timestamp>,
    tables: Tables,
    zip: ZipWriter<StreamWriter<BufWriter<Pieces>>>,
    /// Numbers and tax rates of the papers that were issued with a ledger entry.
    of_entries: BTreeMap<EntryKey, (Vec<String>, Vec<i64>)>,
}

/// Writing fails only if the client has left.
fn gone<E>(_: E) -> ApiError {
    ApiError::new(Code::Internal)
}

impl Download {
    fn write(&mut self) -> ApiResult<()> {
        let (mut listed, mut paid) = (Vec::new(), Vec::new());
        // A month's invoices belong to its books, although they are issued after its end.
        let others = [PaperKind::Receipt, PaperKind::CreditNote, PaperKind::Statement];
        let end = ListPosition { at: self.times.end, id: [u8::MAX; 16] };
        for (kinds, mut before) in
            [(&[PaperKind::CommissionInvoice][..], None), (&others, Some(end))]
        {
            loop {
                let page = self.context.reads.here().papers(None, kinds, before, PAGE)?;
                for paper in &page.records {
                    let day = if let PaperSubject::Month(month) = paper.subject {
                        month.month_end()
                    } else {
                        paper.date
                    };
                    if self.days.contains(&day) {
                        let list = if paper.kind == PaperKind::Statement {
                            &mut paid
                        } else {
                            &mut listed
                        };
                        list.push(self.add_paper(paper)?);
                    }
                }
                before = page.next.filter(|it| it.at >= self.times.start);
                if before.is_none() {
                    break;
                }
            }
        }
        let [journal, papers, payouts] =
            self.tables.heads().map(|it| MARK.to_owned() + &self.row(&it));
        for (name, head, rows) in [("papers.csv", papers, listed), ("payouts.csv", payouts, paid)] {
            self.add(name, (head + &String::from_iter(rows.into_iter().rev())).as_bytes())?;
        }
        self.add("journal.csv", journal.as_bytes())?;
        self.add_entries()
    }

    fn row(&self, cells: &[String]) -> String {
        local_row(cells, self.tables.separator())
    }

    fn add(&mut self, name: &str, bytes: &[u8]) -> ApiResult<()> {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(1));
        self.zip.start_file(name, options).map_err(gone)?;
        self.zip.write_all(bytes).map_err(gone)
    }

    /// Adds the files of a paper, and returns its rows.
    fn add_paper(&mut self, paper: &Paper) -> ApiResult<String> {
        let (view, number) = (self.context.reads.here(), paper.number().unwrap_or_default());
        let sheet = super::papers::sheet(&self.context, &view, paper)?;
        let pdf = papers::pdf(std::slice::from_ref(&sheet))
            .map_err(|it| ApiError::internal("drawing a PDF", &it))?;
        self.add(&format!("{}/{number}.pdf", paper.series), &pdf)?;
        if let Ok(xml) = papers::ubl(&sheet, self.context.contacts.country()) {
            self.add(&format!("{}/{number}.xml", paper.series), &xml)?;
        }
        match paper.subject {
            PaperSubject::Month(_) => {}
            PaperSubject::Order { order_id, .. } => {
                let (numbers, rates) =
                    self.of_entries.entry((paper.issued_at, order_id)).or_default();
                numbers.push(number);
                rates.extend(paper.taxes().into_keys().flatten());
                rates.sort_unstable();
                rates.dedup();
            }
            PaperSubject::Payout { payout_id, .. } => {
                let details = view.payout(payout_id)?.and_then(|it| it.details.clone());
                let paid = details
                    .as_ref()
                    .filter(|it| it.state == PayoutState::Paid)
                    .map(|it| LocalDate::of_entry(it.changed_at, &self.context.facts.time_zone));
                let account = match details.map(|it| it.route) {
                    Some(PayoutRoute::Connect(id)) => id,
                    Some(PayoutRoute::Sepa(bank) | PayoutRoute::ByHand(Some(bank))) => {
                        sealing::open_bank(&self.context.vault, &bank)?.iban
                    }
                    Some(PayoutRoute::ByHand(None) | PayoutRoute::SetOff) | None => String::new(),
                };
                return Ok(self.row(&self.tables.payout(
                    paper,
                    [payout_id.to_string(), sheet.recipient.unwrap_or_default().name, account],
                    paid,
                )));
            }
        }
        Ok(self.tables.paper(&sheet).iter().map(|cells| self.row(cells)).collect())
    }

    fn add_entries(&mut self) -> ApiResult<()> {
        let BooksContext { reads, vault, facts, .. } = self.context.clone();
        let mut entries =
            Entries { reads: reads.clone(), holder: None, since: self.times.start, after: None };
        let (none, times) = (Default::default(), reads.here().time_history()?);
        loop {
            let (page, view) = (entries.next()?, reads.here());
            for entry in &page {
                let at = times.in_order(entry.index, entry.at);
                if at >= self.times.end {
                    return Ok(());
                }
                let papers = entry
                    .order_id
                    .and_then(|id| self.of_entries.get(&(entry.at, id)))
                    .unwrap_or(&none);
                for posting in &entry.postings {
                    let payee = if let Holder::CourierCash(id) = posting.holder {
                        Some(Payee::Courier(id))
                    } else {
                        Payee::of(posting.holder)
                    };
                    let party =
                        payee.map(|it| name_of(&view, &vault, it)).transpose()?.unwrap_or_default();
                    let row = self.row(&self.tables.posting(
                        (LocalDate::of_entry(at, &facts.time_zone), entry),
                        posting,
                        &party,
                        papers,
                    ));
                    self.zip.write_all(row.as_bytes()).map_err(gone)?;
                }
            }
            if page.len() < PAGE {
                return Ok(());
            }
        }
    }
}
