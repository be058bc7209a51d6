//! CSV tables for spreadsheets. Rows are sent while they are read, so a table has no size limit.

use super::error::{ApiError, ApiResult};
use super::reading::Reads;
use api::codes::Code;
use api::wire::Money;
use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use domain::calendar::{LocalDate, local_minute};
use domain::ledger::{Holder, LedgerEntry};
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use futures_util::stream;
use serde::Serialize;
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::{CityView, PAGE};

/// Characters beside the comma at which spreadsheet programs begin a new cell or row.
const OTHER_SEPARATORS: [char; 5] = [';', '\t', '|', '\r', '\n'];
/// Number of pages that are read before the answer begins, while it can still be an error.
const PAGES_AHEAD: usize = 4;
/// Longest time without a byte while rows are summed up. Proxies close a silent connection.
const LONGEST_SILENCE: Duration = Duration::from_secs(10);

/// Whether the client asks for CSV, with `?format=csv` or the `Accept` header.
pub(crate) fn wants_csv(format: Option<&str>, headers: &HeaderMap) -> ApiResult<bool> {
    match format {
        Some("csv") => Ok(true),
        Some("json") => Ok(false),
        Some(_) => Err(ApiError::field(Code::ParamInvalid, "format", "must be json or csv")),
        None => {
            let accept = headers.get(header::ACCEPT).and_then(|accept| accept.to_str().ok());
            Ok(accept.is_some_and(|accept| accept.trim().starts_with("text/csv")))
        }
    }
}

/// A part of a CSV table.
#[derive(Debug, Default)]
pub(crate) struct CsvChunk(String);

impl CsvChunk {
    /// Writes seconds as decimal hours.
    pub(crate) fn hours(seconds: i64) -> String {
        format!("{:.4}", seconds as f64 / 3_600.0)
    }

    pub(crate) fn new(head: &[&str]) -> Self {
        Self(head.join(",") + "\r\n")
    }

    pub(crate) fn row(&mut self, cells: &[String]) {
        let cells: Vec<_> = cells.iter().map(|cell| plain_cell(cell)).collect();
        self.0 += &cells.join(",");
        self.0 += "\r\n";
    }

    /// Adds text as it is, for a file of another format that is sent in the same way.
    pub(crate) fn text(&mut self, text: &str) {
        self.0 += text;
    }

    /// Name of an enum variant in JSON.
    pub(crate) fn word(value: &impl Serialize) -> String {
        let value = serde_json::to_value(value).ok();
        value.and_then(|value| value.as_str().map(str::to_owned)).unwrap_or_default()
    }

    /// An amount and its currency as two cells: `41.09`, `EUR`.
    pub(crate) fn money(money: &Money) -> [String; 2] {
        [money.in_units(), money.currency.clone()]
    }

    /// Date and time in an IANA time zone as two cells: `2026-03-02`, `00:30:00`.
    pub(crate) fn local(at: Timestamp, time_zone: &str) -> [String; 2] {
        let date = LocalDate::of(at, time_zone).map(String::from).unwrap_or_default();
        let minute = local_minute(at, time_zone);
        let second = at.0.rem_euclid(MINUTE_MS) / SECOND_MS;
        [date, format!("{:02}:{:02}:{second:02}", minute / 60, minute % 60)]
    }

    /// Sends the table, followed by the rows that `more` adds. `more` returns whether there are
    /// further rows. If it fails after the first pages, the connection is closed, so that an
    /// incomplete table does not look complete.
    pub(crate) fn followed_by<F>(mut self, mut more: F) -> Response
    where
        F: FnMut(&mut Self) -> Result<bool, storage::Error> + Send + 'static,
    {
        for _ in 0..PAGES_AHEAD {
            match more(&mut self) {
                Ok(true) => {}
                Ok(false) => return self.into_response(),
                Err(error) => return ApiError::from(error).into_response(),
            }
        }
        let rows = stream::try_unfold(Some((self, more)), |left| async move {
            let Some((mut table, mut more)) = left else { return Ok(None) };
            let read = tokio::task::spawn_blocking(move || {
                let (piece, is_more) = table.next_piece(&mut more, LONGEST_SILENCE)?;
                Ok::<_, storage::Error>((piece, is_more.then_some((table, more))))
            });
            let (piece, left) = read.await.map_err(io::Error::other)?.map_err(|error| {
                tracing::error!(%error, "a table could not be written completely");
                io::Error::other(error)
            })?;
            Ok::<_, io::Error>(Some((Bytes::from(piece), left)))
        });
        csv(Body::from_stream(rows))
    }

    /// Calls `more` until it adds a row, and takes the text so far. After `silence` it takes only
    /// the first letter, so that the head of a table can keep its connection alive for an hour.
    fn next_piece<E>(
        &mut self,
        more: &mut impl FnMut(&mut Self) -> Result<bool, E>,
        silence: Duration,
    ) -> Result<(String, bool), E> {
        let (began, length) = (Instant::now(), self.0.len());
        loop {
            let is_more = more(self)?;
            if !is_more || self.0.len() > length {
                return Ok((std::mem::take(&mut self.0), is_more));
            }
            if began.elapsed() >= silence {
                let letter = self.0.chars().next().map_or(0, char::len_utf8);
                return Ok((self.0.drain(..letter).collect(), true));
            }
        }
    }
}

impl IntoResponse for CsvChunk {
    fn into_response(self) -> Response {
        csv(self.0)
    }
}

/// Writes a row with the separator of a country. With `;`, numbers have a decimal comma.
pub(crate) fn local_row(cells: &[String], separator: &str) -> String {
    let cell = |text: &String| {
        if separator == ";" && text.replacen(',', ".", 1).parse::<f64>().is_ok() {
            text.clone()
        } else {
            plain_cell(text)
        }
    };
    Vec::from_iter(cells.iter().map(cell)).join(separator) + "\r\n"
}

/// Escapes a text so that a spreadsheet program neither runs it as a formula nor splits it. Numbers
/// stay numbers, including negative ones.
fn plain_cell(text: &str) -> String {
    if text.parse::<f64>().is_ok() {
        return text.to_owned();
    }
    // A program that splits at another separator than the comma ignores our quotation marks, so
    // each part may begin a cell.
    let mut cell = String::with_capacity(text.len());
    for part in text.split_inclusive(OTHER_SEPARATORS) {
        let start = part.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '"');
        if start.starts_with(['=', '+', '-', '@'])
            || (cell.is_empty() && part.starts_with(['\t', '\r']))
        {
            cell.push('\'');
        }
        cell.push_str(part);
    }
    if cell.contains([',', '"']) || cell.contains(OTHER_SEPARATORS) {
        return format!("\"{}\"", cell.replace('"', "\"\""));
    }
    cell
}

fn csv(body: impl IntoResponse) -> Response {
    ([(header::CONTENT_TYPE, "text/csv; charset=utf-8")], body).into_response()
}

/// Reads the ledger page by page, from a given entry to its end.
#[derive(Debug)]
pub(crate) struct Entries {
    pub(crate) reads: Reads,
    /// Party, such as a restaurant or courier, whose ledger entries are read. `None` for all
    /// entries.
    pub(crate) holder: Option<Holder>,
    pub(crate) since: Timestamp,
    /// Last entry that was read, after which the next page begins.
    pub(crate) after: Option<Arc<LedgerEntry>>,
}

impl Entries {
    /// Returns the next entries. Fewer than [`PAGE`] if they are the last.
    pub(crate) fn next(&mut self) -> Result<Vec<Arc<LedgerEntry>>, storage::Error> {
        // Takes a new snapshot for each page. An old one would keep deleted data on the disk.
        let view: CityView = self.reads.here();
        let after = self.after.as_deref();
        let found = match self.holder {
            Some(holder) => view.ledger_of(holder, self.since, after, PAGE)?,
            None => view.ledger_since(self.since, after.map(|it| (it.index, it.number)), PAGE)?,
        };
        self.after = found.last().cloned().or(self.after.take());
        Ok(found)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use http_body_util::BodyExt;

    #[test]
    fn amount_with_a_decimal_comma_stays_a_number_and_a_formula_stays_text() {
        let cells = ["-12,50", "-1+2", "a;b"].map(str::to_owned);
        assert_eq!(local_row(&cells, ";"), "-12,50;'-1+2;\"a;b\"\r\n");
    }

    /// Streams a test CSV table of `pages` pages and returns its text. Reading the page `broken`
    /// fails.
    async fn pages(pages: u32, broken: Option<u32>) -> Result<String, axum::Error> {
        let mut page = 0;
        let table = CsvChunk::new(&["page"]).followed_by(move |table| {
            page += 1;
            if broken == Some(page) {
                let source = io::Error::other("the disk");
                return Err(storage::Error::Io { doing: "read the books", source });
            }
            table.row(&[page.to_string()]);
            Ok(page < pages)
        });
        let whole = table.into_body().collect().await?.to_bytes();
        Ok(String::from_utf8(whole.to_vec()).unwrap())
    }

    #[tokio::test]
    async fn csv_table_contains_all_pages() {
        let text = pages(1_150, None).await.unwrap();
        assert_eq!(text.lines().count(), 1 + 1_150);
        assert!(text.starts_with("page\r\n1\r\n") && text.ends_with("\r\n1150\r\n"));
        assert_eq!(pages(1, None).await.unwrap(), "page\r\n1\r\n");
    }

    #[tokio::test]
    async fn csv_table_with_a_failed_page_ends_with_an_error() {
        assert!(pages(9, Some(5)).await.is_err());
    }

    #[test]
    fn cells_that_look_like_formulas_are_escaped() {
        let cases = [
            ("=1+1", "'=1+1"),
            ("@SUM(A1)", "'@SUM(A1)"),
            ("+34 600", "'+34 600"),
            ("-cmd|x", "\"'-cmd|x\""),
            ("=A1,B1", "\"'=A1,B1\""),
            ("a; b", "\"a; b\""),
            ("x\t@A1|+1\r\n-A1", "\"x\t'@A1|'+1\r\n'-A1\""),
            ("x; \"=1", "\"x;' \"\"=1\""),
            ("-1250", "-1250"),
            ("-12.50", "-12.50"),
            ("say \"hi\"", "\"say \"\"hi\"\"\""),
            ("2026-03-02T18:30:00Z", "2026-03-02T18:30:00Z"),
            ("", ""),
        ];
        for (text, expected) in cases {
            assert_eq!(plain_cell(text), expected, "{text}");
        }
    }

    #[test]
    fn head_is_sent_letter_by_letter_while_the_rows_are_summed_up() {
        let (mut table, mut calls) = (CsvChunk::new(&["ä", "b"]), 0);
        let mut more = |table: &mut CsvChunk| {
            calls += 1;
            if calls == 3 {
                table.row(&["1".to_owned()]);
            }
            Ok::<_, ()>(calls < 3)
        };
        let pieces = [(); 3].map(|()| table.next_piece(&mut more, Duration::ZERO).unwrap());
        let expected = [("ä", true), (",", true), ("b\r\n1\r\n", false)];
        assert_eq!(pieces, expected.map(|(text, is_more)| (text.to_owned(), is_more)));
    }

    #[test]
    fn local_cells_follow_the_clocks_of_the_city() {
        for (zone, utc, expected) in [
            ("Europe/Madrid", "2026-03-29T00:59:59.9Z", ["2026-03-29", "01:59:59"]),
            ("Europe/Madrid", "2026-03-29T01:00:00Z", ["2026-03-29", "03:00:00"]),
            ("America/Sao_Paulo", "2026-01-01T01:00:07Z", ["2025-12-31", "22:00:07"]),
            ("Asia/Kolkata", "2026-02-28T19:00:00Z", ["2026-03-01", "00:30:00"]),
            ("Pacific/Auckland", "2026-06-30T12:00:00Z", ["2026-07-01", "00:00:00"]),
        ] {
            assert_eq!(CsvChunk::local(utc.parse().unwrap(), zone), expected);
        }
    }

    #[test]
    fn amounts_have_the_decimals_of_their_currency() {
        let money = |amount, currency: &str| Money { amount, currency: currency.to_owned() };
        assert_eq!(CsvChunk::money(&money(4_109, "EUR")), ["41.09", "EUR"]);
        assert_eq!(CsvChunk::money(&money(-5, "EUR")), ["-0.05", "EUR"]);
        assert_eq!(CsvChunk::money(&money(1_200, "JPY")), ["1200", "JPY"]);
    }
}
