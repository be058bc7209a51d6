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
use domain::time::{DAY_MS, Timestamp};
use papers::accountant::{Tables, is_charge};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::io::{self, BufWriter, Write};
use std::ops::{Range, RangeInclusive};
use std::sync::Arc;
use storage::{CityView, ListPosition, PAGE};
use tokio::sync::mpsc;
use zip::CompressionMethod;
use zip::write::{SimpleFileOptions, StreamWriter, ZipWriter};

/// Most orders in a download of several days. The names of its files stay in memory.
const ORDERS: i64 = 50_000;
const DAYS: i64 = 366;
const OF_ORDERS: [PaperKind; 2] = [PaperKind::Receipt, PaperKind::CreditNote];
/// Tells spreadsheet programs that a table is in UTF-8.
const MARK: &str = "\u{FEFF}";

#[derive(Debug, Deserialize)]
pub(super) struct DaysQuery {
    from: Option<String>,
    to: Option<String>,
    #[serde(default)]
    tables_only: bool,
}

/// Download the books of a period as one ZIP file
///
/// Has the journal, the papers by tax rate and the payouts as CSV in the city's language and
/// number format, and every paper as PDF and XML. For full operators, and for up to 366 days and
/// 50,000 orders. With `tables_only` the number of orders has no limit.
#[utoipa::path(get, path = "/accountant", tag = "admin",
    params(("from" = Option<String>, Query,
            description = "First day, as 2026-03-01; that of the last month if absent"),
        ("to" = Option<String>, Query,
            description = "Last day; the end of the first day's month if absent"),
        ("tables_only" = Option<bool>, Query,
            description = "Leave out the PDF and XML files of the papers")),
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
    let times = span(&context.facts.time_zone, from, to)?;
    if !asked.tables_only {
        check_size(&read.view, from, to)?;
    }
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
        let mut download = Download {
            context,
            days: from..=to,
            times,
            tables,
            zip,
            with_files: !asked.tables_only,
            missing: String::new(),
        };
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

/// Checks the length of a period, and returns its times.
fn span(time_zone: &str, from: LocalDate, to: LocalDate) -> ApiResult<Range<Timestamp>> {
    let times = from
        .begins(time_zone)
        .zip(to.plus_days(1).and_then(|it| it.begins(time_zone)))
        .filter(|_| (0..DAYS).contains(&to.days_since(from)));
    let rule = || format!("must be {from} or later, for at most {DAYS} days");
    let (start, end) = times.ok_or_else(|| ApiError::field(Code::ParamInvalid, "to", rule()))?;
    Ok(start..end)
}

/// Checks that the papers of a period fit into one download.
fn check_size(view: &CityView, from: LocalDate, to: LocalDate) -> ApiResult<()> {
    let mut orders = 0;
    for day in (0..=to.days_since(from)).filter_map(|days| from.plus_days(days)) {
        orders += view
            .period_sums(Period::Day(day), None)?
            .map_or(0, |it| it.sums.figures.get(Figure::Orders));
        if orders > ORDERS && day > from {
            let rule = format!(
                "must be before {day}: a download holds {ORDERS} orders, unless it has tables only"
            );
            return Err(ApiError::field(Code::ParamInvalid, "to", rule));
        }
    }
    Ok(())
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

/// Papers that were issued with ledger entries, by the time of an entry and the id of its order.
type EntryPapers = BTreeMap<(Timestamp, OrderId), Vec<Arc<Paper>>>;

type AddPaper = fn(&mut Download, &Paper) -> ApiResult<()>;

struct Download {
    context: BooksContext,
    days: RangeInclusive<LocalDate>,
    times: Range<Timestamp>,
    tables: Tables,
    /// False if the download has only tables. Each may then exceed 4 GB.
    with_files: bool,
    /// One line for each paper whose XML needs details that are missing.
    missing: String,
    zip: ZipWriter<StreamWriter<BufWriter<Pieces>>>,
}

/// Writing fails only if the client has left.
fn gone<E>(_: E) -> ApiError {
    ApiError::new(Code::Internal)
}

impl Download {
    /// Writes all files. Each reads the papers day by day, so that only one day's are in memory.
    fn write(&mut self) -> ApiResult<()> {
        let [journal, papers, payouts] =
            self.tables.heads().map(|it| MARK.to_owned() + &self.row(&it));
        if self.with_files {
            let all = [PaperKind::Receipt, PaperKind::CreditNote, PaperKind::Statement];
            self.each_paper(&all, Self::add_files)?;
            self.each_invoice(Self::add_files)?;
        }
        if !self.missing.is_empty() {
            let missing = std::mem::take(&mut self.missing);
            self.add("missing-xml.txt", missing.as_bytes())?;
        }
        self.add("papers.csv", papers.as_bytes())?;
        self.each_paper(&OF_ORDERS, Self::add_rows)?;
        self.each_invoice(Self::add_rows)?;
        self.add("payouts.csv", payouts.as_bytes())?;
        self.each_paper(&[PaperKind::Statement], Self::add_rows)?;
        self.add("journal.csv", journal.as_bytes())?;
        self.add_entries()
    }

    /// Returns the papers of the period that were issued within some time, the oldest first.
    fn papers(&self, kinds: &[PaperKind], times: Range<Timestamp>) -> ApiResult<Vec<Arc<Paper>>> {
        let mut all = Vec::new();
        let mut before = Some(ListPosition { at: times.end, id: [u8::MAX; 16] });
        while before.is_some() {
            let page = self.context.reads.here().papers(None, kinds, before, PAGE)?;
            all.extend(page.records.into_iter().filter(|paper| {
                let day = match paper.subject {
                    PaperSubject::Month(month) => month.month_end(),
                    PaperSubject::Order { .. } | PaperSubject::Payout { .. } => paper.date,
                };
                times.contains(&paper.issued_at) && self.days.contains(&day)
            }));
            before = page.next.filter(|it| it.at >= times.start);
        }
        all.reverse();
        Ok(all)
    }

    /// Returns the part of the period that contains a time, at most a day long.
    fn day_around(&self, at: Timestamp) -> Range<Timestamp> {
        let start = at.plus_ms(-at.ms_since(self.times.start).rem_euclid(DAY_MS));
        start..start.plus_ms(DAY_MS)
    }

    fn each_paper(&mut self, kinds: &[PaperKind], add: AddPaper) -> ApiResult<()> {
        let mut day = self.day_around(self.times.start);
        while day.start <= self.times.end {
            self.papers(kinds, day.clone())?.iter().try_for_each(|paper| add(self, paper))?;
            day = self.day_around(day.end);
        }
        Ok(())
    }

    /// A month's invoices belong to its books, although they are issued after its end.
    fn each_invoice(&mut self, add: AddPaper) -> ApiResult<()> {
        let later = self.times.start..Timestamp(i64::MAX);
        let all = self.papers(&[PaperKind::CommissionInvoice], later)?;
        all.iter().try_for_each(|paper| add(self, paper))
    }

    fn row(&self, cells: &[String]) -> String {
        local_row(cells, self.tables.separator())
    }

    fn add(&mut self, name: &str, bytes: &[u8]) -> ApiResult<()> {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(1))
            .large_file(!self.with_files);
        self.zip.start_file(name, options).map_err(gone)?;
        self.zip.write_all(bytes).map_err(gone)
    }

    fn add_files(&mut self, paper: &Paper) -> ApiResult<()> {
        let (view, number) = (self.context.reads.here(), paper.number().unwrap_or_default());
        let sheet = super::paper_forms::sheet(&self.context, &view, paper)?;
        let pdf = papers::pdf(std::slice::from_ref(&sheet))
            .map_err(|it| ApiError::internal("drawing a PDF", &it))?;
        self.add(&format!("{}/{number}.pdf", paper.series), &pdf)?;
        match super::paper_forms::xml(&self.context, &view, &sheet)? {
            Ok(xml) => self.add(&format!("{}/{number}.xml", paper.series), &xml)?,
            Err(lack) if lack.why.is_some() => {
                self.missing += &format!("{number}: {}\r\n", lack.advice);
            }
            Err(_) => {}
        }
        Ok(())
    }

    /// Adds the rows of a paper to the open table.
    fn add_rows(&mut self, paper: &Paper) -> ApiResult<()> {
        let view = self.context.reads.here();
        let sheet = super::paper_forms::sheet(&self.context, &view, paper)?;
        let rows: String = match paper.subject {
            PaperSubject::Month(_) | PaperSubject::Order { .. } => {
                self.tables.paper(&sheet).iter().map(|cells| self.row(cells)).collect()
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
                let name = sheet.recipient.unwrap_or_default().name;
                self.row(&self.tables.payout(paper, [payout_id.to_string(), name, account], paid))
            }
        };
        self.zip.write_all(rows.as_bytes()).map_err(gone)
    }

    fn papers_of_entries(&self, times: Range<Timestamp>) -> ApiResult<EntryPapers> {
        let mut all = EntryPapers::new();
        for paper in self.papers(&OF_ORDERS, times)?.iter().rev() {
            let PaperSubject::Order { order_id, .. } = paper.subject else { continue };
            all.entry((paper.issued_at, order_id)).or_default().push(Arc::clone(paper));
        }
        Ok(all)
    }

    fn add_entries(&mut self) -> ApiResult<()> {
        let BooksContext { reads, vault, facts, .. } = self.context.clone();
        let mut entries =
            Entries { reads: reads.clone(), holder: None, since: self.times.start, after: None };
        let times = reads.here().time_history()?;
        let (mut day, mut of_entries) = (self.times.start..self.times.start, EntryPapers::new());
        loop {
            let (page, view) = (entries.next()?, reads.here());
            for entry in &page {
                let at = times.in_order(entry.index, entry.at);
                if at >= self.times.end {
                    return Ok(());
                }
                if !day.contains(&entry.at) {
                    day = self.day_around(entry.at);
                    of_entries = self.papers_of_entries(day.clone())?;
                }
                let papers = entry.order_id.and_then(|id| of_entries.get(&(entry.at, id)));
                let papers = papers.map(Vec::as_slice).unwrap_or_default();
                let charged = entry.order_id.filter(|_| entry.postings.iter().any(is_charge));
                let order = charged.map(|id| view.order(id)).transpose()?.flatten();
                let dated = (LocalDate::of_entry(at, &facts.time_zone), &**entry);
                for posting in &entry.postings {
                    let payee = if let Holder::CourierCash(id) = posting.holder {
                        Some(Payee::Courier(id))
                    } else {
                        Payee::of(posting.holder)
                    };
                    let party =
                        payee.map(|it| name_of(&view, &vault, it)).transpose()?.unwrap_or_default();
                    for row in
                        self.tables.posting(dated, posting, &party, (papers, order.as_deref()))
                    {
                        self.zip.write_all(self.row(&row).as_bytes()).map_err(gone)?;
                    }
                }
            }
            if page.len() < PAGE {
                return Ok(());
            }
        }
    }
}
