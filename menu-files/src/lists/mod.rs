//! Reads a shop's list of deliveries, one in each row, from the kinds of files that menus have.

mod columns;
#[cfg(test)]
mod tests;
mod times;

use crate::cells::{Cell, Row, Sheet, letters};
use crate::currency::Currency;
use crate::text::{literal, wrong};
use crate::{FileColumn, FileError, ReadOptions, delimited, encoding, price, workbook};
use columns::Meaning;
use domain::calendar::{LocalDate, Range};
use domain::money::Money;
use serde::{Deserialize, Serialize};

/// Most deliveries in one list.
pub const LIST_ROWS: usize = 100;

/// Days that a list may name, and the shop's corrections of its columns.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ListOptions {
    /// The days, in their order.
    pub days: Vec<LocalDate>,
    /// True if the house number stands before the street.
    pub number_first: bool,
    /// Letters of columns, with the names of their meanings.
    columns: Vec<(String, String)>,
}

impl ListOptions {
    /// Reads corrections such as `A=recipient,B=ignore`.
    ///
    /// # Errors
    /// The rule that they break.
    pub fn new(days: Vec<LocalDate>, corrections: &str) -> Result<Self, String> {
        let one = |text: &str| {
            let (column, name) = text.split_once('=').ok_or("looks like A=recipient,B=address")?;
            Ok((column.trim().to_uppercase(), Meaning::named(name)?.name().to_owned()))
        };
        let columns = corrections.split(',').filter(|it| !it.trim().is_empty()).map(one);
        Ok(Self { days, number_first: false, columns: columns.collect::<Result<_, String>>()? })
    }
}

/// A list that was read from a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListFile {
    /// Sheets of a workbook that have rows. Only the first one is read.
    pub sheets: Vec<String>,
    /// Columns that have values, and how they were read.
    pub columns: Vec<FileColumn>,
    pub rows: Vec<ListedDelivery>,
}

/// One row of a list. Values that it lacks are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedDelivery {
    /// Row number, counted from 1.
    pub row: u32,
    pub recipient: String,
    pub address: String,
    /// The address without its floor, which a search could take for the house number.
    pub house: String,
    pub phone: String,
    pub reference: String,
    pub note: String,
    pub date: Option<LocalDate>,
    pub window: Option<Range>,
    /// Minute of the day at which the goods are ready.
    pub ready_minute: Option<u16>,
    pub cash: Option<Money>,
    pub size: Option<u32>,
    /// Mistakes, each with its column.
    pub problems: Vec<String>,
}

/// Reads a list. Read the files of strangers in a process with caps, as for [`crate::read`].
///
/// # Errors
/// If the file is no table, or has too many rows. Mistakes in single rows stand in those rows.
pub fn read(bytes: &[u8], file: &ReadOptions, given: &ListOptions) -> Result<ListFile, FileError> {
    let currency = Currency::new(&file.currency, None)?;
    let (mut sheets, open) = sheets(bytes, file)?;
    sheets.retain(|sheet| !sheet.rows.is_empty());
    let mut list = ListFile::default();
    list.sheets.extend(sheets.iter().filter_map(|sheet| sheet.name.clone()));
    if let Some(sheet) = sheets.first_mut() {
        let place = columns::heading_row(&sheet.rows).map(|it| it.0);
        let mut rows = sheet.rows.split_off(place.map_or(0, |it| it + 1));
        let head = sheet.rows.last();
        // Printed lists repeat their headings on each page.
        rows.retain(|row| head.is_none_or(|head| head.cells != row.cells));
        rows.retain(|row| !columns::is_total(row));
        if rows.len() > LIST_ROWS {
            let limit = format!("a list has at most {LIST_ROWS} rows; send it in parts");
            return Err(FileError::TooLarge { limit });
        }
        let mut meanings = columns::meanings(head, &rows);
        for (column, meaning) in meanings.iter_mut().enumerate() {
            let corrected = given.columns.iter().rfind(|it| it.0 == letters(column));
            let corrected = corrected.and_then(|it| Meaning::named(&it.1).ok());
            *meaning = corrected.map_or(*meaning, |it| (it, false));
            list.columns.extend(shown(column, *meaning, head, &rows));
        }
        let reader = RowReader { meanings, head, given, currency: &currency };
        list.rows.extend(rows.iter().map(|row| reader.read(row)));
    }
    let problem = "a quotation mark is not closed, so this row and those below cannot be read";
    let unread =
        |row| ListedDelivery { row, problems: vec![problem.to_owned()], ..Default::default() };
    list.rows.extend(open.map(unread));
    Ok(list)
}

/// Reads the tables of a file, and the number of a row with an open quotation mark.
fn sheets(bytes: &[u8], file: &ReadOptions) -> Result<(Vec<Sheet>, Option<u32>), FileError> {
    let (mut sheets, open) = if workbook::is_one(bytes) {
        (workbook::read(bytes, file)?.1, None)
    } else if let Some(what) = encoding::no_text(bytes) {
        return Err(FileError::NoTable { what });
    } else {
        // Addresses contain commas, so those lose a tie.
        let read =
            delimited::read_by(&encoding::decode(bytes, &file.language).text, |rows, sign| {
                let divided = rows.iter().filter(|row| row.cells.len() > 2).count();
                (columns::heading_row(rows).map(|it| it.1), divided, sign != b',')
            })?;
        (vec![read.sheet], read.open)
    };
    for sheet in &mut sheets {
        sheet.shorten();
        encoding::restore_misread(sheet);
    }
    Ok((sheets, open))
}

/// Describes a column. `None` if it is empty.
fn shown(
    column: usize,
    (meaning, is_guessed): (Meaning, bool),
    head: Option<&Row>,
    rows: &[Row],
) -> Option<FileColumn> {
    let texts = rows.iter().filter_map(|row| cell_text(row.cell(column)).ok());
    let short = |text: String| text.chars().take(60).collect();
    let examples = Vec::from_iter(texts.filter(|it| !it.is_empty()).take(3).map(short));
    let heading = head.map(|row| row.cell(column).shown()).unwrap_or_default();
    let (column, meaning) = (letters(column), meaning.name().to_owned());
    (!examples.is_empty()).then_some(FileColumn {
        column,
        heading,
        examples,
        meaning,
        language: None,
        is_guessed,
    })
}

/// Returns the content of a cell as the shop has typed it.
fn cell_text(cell: &Cell) -> Result<String, String> {
    match cell {
        Cell::Empty => Ok(String::new()),
        Cell::Text(text) | Cell::Date(text) => {
            let text = literal(text);
            wrong(&text).map_or(Ok(text), Err)
        }
        Cell::Number(number) => Ok(number.to_string()),
        Cell::Formula | Cell::Error => Err("has a formula without a result; type the value".into()),
    }
}

struct RowReader<'a> {
    meanings: Vec<(Meaning, bool)>,
    head: Option<&'a Row>,
    given: &'a ListOptions,
    currency: &'a Currency,
}

/// Parts of a row that are put together at its end.
#[derive(Default)]
struct LooseParts {
    number: String,
    floor: String,
    town: String,
    from: Option<u16>,
    until: Option<u16>,
}

/// Sets a value that another column may have set already.
fn set<T: PartialEq>(place: &mut Option<T>, value: T) -> Result<(), String> {
    if place.as_ref().is_some_and(|known| *known != value) {
        return Err("differs from another column of its kind; leave one of them out".to_owned());
    }
    *place = Some(value);
    Ok(())
}

fn joined(sign: &str, parts: &[&str]) -> String {
    Vec::from_iter(parts.iter().copied().filter(|it| !it.is_empty())).join(sign)
}

impl RowReader<'_> {
    fn read(&self, row: &Row) -> ListedDelivery {
        let mut it = ListedDelivery { row: row.number, ..ListedDelivery::default() };
        let mut loose = LooseParts::default();
        for (column, cell) in row.used().filter(|it| self.meanings[it.0].0 != Meaning::Ignore) {
            if let Err(why) = self.take(&mut it, &mut loose, self.meanings[column].0, cell) {
                it.problems.push(format!("column {}: {why}", letters(column)));
            }
        }
        let width = self.head.map_or(usize::MAX, |head| head.cells.len());
        if row.used().any(|(column, _)| column >= width) {
            it.problems.push("has more cells than headings: put quotes around texts".to_owned());
        }
        let street = match self.given.number_first {
            true => joined(" ", &[&loose.number, &it.address]),
            false => joined(" ", &[&it.address, &loose.number]),
        };
        it.house = joined(", ", &[&street, &loose.town]);
        it.address = joined(", ", &[&street, &loose.floor, &loose.town]);
        // Without a start, the window is the hour before its end.
        let from = loose.from.or(it.window.map(|it| it.from).filter(|_| loose.until.is_some()));
        if let Some(from) = from.or(loose.until.map(|it| it.saturating_sub(60))) {
            match times::between(from, loose.until) {
                Ok(window) => it.window = Some(window),
                Err(why) => it.problems.push(why),
            }
        }
        it
    }

    /// Takes the date from the start of a cell, and returns the rest.
    fn take_date<'t>(&self, it: &mut ListedDelivery, text: &'t str) -> Result<&'t str, String> {
        let (date, rest) = times::split_date(text);
        date.map_or(Ok(()), |date| set(&mut it.date, times::date(date, &self.given.days)?))?;
        Ok(rest)
    }

    fn take(
        &self,
        it: &mut ListedDelivery,
        loose: &mut LooseParts,
        meaning: Meaning,
        cell: &Cell,
    ) -> Result<(), String> {
        let text = cell_text(cell)?;
        let add = |all: &mut String, sign| *all = joined(sign, &[all, &text]);
        match meaning {
            Meaning::Ignore => {}
            Meaning::Window | Meaning::From | Meaning::Until | Meaning::Ready
                if text.starts_with("0.") =>
            {
                return Err("has lost its format; format it as a time".into());
            }
            Meaning::Window => {
                let window = times::window(self.take_date(it, &text)?)?;
                set(&mut it.window, window)?;
            }
            Meaning::From => set(&mut loose.from, times::time(self.take_date(it, &text)?)?)?,
            Meaning::Until => set(&mut loose.until, times::time(self.take_date(it, &text)?)?)?,
            Meaning::Ready => {
                let minute = times::time(self.take_date(it, &text)?)?;
                set(&mut it.ready_minute, minute)?;
            }
            Meaning::Date => match self.take_date(it, &text)? {
                rest if rest == text => set(&mut it.date, times::date(rest, &self.given.days)?)?,
                "" | "00:00" | "00:00:00" => {}
                rest => set(&mut it.window, times::window(rest)?)?,
            },
            Meaning::Cash if text.chars().all(|c| "-–0".contains(c)) => {}
            Meaning::Cash => match price::read(cell, None, self.currency) {
                Ok(price::Price::Amount(amount)) => set(&mut it.cash, amount)?,
                Ok(_) | Err(_) => return Err("write an amount to collect, such as 24.50".into()),
            },
            Meaning::Size => {
                set(&mut it.size, text.parse().or(Err("write a number of portions"))?)?
            }
            _ if matches!(cell, Cell::Date(_)) => {
                return Err("the spreadsheet has made a date of this; format it as text".into());
            }
            Meaning::Recipient => add(&mut it.recipient, " "),
            Meaning::Address => add(&mut it.address, ", "),
            Meaning::HouseNumber => add(&mut loose.number, " "),
            Meaning::Floor => add(&mut loose.floor, " "),
            Meaning::Town => add(&mut loose.town, " "),
            Meaning::Reference => add(&mut it.reference, " "),
            Meaning::Note => add(&mut it.note, " · "),
            Meaning::Phone if text.contains("E+") => {
                return Err("the spreadsheet has rounded this number; format it as text".into());
            }
            // Spreadsheets need such marks to keep a plus sign or a zero.
            Meaning::Phone if it.phone.is_empty() => it.phone = text.replace(['\'', '=', '"'], ""),
            Meaning::Phone => {}
        }
        Ok(())
    }
}
