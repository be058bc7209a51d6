//! Lists that the city returns in pages. They are printed page by page, and completely unless
//! `--limit` is given.

use crate::connection::CityClient;
use crate::exit::Exit;
use crate::output::{Columns, Output, Printer};
use anyhow::ensure;
use api::wire::{PAGE_MOST, Page};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Limits the length of a list.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Listing {
    /// Maximum number of rows; all if omitted
    #[arg(long)]
    limit: Option<usize>,
}

impl Listing {
    /// Requests a list and prints each page as it arrives.
    ///
    /// # Errors
    /// If the request is rejected, no node answers, or stdout cannot be written.
    pub(crate) async fn print<T: Serialize + DeserializeOwned, const N: usize>(
        &self,
        city: &CityClient,
        output: Output,
        path: &str,
        query: &[(&'static str, String)],
        columns: &Columns<T, N>,
    ) -> anyhow::Result<Exit> {
        let mut printer = Printer::new(output, columns);
        let mut left = RowLimit::of(self.limit);
        let mut cursor: Option<String> = None;
        while let Some(rows) = left.page(PAGE_MOST) {
            let mut query = query.to_vec();
            query.push(("limit", rows.to_string()));
            query.extend(cursor.clone().map(|cursor| ("cursor", cursor)));
            let page: Page<T> = city.get(path, &query).await?;
            if !printer.add(&page.data)? {
                return Ok(Exit::Yes);
            }
            left.take(page.data.len());
            let is_same = page.next_cursor.is_some() && page.next_cursor == cursor;
            ensure!(!is_same, "the city keeps returning the same page of the list");
            cursor = page.next_cursor;
            if cursor.is_none() {
                break;
            }
        }
        printer.end()?;
        if cursor.is_some() {
            left.tell_of_more();
        }
        Ok(Exit::Yes)
    }
}

/// Number of rows shown so far, and the limit if there is one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RowLimit {
    limit: Option<usize>,
    shown: usize,
}

impl RowLimit {
    pub(crate) fn of(limit: Option<usize>) -> Self {
        Self { limit, shown: 0 }
    }

    /// Number of rows to request next, at most `most`; `None` if enough were shown.
    pub(crate) fn page(&self, most: usize) -> Option<usize> {
        let left = self.limit.map_or(most, |limit| limit.saturating_sub(self.shown));
        (left > 0).then_some(left.min(most))
    }

    /// Adds `rows` to the number of rows that were shown so far.
    pub(crate) fn take(&mut self, rows: usize) {
        self.shown += rows;
    }

    /// Reports that the list has more rows.
    pub(crate) fn tell_of_more(self) {
        eprintln!("there are more rows: --limit ended the list after {}", self.shown);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_requested_page_by_page_until_the_limit_if_any() {
        let mut all = RowLimit::of(None);
        all.take(1_000_000);
        assert_eq!(all.page(100), Some(100));
        let mut some = RowLimit::of(Some(150));
        assert_eq!(some.page(100), Some(100));
        some.take(100);
        assert_eq!(some.page(100), Some(50));
        some.take(50);
        assert_eq!(some.page(100), None);
        assert_eq!(RowLimit::of(Some(0)).page(100), None);
    }
}
