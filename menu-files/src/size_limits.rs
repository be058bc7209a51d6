//! Limits for the size of files. They do not bound the memory that opening a workbook takes.

use crate::FileError;
use quick_xml::Reader;
use quick_xml::events::Event;
use std::io::{BufReader, Cursor, Read};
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

/// Counts the repeated spaces of an OpenDocument table. The library writes them one by one, and
/// would take seconds to reach a cap on memory.
pub(crate) fn check_spaces(bytes: &[u8]) -> Result<(), FileError> {
    let mut package = ZipArchive::new(Cursor::new(bytes)).map_err(|_| FileError::Damaged)?;
    let part = package.by_name("content.xml").map_err(|_| FileError::Damaged)?;
    let mut reader = Reader::from_reader(BufReader::new(part));
    let (mut buffer, mut room) = (Vec::new(), SizeBudget::new());
    loop {
        buffer.clear();
        let event = reader.read_event_into(&mut buffer).map_err(|_| FileError::Damaged)?;
        if let Event::Start(tag) | Event::Empty(tag) = &event {
            for count in tag.attributes().flatten().filter(|it| it.key.as_ref() == "text:c") {
                room.take(0, count.value.trim().parse().unwrap_or(usize::MAX))?;
            }
        } else if let Event::Eof = event {
            return Ok(());
        }
    }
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
    fn every_repetition_of_a_space_counts_towards_the_size_limit() {
        let row = |cells: &str| format!("<table:table-row>{cells}</table:table-row>");
        let spaces = |many: &str| {
            let text = format!(r#"<text:p>a<text:s text:c="{many}"/>b</text:p>"#);
            row(&format!("<table:table-cell>{text}</table:table-cell>"))
        };
        assert_eq!(check_spaces(&table(&spaces("3"))), Ok(()));
        assert_eq!(check_spaces(&table(&spaces("4000000000"))), Err(too_many_cells()));
        assert_eq!(check_spaces(&table(&spaces("&#52;000000000"))), Err(too_many_cells()));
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
