//! Reads tax rates, finds the city's classes for them, and converts between prices with and without
//! tax.

use crate::cells::{Cell, Row};
use crate::text::bare;
use crate::words::{is_blank, list, only_number, yes_or_no};
use domain::city::{STANDARD, Taxes};
use domain::money::Money;

/// A rate of 100 % in millionths.
const WHOLE: i64 = 1_000_000;

/// Tax that a row names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RowTax {
    pub(crate) column: usize,
    /// The rate or class as text, for messages.
    pub(crate) text: String,
    /// Rate in millionths. `None` if the text is not understood.
    pub(crate) rate: Option<i64>,
    /// Classes of the city that fit, the most likely one first.
    pub(crate) classes: Vec<String>,
}

/// Reads the rate in millionths from a heading such as `Tax - "VAT" (10%)`.
pub(crate) fn heading_rate(heading: &str) -> Option<i64> {
    percentage(heading).filter(|_| list("tax").is_in(&bare(heading)))
}

/// Reads the number before the last percent sign, in millionths.
fn percentage(text: &str) -> Option<i64> {
    let before = text.rsplit_once('%')?.0.trim_end();
    let number = before.rsplit(|c: char| !c.is_ascii_digit() && c != '.' && c != ',').next()?;
    millionths(only_number(number)?)
}

fn millionths(percent: f64) -> Option<i64> {
    (percent <= 100.0).then(|| (percent * 10_000.0).round() as i64)
}

/// Reads a cell with a rate or the name of a class. `None` if it leaves the tax open.
pub(crate) fn of_cell(row: &Row, column: usize, taxes: &Taxes) -> Option<RowTax> {
    let cell = row.cell(column);
    let text = cell.shown();
    let word = bare(&text);
    if is_blank(cell) || word == "parent" || word == "default" {
        return None;
    }
    let class = |word: &str| taxes.classes.iter().find(|(name, _)| bare(name) == word);
    let named = class(&word).or_else(|| class(word.strip_suffix(" rate")?));
    let named = named.or_else(|| class(STANDARD).filter(|_| list("standard rate").has(&word)));
    if let Some((name, rate)) = named {
        return Some(RowTax { column, text, rate: Some(*rate), classes: vec![name.clone()] });
    }
    let rate = percentage(&text).or_else(|| {
        // Spreadsheets store 10 % as 0.1.
        only_number(&text).and_then(|rate| millionths(if rate < 1.0 { rate * 100.0 } else { rate }))
    });
    let rate = rate.or(list("zero rate").has(&word).then_some(0));
    let classes = rate.map(|rate| classes(rate, taxes)).unwrap_or_default();
    // A number that is no rate of the city may be an amount or a code.
    let rate = rate.filter(|_| !classes.is_empty() || text.contains('%'));
    Some(RowTax { column, text, rate, classes })
}

/// Adds up the rates whose columns say yes. `None` if all their cells are empty.
pub(crate) fn of_marks(row: &Row, rates: &[(usize, i64)], taxes: &Taxes) -> Option<RowTax> {
    let (first, _) = rates.iter().find(|(column, _)| !is_blank(row.cell(*column)))?;
    let marked = || rates.iter().filter(|(column, _)| yes_or_no(row.cell(*column)) == Some(true));
    let rate: i64 = marked().map(|(_, rate)| rate).sum();
    Some(RowTax {
        column: marked().next().map_or(*first, |(column, _)| *column),
        text: percent(rate),
        rate: Some(rate),
        classes: classes(rate, taxes),
    })
}

/// Whether the cells below a heading with a rate say yes or no, and are no amounts.
pub(crate) fn are_marks(cells: &[&Cell]) -> bool {
    cells.iter().all(|cell| yes_or_no(cell).is_some() || is_blank(cell))
}

fn classes(rate: i64, taxes: &Taxes) -> Vec<String> {
    let fitting = taxes.classes.iter().filter(|(_, own)| **own == rate);
    let mut names: Vec<String> = fitting.map(|(name, _)| name.clone()).collect();
    names.sort_by_key(|name| (name != STANDARD, *name == taxes.fees_class));
    names
}

/// Formats a rate in millionths, as in `5.5 %`.
pub(crate) fn percent(rate: i64) -> String {
    format!("{} %", rate as f64 / 10_000.0)
}

/// Adds tax to a price if the city's prices include it, and otherwise takes it out.
///
/// # Errors
/// If the row names no rate and the city has several.
pub(crate) fn convert(price: Money, tax: Option<&RowTax>, taxes: &Taxes) -> Result<Money, String> {
    let standard = taxes.rate(None);
    let only = taxes.classes.values().all(|rate| *rate == standard).then_some(standard);
    let converted = tax.map_or(only, |tax| tax.rate).and_then(|rate| {
        if taxes.included {
            return price.checked_add(price.part(rate)?);
        }
        let gross = i128::from(WHOLE + rate);
        i64::try_from((i128::from(price.0) * i128::from(WHOLE) + gross / 2) / gross).ok().map(Money)
    });
    converted.ok_or_else(|| {
        let with = if taxes.included { "with" } else { "without" };
        format!(
            "this city needs the price {with} tax; add a column \"Price {with} tax\", or a column \
             \"Tax rate\" with values such as 10 %"
        )
    })
}
