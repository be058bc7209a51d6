//! Reads whether a row is for sale as a dish, and whether its price is that of a portion.

use crate::cells::{Cell, Row};
use crate::text::bare;
use crate::words::{is_blank, list, yes_or_no};

/// Number of rows from which a till's online shop counts as unused if it sells none of them.
const UNUSED_SHOP_ROWS: usize = 10;

/// Meaning of a column about how a row is sold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SaleColumn {
    /// Yes means that this size is sold.
    Available,
    /// Like `Available`, but tills that track stock write a count here.
    InStock,
    /// State of the whole dish. Shops write it in its first row only.
    Status,
    /// State of the dish in the till's own online shop.
    Online,
    /// Yes means that this size is not sold.
    SoldOut,
    /// Yes means that the dish is not sold.
    Archived,
    /// Yes means that the row is no dish, but for example an extra.
    Extra,
    /// Type of the row, such as `modifier`.
    Type,
    /// Yes means that the price is that of a weight.
    Weight,
    /// Unit that the price is for, such as `kg`.
    Unit,
    /// Yes or `variable` means that the price is typed at the counter.
    PriceType,
}

/// Kinds of columns with the names of the lists of their headings.
pub(crate) const SALE_COLUMNS: [(SaleColumn, &str); 11] = [
    (SaleColumn::Available, "available"),
    (SaleColumn::InStock, "in stock"),
    (SaleColumn::Status, "status"),
    (SaleColumn::Online, "online"),
    (SaleColumn::SoldOut, "sold out"),
    (SaleColumn::Archived, "off sale"),
    (SaleColumn::Extra, "extra"),
    (SaleColumn::Type, "type"),
    (SaleColumn::Weight, "by weight"),
    (SaleColumn::Unit, "unit"),
    (SaleColumn::PriceType, "price type"),
];

/// Meaning of a cell in a [`SaleColumn`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SaleMark {
    OnSale,
    OffSale,
    NoDish,
    ByWeight,
    OpenPrice,
    /// The word is unknown, so the row is not put on sale.
    Unknown,
}

impl SaleColumn {
    /// Reads a cell. `None` if it changes nothing.
    fn read(self, cell: &Cell) -> Option<SaleMark> {
        if cell.is_empty() {
            return None;
        }
        let (text, answer) = (cell.shown(), yes_or_no(cell));
        let word = bare(&text);
        let answer = answer.or(matches!(&*word, "t" | "f").then(|| word == "t"));
        let is_off = list("sold out").has(&word) || list("off sale").has(&word);
        let state = if is_off { Some(false) } else { list("on sale").has(&word).then_some(true) };
        let if_yes = |answer: Option<bool>, mark| match answer {
            Some(is_yes) => is_yes.then_some(mark),
            None => (!is_blank(cell)).then_some(SaleMark::Unknown),
        };
        let is_weight = || list("weight unit").has(&word) || is_by_weight(&text);
        match self {
            Self::Available | Self::InStock | Self::Status | Self::Online => {
                let count = text.trim_start_matches('\'').replace(',', ".").parse::<f64>().ok();
                let count = count.filter(|count| *count <= 0.0 || self != Self::Status);
                Some(match answer.or(state).or(count.map(|count| count > 0.0)) {
                    Some(true) => SaleMark::OnSale,
                    Some(false) => SaleMark::OffSale,
                    None => SaleMark::Unknown,
                })
            }
            Self::SoldOut | Self::Archived => {
                if_yes(answer.or(state.map(|is_on| !is_on)), SaleMark::OffSale)
            }
            Self::Extra => if_yes(answer, SaleMark::NoDish),
            Self::Type => list("extra type").has(&word).then_some(SaleMark::NoDish),
            Self::Weight => if_yes(answer.or(is_weight().then_some(true)), SaleMark::ByWeight),
            Self::Unit => {
                // Square adds the precision, as in `lb (.01)`.
                let unit = word.trim_end_matches(['0', '1', ' ']);
                (is_weight() || list("weight unit").has(unit) || list("weight").has(unit))
                    .then_some(SaleMark::ByWeight)
            }
            Self::PriceType if word == "per unit" || is_weight() => Some(SaleMark::ByWeight),
            Self::PriceType => {
                (answer == Some(true) || word == "variable").then_some(SaleMark::OpenPrice)
            }
        }
    }

    /// Whether the cells fit this meaning. Headings such as `Type` and `Status` have others, too.
    pub(crate) fn fits(self, cells: &[&Cell]) -> bool {
        let mut marks = cells.iter().map(|cell| self.read(cell));
        match self {
            Self::Status | Self::Extra => marks.any(|mark| mark != Some(SaleMark::Unknown)),
            Self::Online => {
                cells.len() < UNUSED_SHOP_ROWS || marks.any(|mark| mark == Some(SaleMark::OnSale))
            }
            Self::Type => {
                cells.iter().any(|cell| list("product type").has(&bare(&cell.shown())))
                    || marks.any(|mark| mark.is_some())
            }
            Self::Unit => marks.any(|mark| mark.is_some()),
            Self::Available
            | Self::InStock
            | Self::SoldOut
            | Self::Archived
            | Self::Weight
            | Self::PriceType => true,
        }
    }
}

/// Reads the marks of a row, each with its column. `first` is the first row of its dish, which
/// fills empty cells that are about the whole dish.
pub(crate) fn read(
    columns: &[(usize, SaleColumn)],
    row: &Row,
    first: &Row,
) -> Vec<(usize, SaleMark)> {
    let mark = |(column, kind): &(usize, SaleColumn)| {
        let (own, above) = (row.cell(*column), first.cell(*column));
        let is_inherited = own.is_empty()
            && !matches!(kind, SaleColumn::Available | SaleColumn::InStock | SaleColumn::SoldOut)
            && !list("sold out").has(&bare(&above.shown()));
        Some((*column, kind.read(if is_inherited { above } else { own })?))
    };
    columns.iter().filter_map(mark).collect()
}

/// Whether a price or a name says that the amount is for a weight, as `48.00/kg` does. `Steak 1 kg`
/// is a portion.
pub(crate) fn is_by_weight(text: &str) -> bool {
    ends_with_weight(text) || text.split_once('(').is_some_and(|(name, _)| ends_with_weight(name))
}

fn ends_with_weight(text: &str) -> bool {
    let ends_with_kg = text.trim_end_matches([' ', '.']).to_lowercase().ends_with(" kg");
    let text = bare(&text.to_lowercase().replace('/', " per ").replace("(kg)", " per kg"));
    let words: Vec<&str> = text.split(' ').collect();
    // The unit ends the text, and has more than one letter: `Menu A/G` names no weight.
    let ends_with_unit = (1..=2).any(|length| {
        let Some(at) = words.len().checked_sub(length + 1) else { return false };
        let unit = words[at + 1..].join(" ");
        list("per").has(words[at]) && unit.len() > 1 && list("weight unit").has(&unit)
    });
    // `Robalo kg` has no amount before its unit.
    let is_bare = matches!(words[..], [.., name, "kg"]
        if !name.contains(char::is_numeric) && !list("amount").has(name));
    ends_with_unit || ends_with_kg && is_bare || list("by weight").is_in(&text)
}
