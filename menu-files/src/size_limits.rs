//! Limits for the size of files. A few kilobytes can describe millions of cells and use up all
//! memory, so each workbook is checked before it is opened.

use crate::FileError;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use std::io::{Cursor, Read};
use zip::ZipArchive;

/// Maximum number of rows in a table.
pub(crate) const ROWS: usize = 20_000;
/// Maximum number of columns in a table.
pub(crate) const COLUMNS: usize = 500;
/// Maximum number of cells in a workbook, including empty ones between others.
pub(crate) const CELLS: u64 = 4_000_000;
/// Maximum number of uncompressed bytes in a workbook, and of bytes in the texts of its cells.
pub(crate) const UNPACKED: u64 = 64 << 20;
/// Maximum number of sheets in a workbook. Several sheets can refer to the same large table.
pub(crate) const SHEETS: usize = 100;

/// Number of cells and bytes that the remaining sheets of a workbook may use.
#[derive(Debug)]
pub(crate) struct SizeBudget {
    cells: u64,
    texts: u64,
}

impl SizeBudget {
    pub(crate) fn new() -> Self {
        Self { cells: CELLS, texts: UNPACKED }
    }

    /// Reserves space for cells, and for the text in one of them.
    ///
    /// # Errors
    /// If there is not enough space.
    pub(crate) fn take(&mut self, cells: usize, text: usize) -> Result<(), FileError> {
        self.cells = self.cells.checked_sub(cells as u64).ok_or_else(too_many_cells)?;
        self.texts = self.texts.checked_sub(text as u64).ok_or_else(too_many_cells)?;
        Ok(())
    }
}

pub(crate) fn too_many_cells() -> FileError {
    FileError::TooLarge { limit: format!("a table has at most {ROWS} rows and {COLUMNS} columns") }
}

/// Returns the names of the files in a zip package. Checks first that they are small enough when
/// they are uncompressed.
pub(crate) fn check_package(bytes: &[u8]) -> Result<Vec<String>, FileError> {
    parts_within(UNPACKED, bytes)
}

fn parts_within(most: u64, bytes: &[u8]) -> Result<Vec<String>, FileError> {
    let mut package = ZipArchive::new(Cursor::new(bytes)).map_err(|_| FileError::Damaged)?;
    let (mut left, mut names) = (most, Vec::new());
    for number in 0..package.len() {
        let part = package.by_index(number).map_err(|_| FileError::Damaged)?;
        names.push(part.name().map_err(|_| FileError::Damaged)?.into_owned());
        // The stated size may be wrong, so the bytes are counted.
        let read = std::io::copy(&mut part.take(left + 1), &mut std::io::sink());
        let read = read.map_err(|_| FileError::Damaged)?;
        left = left.checked_sub(read).ok_or_else(|| {
            let limit = format!("a workbook has at most {} MiB unpacked", most >> 20);
            FileError::TooLarge { limit }
        })?;
    }
    Ok(names)
}

/// Checks the size of an OpenDocument table. Its cells and rows can be repeated by a number.
pub(crate) fn check_repeats(bytes: &[u8]) -> Result<(), FileError> {
    let mut package = ZipArchive::new(Cursor::new(bytes)).map_err(|_| FileError::Damaged)?;
    let part = package.by_name("content.xml").map_err(|_| FileError::Damaged)?;
    let mut content = Vec::new();
    part.take(UNPACKED).read_to_end(&mut content).map_err(|_| FileError::Damaged)?;

    let mut reader = Reader::from_reader(content.as_slice());
    let (mut buffer, mut cells, mut texts) = (Vec::new(), 0_u64, 0_u64);
    let mut table = TableSize::default();
    loop {
        buffer.clear();
        let event = reader.read_event_into(&mut buffer).map_err(|_| FileError::Damaged)?;
        if let Event::Eof = event {
            return Ok(());
        } else if let Event::Start(tag) = &event {
            table.open(tag, true);
        } else if let Event::Empty(tag) = &event {
            table.open(tag, false);
            table.close(tag.name().as_ref());
        } else if let Event::End(tag) = &event {
            table.close(tag.name().as_ref());
        } else if matches!(event, Event::Text(_) | Event::GeneralRef(_)) {
            table.text = table.text.saturating_add(event.len() as u64);
        }
        if table.is_over {
            cells = cells.saturating_add(table.cells());
            texts = texts.saturating_add(table.texts);
            table = TableSize::default();
        }
        if cells.saturating_add(table.cells()) > CELLS
            || texts.saturating_add(table.texts) > UNPACKED
        {
            return Err(too_many_cells());
        }
    }
}

/// Size of a table up to its last cell that is not empty.
#[derive(Debug, Default)]
struct TableSize {
    rows: u64,
    columns: u64,
    /// Number of empty rows since the last one with content.
    empty_rows: u64,
    /// Number of times that the current row is repeated.
    repeated: u64,
    /// Number of cells in the current row so far.
    at: u64,
    /// Number of cells in the current row up to the last one with content.
    used: u64,
    /// Bytes of the texts in the current cell.
    text: u64,
    /// Bytes of the texts in the current row, including its repeats.
    row_texts: u64,
    /// Bytes of the texts in all rows.
    texts: u64,
    /// Number of times that the current cell is repeated.
    copies: u64,
    /// Number of cells that are followed by another one in their row. They use memory even if they
    /// are empty.
    held: u64,
    is_over: bool,
}

impl TableSize {
    fn open(&mut self, tag: &BytesStart<'_>, has_content: bool) {
        match tag.name().as_ref() {
            "table:table-row" => {
                self.repeated = number(tag, "table:number-rows-repeated").unwrap_or(1);
                (self.at, self.used, self.row_texts, self.copies) = (0, 0, 0, 0);
            }
            "table:table-cell" | "table:covered-table-cell" => {
                self.held = self.held.saturating_add(self.copies);
                let repeated = number(tag, "table:number-columns-repeated").unwrap_or(1);
                self.at = self.at.saturating_add(repeated);
                let values = values(tag);
                (self.text, self.copies) = (values, repeated);
                if has_content || values > 0 {
                    self.used = self.at;
                }
            }
            // A short tag can stand for many spaces.
            "text:s" => {
                let spaces = number(tag, "text:c").unwrap_or(1);
                self.text = self.text.saturating_add(spaces);
            }
            _ => {}
        }
    }

    fn close(&mut self, name: &str) {
        match name {
            "table:table-cell" | "table:covered-table-cell" => {
                let texts = self.text.saturating_mul(self.copies);
                self.row_texts = self.row_texts.saturating_add(texts);
            }
            "table:table-row" if self.used == 0 => {
                self.empty_rows = self.empty_rows.saturating_add(self.repeated);
            }
            "table:table-row" => {
                let rows = self.empty_rows.saturating_add(self.repeated);
                self.rows = self.rows.saturating_add(rows);
                self.empty_rows = 0;
                self.columns = self.columns.max(self.used);
                let texts = self.row_texts.saturating_mul(self.repeated);
                self.texts = self.texts.saturating_add(texts);
            }
            "table:table" => self.is_over = true,
            _ => {}
        }
    }

    fn cells(&self) -> u64 {
        self.rows.saturating_mul(self.columns).saturating_add(self.held)
    }
}

/// Bytes of the values in the tag of a cell: a number, a text or a formula.
fn values(tag: &BytesStart<'_>) -> u64 {
    let all = tag.attributes().filter_map(Result::ok);
    let is_value = |name: &str| name.starts_with("office:") || name == "table:formula";
    let values = all.filter(|attribute| is_value(attribute.key.as_ref()));
    values.map(|attribute| attribute.value.len() as u64).sum()
}

/// Number in an attribute. `None` if it is missing. An invalid number counts as the largest one.
fn number(tag: &BytesStart<'_>, name: &str) -> Option<u64> {
    let mut all = tag.attributes().filter_map(Result::ok);
    let found = all.find(|attribute| attribute.key.as_ref() == name)?;
    Some(found.value.trim().parse().unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::package;

    fn table(rows: &str) -> Vec<u8> {
        let content =
            format!("<office:document><table:table>{rows}</table:table></office:document>");
        package(&[("content.xml", content.as_str())])
    }

    #[test]
    fn repeated_empty_cells_count_towards_the_size_limit_only_if_content_follows() {
        let few = concat!(
            r#"<table:table-row><table:table-cell office:value-type="string"><text:p>a</text:p>"#,
            r#"</table:table-cell><table:table-cell table:number-columns-repeated="16383"/>"#,
            r#"</table:table-row><table:table-row table:number-rows-repeated="1048575">"#,
            r#"<table:table-cell table:number-columns-repeated="16384"/></table:table-row>"#,
        );
        assert_eq!(check_repeats(&table(few)), Ok(()), "as LibreOffice ends each table");
        let end = r#"<table:table-row><table:table-cell office:value-type="float"/>"#;
        let many = format!("{few}{end}</table:table-row>");
        assert_eq!(check_repeats(&table(&many)), Ok(()), "long, and one column wide");
        let wide = few.replace("16383\"/>", "16383\" office:value-type=\"float\"/>");
        let wide = format!("{wide}{end}</table:table-row>");
        assert_eq!(check_repeats(&table(&wide)), Err(too_many_cells()));
        let long = few.replace("16383\"/>", "16383\">").replace(
            "</table:table-row><table:table-row",
            &format!("{}</table:table-cell></table:table-row><table:table-row", "a".repeat(5_000)),
        );
        assert_eq!(check_repeats(&table(&long)), Err(too_many_cells()), "a long text, many times");
    }

    #[test]
    fn every_repetition_of_a_space_or_cell_counts_towards_the_size_limit() {
        let row = |cells: &str| format!("<table:table-row>{cells}</table:table-row>");
        let spaces = |many: &str| {
            let text = format!(r#"<text:p>a<text:s text:c="{many}"/>b</text:p>"#);
            row(&format!("<table:table-cell>{text}</table:table-cell>"))
        };
        assert_eq!(check_repeats(&table(&spaces("3"))), Ok(()));
        assert_eq!(check_repeats(&table(&spaces("4000000000"))), Err(too_many_cells()));
        assert_eq!(check_repeats(&table(&spaces("&#52;000000000"))), Err(too_many_cells()));

        let formula = row(concat!(
            r#"<table:table-cell table:formula="of:=1" "#,
            r#"table:number-columns-repeated="16384"/>"#,
        ));
        assert_eq!(check_repeats(&table(&formula)), Ok(()));
        let many = r#"<table:table-row table:number-rows-repeated="1000">"#;
        let many = formula.replace("<table:table-row>", many);
        assert_eq!(check_repeats(&table(&many)), Err(too_many_cells()));

        // The cells are empty, but each uses memory because another one follows.
        let empty = row(concat!(
            r#"<table:table-cell table:number-columns-repeated="16383"/>"#,
            "<table:table-cell/>",
        ));
        assert_eq!(check_repeats(&table(&empty.repeat(10))), Ok(()));
        assert_eq!(check_repeats(&table(&empty.repeat(300))), Err(too_many_cells()));
    }

    #[test]
    fn zip_file_that_is_too_large_uncompressed_is_rejected() {
        let spaces = " ".repeat(600 << 10);
        let parts = package(&[("a.xml", spaces.as_str()), ("b.xml", spaces.as_str())]);
        assert!(parts.len() < 10 << 10, "it looks small");
        assert_eq!(check_package(&parts), Ok(vec!["a.xml".to_owned(), "b.xml".to_owned()]));
        assert!(matches!(parts_within(1 << 20, &parts), Err(FileError::TooLarge { .. })));
        assert_eq!(check_package(b"PK\x03\x04"), Err(FileError::Damaged));
    }
}
