//! Finds the row with the headings of the columns, in many languages and in the formats of till
//! systems.

use crate::cells::{Cell, Row};
use crate::text::{bare, printable, same_name};
use domain::limits::NAME_LETTERS;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Maximum number of rows before the headings, such as titles, addresses and empty rows.
pub(crate) const WITHIN: usize = 50;
/// Words that can surround the name of a column without changing its meaning, such as "eur" or
/// "vat".
const AROUND: &[&str] = &[
    "eur", "euro", "usd", "gbp", "chf", "pln", "zl", "try", "tl", "czk", "kc", "huf", "ft", "ron",
    "lei", "sek", "nok", "dkk", "kr", "brl", "mxn", "in", "en", "inkl", "incl", "mwst", "ust",
    "ttc", "tva", "iva", "vat", "btw", "brutto", "required", "optional", "html",
];
/// Prefixes of the headings of columns that state whether a dish has a certain option group.
const GROUPS: [&str; 2] = ["modifier set", "modifier group"];
/// Names of sizes that can each have a column with prices, without accents.
const SIZES: &str = "s m l xl xxl small medium large regular family half full glass bottle klein \
    mittel normal gross familie glas flasche tapa media racion pequena mediana grande familiar \
    copa botella pequeno medio meia dose copo garrafa petit petite moyen moyenne grand verre \
    bouteille piccola maxi calice bottiglia middel groot mala srednia duza kucuk orta buyuk";
/// Units of sizes such as `26 cm`.
const UNITS: [&str; 6] = ["cm", "l", "cl", "ml", "oz", "g"];
/// Headings of the columns for a second and third option in files of till systems. Together with
/// the first option, their values form the name of a variation.
const MORE_OPTIONS: [&str; 6] = [
    "option 2 value",
    "option 3 value",
    "option2 value",
    "option3 value",
    "option value 2",
    "option value 3",
];

/// Meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ColumnKind {
    Key,
    Name,
    Description,
    Category,
    Price,
    Variation,
    Question,
    Archived,
    Available,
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
    /// Columns that continue the name of a variation.
    more_options: Vec<usize>,
    /// Text of each column's heading.
    pub(crate) headings: Vec<String>,
    /// Whether the file is from a till system. Each item then has its own category.
    pub(crate) is_till: bool,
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
            || self.more_options.contains(&column)
    }

    /// Adds a row's further options to the name of its variation, as in `Large, Thin`.
    pub(crate) fn variation(&self, row: &Row, first: String) -> String {
        let more = self.more_options.iter().filter_map(|column| match row.cell(*column) {
            Cell::Text(text) => Some(printable(text)),
            Cell::Number(number) => Some(number.to_string()),
            Cell::Empty | Cell::Date | Cell::Formula | Cell::Error => None,
        });
        let name = std::iter::once(first).chain(more).collect::<Vec<_>>().join(", ");
        name.chars().take(NAME_LETTERS).collect()
    }

    /// Returns the price columns of a row, each with the name of its size. `size` is the size that
    /// the row itself names. A size whose column is empty or has a dash is not sold.
    pub(crate) fn prices(&self, row: &Row, size: Option<String>) -> Vec<(usize, Option<String>)> {
        let is_sold = |(column, _): &&(usize, String)| match row.cell(*column) {
            Cell::Text(text) => !matches!(text.trim(), "-" | "–" | "—" | "/"),
            Cell::Empty => false,
            Cell::Number(_) | Cell::Date | Cell::Formula | Cell::Error => true,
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

/// Words that can be the heading of each kind of column. More specific words come first.
static WORDS: LazyLock<Vec<(ColumnKind, Vec<String>)>> = LazyLock::new(|| {
    let lines = include_str!("headings.txt").lines().filter(|line| !line.starts_with('#'));
    lines
        .filter_map(|line| {
            let (kind, words) = line.split_once(": ")?;
            let kind = match kind {
                "key" => ColumnKind::Key,
                "name" => ColumnKind::Name,
                "description" => ColumnKind::Description,
                "category" => ColumnKind::Category,
                "price" => ColumnKind::Price,
                "variation" => ColumnKind::Variation,
                "question" => ColumnKind::Question,
                "archived" => ColumnKind::Archived,
                "available" => ColumnKind::Available,
                _ => return None,
            };
            Some((kind, words.split(", ").map(bare).collect()))
        })
        .collect()
});

/// Finds the first row with a heading for the dish and one for the price.
pub(crate) fn find(rows: &[Row]) -> Option<Columns> {
    let mut all = rows.iter().take(WITHIN).enumerate().map(|(row, cells)| named(row, cells));
    all.find(|columns| {
        columns.get(ColumnKind::Name).is_some() && columns.get(ColumnKind::Price).is_some()
    })
}

/// Reads a row as headings.
fn named(row: usize, cells: &Row) -> Columns {
    let headings: Vec<String> = cells
        .cells
        .iter()
        .map(|cell| if let Cell::Text(text) = cell { printable(text) } else { String::new() })
        .collect();
    let bares: Vec<String> = headings.iter().map(|heading| bare(heading)).collect();
    let mut of = BTreeMap::new();
    for (kind, words) in WORDS.iter() {
        // Ordered by rank, because `Item Name` is more specific than `Name`.
        let ranked = bares.iter().enumerate().filter_map(|(column, heading)| {
            let rank = words.iter().position(|word| word == heading);
            let rank = rank.or_else(|| {
                // Tills add the name of the shop, as in `Price [Main Street]`.
                let core = core(&bare(headings[column].split('[').next().unwrap_or_default()));
                words.iter().position(|word| *word == core).map(|rank| rank + words.len())
            });
            Some((rank?, column))
        });
        if let Some((_, column)) = ranked.min() {
            of.insert(*kind, column);
        }
    }
    let mut sizes: Vec<_> = headings
        .iter()
        .map(|heading| size(heading))
        .enumerate()
        .filter_map(|(column, size)| Some((column, size?)))
        .collect();
    let is_size = |column: &usize| sizes.iter().any(|(known, _)| known == column);
    let has_others = [ColumnKind::Price, ColumnKind::Variation]
        .iter()
        .any(|kind| of.get(kind).is_some_and(|column| !is_size(column)));
    if let ([(first, _), _, ..], false) = (sizes.as_slice(), has_others) {
        of.remove(&ColumnKind::Variation);
        of.insert(ColumnKind::Price, *first);
    } else {
        sizes.clear();
    }
    let groups = headings.iter().zip(&bares).enumerate().filter_map(|(column, (heading, bare))| {
        GROUPS.iter().find(|start| bare.starts_with(*start))?;
        let (_, title) = heading.split_once(['-', ':', '–'])?;
        Some((column, printable(title)))
    });
    let groups = groups.filter(|(_, title)| !title.is_empty()).collect();
    let called = |kind: ColumnKind, words: &[&str]| {
        of.get(&kind).is_some_and(|column: &usize| words.contains(&bares[*column].as_str()))
    };
    let is_till = of.contains_key(&ColumnKind::Variation)
        && (called(ColumnKind::Name, &["item name", "title"])
            || called(ColumnKind::Key, &["token", "handle"]));
    let is_first =
        called(ColumnKind::Variation, &["option 1 value", "option1 value", "option value 1"]);
    let is_more = |column: &usize| is_first && MORE_OPTIONS.contains(&bares[*column].as_str());
    let more_options = (0..bares.len()).filter(is_more).collect();
    Columns { row, of, groups, sizes, more_options, headings, is_till }
}

/// Returns the size whose prices are in a column: `klein` for `Preis klein`. `None` for other
/// headings.
fn size(heading: &str) -> Option<String> {
    let is_price = |word: &str| {
        WORDS.iter().any(|(kind, words)| *kind == ColumnKind::Price && words.contains(&bare(word)))
    };
    let is_name = |word: &&str| !is_price(word) && !bare(word).is_empty() && bare(word) != "eur";
    let name = heading.split(' ').filter(is_name).collect::<Vec<_>>().join(" ");
    let name = name.trim_matches(['(', ')', ':']);
    let key = bare(name);
    let unit = key.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    let is_measure = unit != key && UNITS.contains(&unit);
    let is_word = |word: &str| SIZES.split_whitespace().any(|size| size == word);
    (is_measure || key.split(' ').all(is_word)).then(|| name.to_owned())
}

/// Removes the currency and similar words from a heading, so that only its meaning remains: `preis
/// in eur inkl mwst` becomes `preis`.
fn core(heading: &str) -> String {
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
        let columns = find(&[row(cells)])?;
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
            (&["Plat", "Prix HT"], None),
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
        let columns = find(&[row(&["Export of today"]), cells]).unwrap();
        assert_eq!((columns.row, columns.is_till), (1, true));
        assert_eq!(columns.groups, [(5, "Sauces & dips".to_owned())]);
        assert_eq!(columns.unread(), ["GTIN"]);
    }

    #[test]
    fn no_heading_word_is_listed_for_two_kinds_of_column() {
        let mut seen = BTreeMap::new();
        for (kind, words) in WORDS.iter() {
            for word in words {
                assert!(!word.is_empty(), "{kind:?}");
                if let Some(other) = seen.insert(word.clone(), *kind) {
                    assert_eq!(other, *kind, "{word}");
                }
            }
        }
        assert_eq!(WORDS.len(), 9);
    }
}
