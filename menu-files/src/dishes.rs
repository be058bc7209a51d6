//! Converts rows to dishes. Finds rows that continue a dish, titles of categories, and mistakes.
//!
//! People and till systems often leave out repeated values. A category can be in its first row, in
//! a row of its own, or in every row. A dish in several sizes has one row for each size, and its
//! name and description may be only in the first one.

use crate::cells::{Cell, CellPosition, Row, Sheet, letters};
use crate::currency::Currency;
use crate::headings::{self, ColumnKind, Columns};
use crate::item::{DishDraft, Size};
use crate::text::{bare, line, lines, name_key, same_name, wrong};
use crate::{FileError, MenuFile, Remark, item, price, repeats};
use domain::limits::{MENU_CATEGORIES, MENU_DISHES, NAME_LETTERS, TEXT_LETTERS};
use std::collections::{BTreeMap, BTreeSet};

/// Words that show that a text below a menu is a remark and not the title of a category. They have
/// no accents.
const REMARKS: [&str; 16] = [
    "mwst", "ust", "iva", "tva", "vat", "btw", "kdv", "ttc", "dph", "pdv", "preise", "precios",
    "prices", "precos", "prezzi", "fiyatlar",
];
/// Words for yes and no, without accents. Excel writes "true" and "false" in its own language.
const YES: &str = "y yes true 1 x ja oui si sim evet tak ano igen da wahr vrai verdadero \
    verdadeiro vero waar prawda pravda igaz dogru sant sand истина";
const NO: &str = "n no false 0 nein non nao hayir nie ne nem nu nee falsch faux falso onwaar \
    falsz nepravda hamis yanlis falskt falsk usann fals ложь";

/// Reads the dishes of all sheets and adds them to the result `file`.
///
/// # Errors
/// If no sheet has headings, or there are more dishes than a menu can have.
pub(crate) fn read(
    mut file: MenuFile,
    sheets: &[Sheet],
    currency: &Currency,
) -> Result<MenuFile, FileError> {
    let named = sheets.iter().map(|sheet| (sheet, headings::find(&sheet.rows)));
    let (menus, others): (Vec<_>, Vec<_>) = named.partition(|(_, columns)| columns.is_some());
    if menus.is_empty() {
        return Err(FileError::NoHeadings);
    }
    let others = others.iter().filter(|(sheet, _)| !sheet.rows.is_empty());
    for name in others.filter_map(|(sheet, _)| sheet.name.as_ref()) {
        let text = format!("the sheet {name} names no dishes with prices and was not read");
        file.notes.push(Remark { place: None, text });
    }
    let several = menus.len() > 1;
    for (sheet, columns) in menus {
        let Some(columns) = columns else { continue };
        let name = sheet.name.as_ref().filter(|_| several);
        let mut table = DishTable::new(name.cloned(), columns, sheet, currency);
        for row in &sheet.rows[table.columns.row + 1..] {
            table.row(row);
        }
        table.end(&mut file);
    }
    repeats::join(&mut file);
    let categories = file.dishes.iter().filter_map(|dish| dish.category.as_deref().map(name_key));
    let categories = categories.collect::<BTreeSet<_>>().len();
    if file.dishes.len() > MENU_DISHES || categories > MENU_CATEGORIES {
        let limit =
            format!("a menu has at most {MENU_DISHES} dishes and {MENU_CATEGORIES} categories");
        return Err(FileError::TooLarge { limit });
    }
    if file.dishes.is_empty() && file.problems.is_empty() {
        let text = "there is no dish below the row that names the columns".to_owned();
        file.problems.push(Remark { place: None, text });
    }
    Ok(file)
}

/// A table whose rows are being converted to dishes.
struct DishTable<'a> {
    sheet: Option<String>,
    /// Whether the table comes from a text file. There, a comma without quotation marks can add a
    /// cell to a row.
    is_text: bool,
    columns: Columns,
    currency: &'a Currency,
    /// Decimal sign of the prices in this table. `None` if it is unknown.
    sign: Option<char>,
    /// Whether a decimal comma has split all prices into two cells, as in `12,50` without quotation
    /// marks.
    has_halves: bool,
    /// Category of the rows above, for rows without their own.
    category: Option<String>,
    /// Whether the table has several parts, each with a title and headings.
    has_parts: bool,
    /// Texts that were read as titles of categories.
    titles: Vec<String>,
    /// Row that was read as a title and has no dish below it yet.
    title: Option<CellPosition>,
    items: Vec<DishDraft>,
    /// Index of the last dish with each name.
    names: BTreeMap<String, usize>,
    /// Index of the dish in the previous row.
    last: Option<usize>,
    problems: Vec<Remark>,
    notes: Vec<Remark>,
}

impl<'a> DishTable<'a> {
    fn new(sheet: Option<String>, columns: Columns, cells: &Sheet, currency: &'a Currency) -> Self {
        let prices = columns.get(ColumnKind::Price).unwrap_or(0);
        let sign = price::decimal_sign(cells.rows.iter().map(|row| row.cell(prices)));
        let unread = columns.unread();
        let mut notes = Vec::new();
        if !unread.is_empty() {
            let text = format!("columns that were not read: {}", unread.join(", "));
            notes.push(Remark { place: None, text });
        }
        let has_halves = cells.has_commas && has_halves(&columns, &cells.rows, currency);
        let has_parts = cells.rows[columns.row + 1..].iter().any(|row| columns.are_named_in(row));
        // The title of the first part is above its headings. If there is none, the sheet's name is
        // used, since some menus have one sheet for each category.
        let above = columns.row.checked_sub(1).filter(|_| has_parts);
        let above = above.and_then(|row| alone(&cells.rows[row])).map(|(_, title)| title);
        let category = above.or_else(|| sheet.clone());
        let category = category.filter(|_| columns.get(ColumnKind::Category).is_none());
        Self {
            sheet,
            is_text: cells.name.is_none(),
            columns,
            currency,
            sign,
            has_halves,
            category,
            has_parts,
            titles: Vec::new(),
            title: None,
            items: Vec::new(),
            names: BTreeMap::new(),
            last: None,
            problems: Vec::new(),
            notes,
        }
    }

    fn place(&self, row: &Row, column: Option<usize>) -> CellPosition {
        let heading = column.and_then(|column| self.columns.headings.get(column));
        CellPosition {
            sheet: self.sheet.clone(),
            row: row.number,
            column: column.map(letters),
            heading: heading.filter(|heading| !heading.is_empty()).cloned(),
        }
    }

    fn problem(&mut self, row: &Row, column: Option<usize>, text: impl Into<String>) {
        let place = Some(self.place(row, column));
        self.problems.push(Remark { place, text: text.into() });
    }

    fn row(&mut self, row: &Row) {
        if self.columns.are_named_in(row) || self.is_title(row) {
            return;
        }
        if let Some(column) = self.surplus(row) {
            let why = "this row has more cells than there are columns; a text or a price with a \
                comma in it needs quotation marks here, as in \"12,50\"";
            self.problem(row, Some(column), why);
            self.last = None;
            return;
        }
        // Text only in columns that are not read is a remark.
        if !row.used().any(|(column, _)| self.columns.is_read(column)) {
            return;
        }
        let before = self.problems.len();
        let name = self.text(row, ColumnKind::Name, NAME_LETTERS);
        let size = self.text(row, ColumnKind::Variation, NAME_LETTERS);
        let size = size.map(|size| self.columns.variation(row, size));
        let known = self.known(row, name.as_deref(), size.as_deref());
        if name.is_none() && known.is_none() && self.problems.len() == before {
            self.problem(row, self.columns.get(ColumnKind::Name), "the name is missing");
        }
        let at = known.unwrap_or_else(|| self.add(row, name.unwrap_or_default()));
        let prices = self.columns.prices(row, size).into_iter();
        let sizes: Vec<_> = prices.filter_map(|(at, size)| self.size(row, at, size)).collect();
        let key = self.key(row);
        let is_broken = self.problems.len() > before;
        let item = &mut self.items[at];
        item.keys.extend(key);
        item.sizes.extend(sizes);
        item.is_broken |= is_broken;
        self.last = Some(at);
    }

    /// Finds the cell that shows that a comma without quotation marks has added a cell to the row:
    /// a number beyond the last column, or the second half of a price.
    fn surplus(&self, row: &Row) -> Option<usize> {
        let width = self.columns.headings.len();
        if !self.is_text || row.cells.len() <= width {
            return None;
        }
        let has_digit = |text: &str| text.chars().any(|c| c.is_ascii_digit());
        let mut beyond = row.used().filter(|(column, _)| *column >= width);
        let number = beyond.find(|(_, cell)| matches!(cell, Cell::Text(text) if has_digit(text)));
        let price = self.columns.get(ColumnKind::Price)?;
        number.map(|(column, _)| column).or(cents(row, price).map(|_| price))
    }

    /// Finds the dish to which a row adds a size. `None` if the row begins a new dish.
    fn known(&self, row: &Row, name: Option<&str>, size: Option<&str>) -> Option<usize> {
        let Some(name) = name else {
            let is_unnamed = row.cell(self.columns.get(ColumnKind::Name)?).is_empty();
            return self
                .last
                .filter(|_| is_unnamed && self.columns.get(ColumnKind::Variation).is_some());
        };
        let at = *self.names.get(&name_key(name))?;
        let item = &self.items[at];
        (item.goes_on(size?) && self.is_under(row, item)).then_some(at)
    }

    /// Whether a row has the same category as the dish `item`, so that it can continue that dish.
    /// Always true for a row without a category.
    fn is_under(&self, row: &Row, item: &DishDraft) -> bool {
        let column = self.columns.get(ColumnKind::Category);
        let own = column.and_then(|column| match row.cell(column) {
            Cell::Text(text) => Some(self.own_category(line(text))),
            Cell::Empty | Cell::Number(_) | Cell::Date | Cell::Formula | Cell::Error => None,
        });
        match (own.as_ref().or(self.category.as_ref()), &item.category) {
            (Some(now), Some(then)) => same_name(now, then),
            (Some(_), None) => false,
            (None, _) => true,
        }
    }

    fn add(&mut self, row: &Row, name: String) -> usize {
        let at = self.items.len();
        self.names.insert(name_key(&name), at);
        let item = self.item(row, name);
        self.items.push(item);
        at
    }

    /// Reads a row with a single text as the title of a category, if it can be one. Returns whether
    /// the row needs no further processing.
    fn is_title(&mut self, row: &Row) -> bool {
        let Some((column, text)) = alone(row) else { return false };
        if is_remark(&text) {
            let place = Some(self.place(row, None));
            let text = "the row was left out: it is a remark, and no dish".to_owned();
            self.notes.push(Remark { place, text });
            return true;
        }
        let is_text = text.chars().count() <= NAME_LETTERS && wrong(&text).is_none();
        if !is_text || !self.can_be_title(column) {
            return false;
        }
        if self.columns.get(ColumnKind::Category).is_none() {
            self.only_title();
            self.title = Some(self.place(row, Some(column)));
            self.titles.push(text.clone());
        }
        self.category = Some(text);
        self.last = None;
        true
    }

    /// Whether a row whose only text is in this column can be the title of a category. In a table
    /// that begins without a title, such a row is a dish whose price is missing.
    fn can_be_title(&self, column: usize) -> bool {
        if let Some(categories) = self.columns.get(ColumnKind::Category) {
            return column == categories;
        }
        let names = self.columns.get(ColumnKind::Name);
        let is_there =
            Some(column) == names || (Some(column) < names && !self.columns.is_read(column));
        is_there && (self.has_parts || self.items.is_empty() || !self.titles.is_empty())
    }

    /// Reports a title that has no dishes below it, because it may be a dish whose price is
    /// missing.
    fn only_title(&mut self) {
        if let Some(place) = self.title.take() {
            self.titles.pop();
            let text = "there is no price, and no dish below that it could be the title of";
            self.problems.push(Remark { place: Some(place), text: text.to_owned() });
        }
    }

    fn item(&mut self, row: &Row, name: String) -> DishDraft {
        self.title = None;
        let category = self.category(row);
        let description = self.text(row, ColumnKind::Description, TEXT_LETTERS);
        let question = self.text(row, ColumnKind::Question, NAME_LETTERS);
        let groups = self.columns.groups.iter();
        let groups = groups.filter(|(column, _)| said(row.cell(*column)) == Some(true));
        let of = |kind| self.columns.get(kind).and_then(|column| said(row.cell(column)));
        let hidden = match (of(ColumnKind::Archived), of(ColumnKind::Available)) {
            (Some(true), _) => Some(true),
            (_, available) => available.map(|available| !available),
        };
        DishDraft {
            place: self.place(row, self.columns.get(ColumnKind::Name)),
            keys: Vec::new(),
            name,
            description,
            category,
            question,
            hidden,
            groups: groups.map(|(_, title)| title.clone()).collect(),
            sizes: Vec::new(),
            is_broken: false,
        }
    }

    /// Category of a new dish: its own, or the one of the rows above. In files of till systems,
    /// every dish has its own.
    fn category(&mut self, row: &Row) -> Option<String> {
        if self.columns.get(ColumnKind::Category).is_none() {
            return self.category.clone();
        }
        let own = self.text(row, ColumnKind::Category, NAME_LETTERS);
        if self.columns.is_till {
            return own.map(|own| self.own_category(own));
        }
        self.category = own.or(self.category.take());
        self.category.clone()
    }

    /// Category that a text names. In files of till systems, the text can be a list of categories.
    fn own_category(&self, text: String) -> String {
        let column = self.columns.get(ColumnKind::Category).filter(|_| self.columns.is_till);
        let heading = column.and_then(|column| self.columns.headings.get(column));
        let is_list = heading.is_some_and(|heading| bare(heading) == "categories");
        if is_list { first_category(&text) } else { text }
    }

    fn size(&mut self, row: &Row, column: usize, name: Option<String>) -> Option<Size> {
        if let Some(cents) = cents(row, column).filter(|_| self.has_halves) {
            let why = format!(
                "the price can go on with the {cents} in the next cell: if it does, it needs \
                 quotation marks, as in \"12,50\"; if not, write it with its decimals, as in 12.00"
            );
            self.problem(row, Some(column), why);
            return None;
        }
        match price::read(row.cell(column), self.sign, self.currency) {
            Ok(price) => {
                let name = name.unwrap_or_default();
                Some(Size { place: self.place(row, Some(column)), name, price })
            }
            Err(why) => {
                self.problem(row, Some(column), why);
                None
            }
        }
    }

    /// Id of the dish in the till system. `None` if a spreadsheet program has rounded it.
    fn key(&self, row: &Row) -> Option<String> {
        let key = match row.cell(self.columns.get(ColumnKind::Key)?) {
            Cell::Text(text) => line(text),
            Cell::Number(number) => number.to_string(),
            Cell::Empty | Cell::Date | Cell::Formula | Cell::Error => return None,
        };
        let is_rounded = key.contains("E+") && key.starts_with(|c: char| c.is_ascii_digit());
        let fits = key.chars().count() <= NAME_LETTERS && wrong(&key).is_none();
        (fits && !is_rounded).then_some(key)
    }

    /// Reads a text. Records a problem if it is invalid.
    fn text(&mut self, row: &Row, kind: ColumnKind, letters: usize) -> Option<String> {
        let column = self.columns.get(kind)?;
        let text = match row.cell(column) {
            Cell::Empty => return None,
            Cell::Text(text) if kind == ColumnKind::Description => lines(text),
            Cell::Text(text) => line(text),
            Cell::Number(number) => number.to_string(),
            Cell::Date => {
                let why = "a spreadsheet program has made a date of this text; \
                    format the column as text and type it again";
                self.problem(row, Some(column), why);
                return None;
            }
            Cell::Formula | Cell::Error => {
                self.problem(row, Some(column), "the formula has no result");
                return None;
            }
        };
        if let Some(why) = wrong(&text) {
            self.problem(row, Some(column), why);
            return None;
        }
        if text.chars().count() > letters {
            self.problem(row, Some(column), format!("the text has more than {letters} letters"));
            return None;
        }
        Some(text).filter(|text| !text.is_empty())
    }

    fn end(mut self, file: &mut MenuFile) {
        self.only_title();
        for item in &mut self.items {
            self.problems.extend(item.check());
        }
        self.problems.extend(item::check_dates(&mut self.items, self.currency));
        if !self.titles.is_empty() {
            let titles = self.titles.join(", ");
            let text = format!("rows without a price that were taken for titles: {titles}");
            self.notes.push(Remark { place: None, text });
        }
        self.notes.extend(item::foreign(&self.items, self.currency));
        let good = self.items.iter().filter(|item| !item.is_broken);
        self.notes.extend(good.flat_map(DishDraft::notes));
        self.problems.sort_by_key(|problem| problem.place.as_ref().map(|place| place.row));
        file.problems.append(&mut self.problems);
        file.notes.append(&mut self.notes);
        file.dishes.extend(self.items.into_iter().filter_map(DishDraft::done));
    }
}

/// Finds the cents of a price whose decimal comma has split it into two cells.
fn cents(row: &Row, price: usize) -> Option<&str> {
    let (Cell::Text(whole), Cell::Text(next)) = (row.cell(price), row.cell(price + 1)) else {
        return None;
    };
    let is_digit = |c: char| c.is_ascii_digit();
    let is_whole = whole.trim().chars().all(is_digit);
    Some(next.trim()).filter(|next| is_whole && next.starts_with(is_digit))
}

/// Whether a decimal comma may have split all prices into two cells: each price is followed by two
/// digits that are not a tax, or by three digits if the currency has no decimals.
fn has_halves(columns: &Columns, rows: &[Row], currency: &Currency) -> bool {
    let Some(price) = columns.get(ColumnKind::Price) else { return false };
    let next = columns.headings.get(price + 1).map(|heading| bare(heading)).unwrap_or_default();
    let is_tax = next.split(' ').any(|word| word == "tax" || REMARKS.contains(&word));
    let mut priced = rows[columns.row + 1..].iter().filter(|row| !row.cell(price).is_empty());
    let digits = if currency.decimals == 0 { 3 } else { 2 };
    let is_half = |row: &Row| cents(row, price).is_some_and(|cents| cents.len() == digits);
    !is_tax && !next.is_empty() && columns.sizes.is_empty() && priced.all(is_half)
}

/// Returns the text and column of a row that has only one text. `None` for other rows.
fn alone(row: &Row) -> Option<(usize, String)> {
    let mut used = row.used();
    let (Some((column, Cell::Text(text))), None) = (used.next(), used.next()) else { return None };
    Some((column, line(text)))
}

/// Whether a text is a remark about the menu, for example about taxes or allergens.
fn is_remark(text: &str) -> bool {
    let is_sign = |word: &str| {
        REMARKS.contains(&word) || word.starts_with("allerg") || word.starts_with("alerg")
    };
    text.starts_with('*') || bare(text).split(' ').any(is_sign)
}

/// Reads yes or no. `None` if the cell contains neither.
fn said(cell: &Cell) -> Option<bool> {
    let word = match cell {
        Cell::Text(text) => bare(text),
        Cell::Number(number) => number.to_string(),
        Cell::Empty | Cell::Date | Cell::Formula | Cell::Error => return None,
    };
    let is_one_of = |words: &str| words.split(' ').any(|one| one == word);
    if is_one_of(YES) { Some(true) } else { is_one_of(NO).then_some(false) }
}

/// Selects the category of a dish from a list such as `Soups > Daily, Soups`, which till systems
/// write. It is the first one without a parent, or else the last level of the first one.
fn first_category(list: &str) -> String {
    let all: Vec<&str> = list.split(',').map(str::trim).filter(|one| !one.is_empty()).collect();
    let top = all.iter().find(|category| !category.contains('>'));
    let first = top.or(all.first()).copied().unwrap_or(list);
    first.rsplit('>').next().unwrap_or(first).trim().to_owned()
}
