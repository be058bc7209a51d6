//! Finds the row with the headings of the columns, in many languages and in the formats of till
//! systems.

mod choices;
pub(crate) mod guess;
mod languages;
pub(crate) mod layout;
mod options;
mod prices;

use crate::cells::{Cell, Row, beginning};
use crate::contents::ContentsColumn;
use crate::corrections::Role;
use crate::sale::{SALE_COLUMNS, SaleColumn};
use crate::tax;
use crate::text::{bare, printable, same_name};
use crate::unread::filled;
use crate::words::list;
use crate::{FileError, ReadOptions};
use domain::limits::NAME_LETTERS;
use prices::size;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of rows before the headings, such as titles, addresses and empty rows.
pub(crate) const WITHIN: usize = 50;
/// Maximum length of all headings together.
const ROW_BYTES: usize = 32 << 10;
/// Words that can surround the name of a column without changing its meaning, such as "eur" or
/// "vat".
const AROUND: &[&str] = &[
    "eur", "euro", "usd", "gbp", "chf", "pln", "zl", "try", "tl", "czk", "kc", "huf", "ft", "ron",
    "lei", "sek", "nok", "dkk", "kr", "brl", "mxn", "in", "en", "inkl", "incl", "mwst", "ust",
    "ttc", "tva", "iva", "vat", "btw", "brutto", "required", "optional", "html",
];
/// Kinds of columns with the names of their lists in `headings.txt`.
const KINDS: [(ColumnKind, &str); 7] = [
    (ColumnKind::Key, "key"),
    (ColumnKind::Name, "name"),
    (ColumnKind::Description, "description"),
    (ColumnKind::Category, "category"),
    (ColumnKind::Variation, "variation"),
    (ColumnKind::Handle, "handle"),
    (ColumnKind::Tax, "tax"),
];

/// Meaning of a column that a table has at most once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ColumnKind {
    Key,
    Name,
    Description,
    Category,
    Price,
    Variation,
    Question,
    /// Text that all rows of one dish share.
    Handle,
    /// Key or id of the dish that a row is a variation of.
    Parent,
    /// Number by which `Parent` names a row.
    Id,
    /// Rate or class of the tax.
    Tax,
}

/// Columns of a table with their meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Columns {
    /// Index of the row with the headings.
    pub(crate) row: usize,
    of: BTreeMap<ColumnKind, usize>,
    /// Columns for groups of options, with their titles.
    pub(crate) groups: Vec<(usize, String)>,
    /// Columns with the price of one size each, with its name. Empty if there is one price column.
    pub(crate) sizes: Vec<(usize, String)>,
    /// Columns of numbered options, which together name a variation.
    pub(crate) options: Vec<usize>,
    /// Columns about allergens, diets and age.
    pub(crate) contents: Vec<(usize, ContentsColumn)>,
    /// Columns about whether and how a row is sold.
    pub(crate) sale: Vec<(usize, SaleColumn)>,
    /// Columns that say yes or no to one tax, with its rate in millionths.
    pub(crate) tax_rates: Vec<(usize, i64)>,
    /// Whether the prices lack tax although the city's include it, or the other way round.
    pub(crate) converts_tax: bool,
    /// Text of each column's heading.
    pub(crate) headings: Vec<String>,
    /// Whether the file is from a till system. Each item then has its own category.
    pub(crate) is_till: bool,
    /// Number of columns, including those beyond the headings.
    pub(crate) width: usize,
    /// True if prices are in the currency's minor unit.
    pub(crate) is_in_cents: bool,
    /// Columns of texts that have a language, with its tag.
    pub(crate) texts: BTreeMap<usize, (Role, String)>,
    /// Columns of texts whose language is unknown, because another one has that of the file.
    pub(crate) without_language: Vec<usize>,
    /// Columns whose meaning is a guess.
    pub(crate) guessed: BTreeSet<usize>,
    /// Columns whose meaning the owner has chosen.
    pub(crate) chosen: BTreeSet<usize>,
}

impl Columns {
    pub(crate) fn get(&self, kind: ColumnKind) -> Option<usize> {
        self.of.get(&kind).copied()
    }

    /// Number of columns with a known meaning.
    pub(crate) fn known(&self) -> usize {
        self.of.len() + self.groups.len()
    }

    /// Whether the values of a column are used. Others are ignored.
    pub(crate) fn is_read(&self, column: usize) -> bool {
        self.of.values().any(|known| *known == column)
            || self.groups.iter().chain(&self.sizes).any(|(known, _)| *known == column)
            || self.options.contains(&column)
            || self.texts.contains_key(&column)
            || self.is_contents(column)
            || self.sale.iter().any(|(known, _)| *known == column)
            || self.tax_rates.iter().any(|(known, _)| *known == column)
    }

    pub(crate) fn is_contents(&self, column: usize) -> bool {
        self.contents.iter().any(|(known, _)| *known == column)
    }

    /// Whether a value in this column would be lost if its row was skipped.
    pub(crate) fn describes_dish(&self, column: usize) -> bool {
        let kinds = [
            ColumnKind::Price,
            ColumnKind::Variation,
            ColumnKind::Description,
            ColumnKind::Category,
        ];
        kinds.iter().any(|kind| self.get(*kind) == Some(column))
            || self.sizes.iter().any(|(known, _)| *known == column)
            || self.options.contains(&column)
            || self.is_contents(column)
    }

    /// Whether rows can name a size.
    pub(crate) fn has_variations(&self) -> bool {
        self.of.contains_key(&ColumnKind::Variation) || !self.options.is_empty()
    }

    /// Whether a row has anything in a column for prices.
    pub(crate) fn has_price(&self, row: &Row) -> bool {
        self.prices(row, None).iter().any(|(column, _)| !row.cell(*column).is_empty())
    }

    /// Beginning of a row's cell in a column. `None` if the cell is empty or the column is missing.
    pub(crate) fn shown(&self, row: &Row, kind: ColumnKind) -> Option<String> {
        Some(row.cell(self.get(kind)?)).filter(|cell| !cell.is_empty()).map(Cell::shown)
    }

    /// Stops reading columns whose cells show that their heading means something else.
    ///
    /// # Errors
    /// If the reading was cancelled.
    pub(crate) fn check_against(
        &mut self,
        rows: &[Row],
        options: &ReadOptions,
    ) -> Result<(), FileError> {
        let fits = |column: usize, test: &dyn Fn(&[&Cell]) -> bool| {
            let mut cells = filled(rows, column);
            cells
                .retain(|cell| !matches!(cell, Cell::Text(text) if *text == self.headings[column]));
            cells.is_empty() || options.go_on().is_err() || test(&cells)
        };
        self.sale.retain(|(column, kind)| fits(*column, &|cells| kind.fits(cells)));
        self.tax_rates.retain(|(column, _)| fits(*column, &tax::are_marks));
        // `Age` is that of a whisky if some cell is no usual age limit.
        let is_limit = |cell: &&Cell| {
            let years = crate::words::only_number(&cell.shown());
            years.is_none_or(|years| years <= 1.0 || (16.0..=21.0).contains(&years))
        };
        self.contents.retain(|(column, kind)| {
            *kind != ContentsColumn::Age
                || bare(&self.headings[*column]) != "age"
                || fits(*column, &|cells| cells.iter().all(is_limit))
        });
        self.is_till |= self
            .sale
            .iter()
            .any(|(_, kind)| matches!(kind, SaleColumn::Type | SaleColumn::PriceType));
        options.go_on()
    }

    /// Returns the price columns of a row, each with the name of its size. `size` is the size that
    /// the row itself names. A size whose column is empty, 0 or a dash is not sold.
    pub(crate) fn prices(&self, row: &Row, size: Option<String>) -> Vec<(usize, Option<String>)> {
        let is_sold = |(column, _): &&(usize, String)| match row.cell(*column) {
            Cell::Text(text) => {
                let rest = bare(text).replace(['0', ' '], "");
                !matches!(&*rest, "" | "na" | "null") || text.contains('?')
            }
            Cell::Number(number) => *number != 0.0,
            Cell::Empty => false,
            Cell::Date(_) | Cell::Formula | Cell::Error => true,
        };
        let sold = self.sizes.iter().filter(is_sold);
        let sold: Vec<_> = sold.map(|(column, name)| (*column, Some(name.clone()))).collect();
        if sold.is_empty() {
            return self.get(ColumnKind::Price).map(|column| (column, size)).into_iter().collect();
        }
        sold
    }

    /// Whether a row repeats the headings. Printed lists repeat them on each page.
    pub(crate) fn are_named_in(&self, row: &Row) -> bool {
        let again = |kind| {
            let Some(column) = self.get(kind) else { return false };
            let Cell::Text(text) = row.cell(column) else { return false };
            self.headings.get(column).is_some_and(|heading| same_name(heading, text))
        };
        again(ColumnKind::Name) && again(ColumnKind::Price)
    }

    /// Headings of the columns whose values are not used.
    pub(crate) fn unread(&self) -> Vec<&str> {
        let unread = self.headings.iter().enumerate().filter(|(column, _)| !self.is_read(*column));
        unread.map(|(_, heading)| heading.as_str()).filter(|heading| !heading.is_empty()).collect()
    }
}

/// A cell that is read as a heading. It is normalized once, for all kinds of columns.
#[derive(Debug, Default)]
struct Heading {
    /// Text without the shop, and without remarks such as `(Yes/No)`.
    text: String,
    /// Normalized `text`.
    name: String,
    /// `name` without the currency and similar words.
    core: String,
    /// Name of a shop, which tills add as in `Price [Main Street]`.
    shop: Option<String>,
}

impl Heading {
    fn new(whole: &str) -> Self {
        let is_remark =
            |rest: &str| rest.contains("metafields") || list("heading remarks").has(&bare(rest));
        let short = whole.split_once(['(', '[']).filter(|(_, rest)| is_remark(rest));
        let text = short.map_or(whole, |(text, _)| text);
        let is_shop = |rest: &str| {
            let rest = bare(rest);
            !core(&rest).is_empty() && !list("without tax").has(&core(&rest))
        };
        let parts = text.split_once('[').filter(|(_, rest)| is_shop(rest));
        let text = parts.map_or(text, |(text, _)| text).to_owned();
        let name = bare(&text);
        Self { text, core: core(&name), name, shop: parts.map(|(_, shop)| bare(shop)) }
    }

    /// Ranks the heading within a list, because `Item Name` is more specific than `Name`.
    fn rank(&self, words: &str) -> Option<(bool, usize)> {
        let exact = list(words).rank(&self.name).map(|rank| (self.shop.is_some(), rank));
        exact.or_else(|| Some((true, list(words).rank(&self.core)?)))
    }
}

/// Finds the column whose heading is the earliest in a list.
fn best(headings: &[Heading], words: &str) -> Option<usize> {
    let all = headings.iter().enumerate();
    all.filter_map(|(column, heading)| Some((heading.rank(words)?, column))).min().map(|(_, at)| at)
}

/// Finds the first row with a heading for the dish and one for the price. `includes_tax` says
/// whether the city's prices do.
pub(crate) fn find(rows: &[Row], includes_tax: bool) -> Option<Columns> {
    rows.iter()
        .take(WITHIN)
        .enumerate()
        .find_map(|(row, cells)| Some(Columns { row, ..of_row(cells, includes_tax, true)? }))
}

/// Reads a row as headings. `None` if it is too long, or if it `needs_both` the dish and the price
/// and lacks one.
fn of_row(row: &Row, includes_tax: bool, needs_both: bool) -> Option<Columns> {
    let mut room = ROW_BYTES;
    let mut texts = Vec::with_capacity(row.cells.len());
    for cell in &row.cells {
        let text = if let Cell::Text(text) = cell { text.as_str() } else { "" };
        let text = if beginning(text, NAME_LETTERS).len() == text.len() { text } else { "" };
        room = room.checked_sub(text.len())?;
        texts.push(text);
    }
    let texts: Vec<String> = texts.into_iter().map(printable).collect();
    let headings: Vec<Heading> = texts.iter().map(|text| Heading::new(text)).collect();
    if needs_both {
        best(&headings, "name")?;
    }
    let of = KINDS.iter().filter_map(|(kind, words)| Some((*kind, best(&headings, words)?)));
    let mut columns = Columns { of: of.collect(), headings: texts, ..Columns::default() };
    columns.find_options(&headings);
    columns.find_prices(&headings, includes_tax);
    let price = columns.get(ColumnKind::Price);
    if needs_both && price.is_none() {
        return None;
    }
    columns.find_others(&headings, price.and_then(|price| headings[price].shop.as_ref()));
    let called = |kind: ColumnKind, words: &[&str]| {
        columns.get(kind).is_some_and(|column| words.contains(&headings[column].name.as_str()))
    };
    let is_named = called(ColumnKind::Name, &["item name", "title"]);
    columns.is_till = (columns.has_variations() && is_named)
        || called(ColumnKind::Key, &["token"])
        || columns.of.contains_key(&ColumnKind::Handle);
    Some(columns)
}

impl Columns {
    fn find_options(&mut self, headings: &[Heading]) {
        let mut found = options::by_words(headings, "option");
        if found.values.is_empty() && self.of.contains_key(&ColumnKind::Handle) {
            found = options::by_numbers(headings).unwrap_or(found);
        }
        if let Some(parent) = best(headings, "parent").filter(|_| found.values.is_empty()) {
            found = options::by_words(headings, "attribute");
            if !found.values.is_empty() {
                self.of.insert(ColumnKind::Parent, parent);
                self.of.extend(best(headings, "id").map(|column| (ColumnKind::Id, column)));
            }
        }
        // `Variant 1` and `Seçenek 1` are options, although their first word names a size.
        self.of.retain(|_, column| !found.values.contains(column));
        self.of.extend(found.question.map(|column| (ColumnKind::Question, column)));
        self.options = found.values;
    }

    /// Finds the column of the price, or one column for each size.
    fn find_prices(&mut self, headings: &[Heading], includes_tax: bool) {
        let price = prices::best(headings, includes_tax);
        let sizes = self.headings.iter().enumerate();
        let sizes: Vec<_> = sizes.filter_map(|(at, heading)| Some((at, size(heading)?))).collect();
        let others = [price.map(|(column, _)| column), self.get(ColumnKind::Variation)];
        let mut others = others.iter().flatten().chain(&self.options);
        if sizes.len() > 1 && others.all(|column| sizes.iter().any(|(known, _)| known == column)) {
            self.of.remove(&ColumnKind::Variation);
            self.of.insert(ColumnKind::Price, sizes[0].0);
            self.sizes = sizes;
        } else if let Some((column, converts_tax)) = price {
            self.of.retain(|_, other| *other != column);
            self.of.insert(ColumnKind::Price, column);
            self.converts_tax = converts_tax;
        }
    }

    /// Finds the columns that a table can have several of. Of several shops, only that of the price
    /// is read, or else the first.
    fn find_others<'a>(&mut self, headings: &'a [Heading], mut shop: Option<&'a String>) {
        let tracks_stock = best(headings, "track stock").is_some();
        self.of.retain(|kind, column| {
            *kind != ColumnKind::Tax || tax::heading_rate(&self.headings[*column]).is_none()
        });
        for (column, heading) in headings.iter().enumerate() {
            if heading.name.is_empty() || self.is_read(column) {
                continue;
            }
            let whole = &self.headings[column];
            let sale = SALE_COLUMNS.iter().find(|(_, words)| list(words).has(&heading.name));
            if let Some(title) = group(whole) {
                self.groups.push((column, title));
            } else if let Some(rate) = tax::heading_rate(whole) {
                self.tax_rates.push((column, rate));
            } else if let Some((kind, _)) = sale {
                let own = heading.shop.as_ref();
                shop = shop.or(own);
                let is_count = *kind == SaleColumn::InStock && (tracks_stock || own.is_some());
                if !is_count && (own.is_none() || own == shop) {
                    self.sale.push((column, *kind));
                }
            } else {
                let text = if heading.shop.is_some() { whole } else { &heading.text };
                self.contents.extend(ContentsColumn::of(text).map(|kind| (column, kind)));
            }
        }
    }
}

/// Returns the option group that a heading such as `Modifier Set - Sauces` names.
fn group(heading: &str) -> Option<String> {
    let (start, title) = heading.split_once(['-', ':', '–'])?;
    let title = title.trim().trim_matches('"');
    (list("modifier").is_in(&bare(start)) && !title.is_empty()).then(|| title.to_owned())
}

/// Removes the currency and similar words from a heading, so that only its meaning remains: `preis
/// in eur inkl mwst` becomes `preis`.
pub(crate) fn core(heading: &str) -> String {
    let words: Vec<&str> = heading.split(' ').collect();
    let is_around = |word: &&str| AROUND.contains(word) || word.bytes().all(|b| b.is_ascii_digit());
    let end = words.iter().rposition(|word| !is_around(word)).map_or(0, |last| last + 1);
    words[..end].join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(cells: &[&str]) -> Row {
        Row { number: 1, cells: cells.iter().map(|cell| Cell::text(*cell)).collect() }
    }

    /// Positions of the columns for name, category and price.
    type Places = Option<[Option<usize>; 3]>;

    fn found(cells: &[&str]) -> Places {
        let columns = find(&[row(cells)], true)?;
        Some(
            [ColumnKind::Name, ColumnKind::Category, ColumnKind::Price]
                .map(|kind| columns.get(kind)),
        )
    }

    #[test]
    fn headings_are_found_in_many_languages() {
        let cases: [(&[&str], Places); 14] = [
            (
                &["restaurant_id", "category", "name", "description", "price"],
                Some([Some(2), Some(1), Some(4)]),
            ),
            (&["Categoría", "Plato", "Descripción", "Precio"], Some([Some(1), Some(0), Some(3)])),
            (&["Warengruppe", "Artikel", "Preis (€)"], Some([Some(1), Some(0), Some(2)])),
            (&["Gericht", "Preis in EUR inkl. MwSt."], Some([Some(0), None, Some(1)])),
            (&["Rubrique", "Plat", "Prix TTC"], Some([Some(1), Some(0), Some(2)])),
            (&["Kategori", "Ürün Adı", "FİYAT"], Some([Some(1), Some(0), Some(2)])),
            (&["Kategoria", "Nazwa dania", "Cena (zł)"], Some([Some(1), Some(0), Some(2)])),
            (&["Categoria", "Prato", "Preço"], Some([Some(1), Some(0), Some(2)])),
            (&["カテゴリ", "商品名", "価格"], Some([Some(1), Some(0), Some(2)])),
            (&["Категория", "Наименование", "Цена"], Some([Some(1), Some(0), Some(2)])),
            (&["Name", "Item Name", "Price"], Some([Some(1), None, Some(2)])),
            (&["Plat", "Prix HT"], Some([Some(0), None, Some(1)])),
            (&["Soup", "5.00"], None),
            (&["Name", "Cost price"], None),
        ];
        for (cells, expected) in cases {
            assert_eq!(found(cells), expected, "{cells:?}");
        }
    }

    #[test]
    fn option_group_columns_are_recognized_in_a_point_of_sale_export() {
        let cells = row(&[
            "Token",
            "Item Name",
            "Variation Name",
            "GTIN",
            "Price",
            "Modifier Set - Sauces & dips",
        ]);
        let columns = find(&[row(&["Export of today"]), cells], true).unwrap();
        assert_eq!((columns.row, columns.is_till), (1, true));
        assert_eq!(columns.groups, [(5, "Sauces & dips".to_owned())]);
        assert_eq!(columns.unread(), ["GTIN"]);
    }

    #[test]
    fn no_heading_word_is_listed_for_two_kinds_of_column() {
        let mut seen = BTreeMap::new();
        let single = KINDS.iter().map(|(_, name)| *name).filter(|name| *name != "handle");
        let others = ["price", "allergens", "diets", "alcohol", "age"];
        for name in single.chain(SALE_COLUMNS.map(|(_, name)| name)).chain(others) {
            for word in list(name).0.keys() {
                assert_eq!(seen.insert(word, name), None, "{word} in {name}");
            }
        }
    }
}
