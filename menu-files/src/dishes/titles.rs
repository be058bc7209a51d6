//! Tells titles of categories from remarks and from dishes without a price. A lost title would put
//! its dishes into the category above, which may promise a diet.

use super::DishTable;
use crate::Remark;
use crate::cells::{Cell, Row};
use crate::headings::ColumnKind;
use crate::text::{bare, line, wrong};
use domain::limits::NAME_LETTERS;

/// Words that show that a text below a menu is a remark and not the title of a category. They have
/// no accents.
const REMARKS: [&str; 16] = [
    "mwst", "ust", "iva", "tva", "vat", "btw", "kdv", "ttc", "dph", "pdv", "preise", "precios",
    "prices", "precos", "prezzi", "fiyatlar",
];
/// Number of rows below a text in which its first dish is looked for.
const LOOK_AHEAD: usize = 5;

impl DishTable<'_> {
    /// Reads a row with a single text as the title of a category, if it can be one. Returns whether
    /// the row needs no further processing.
    pub(super) fn is_title(&mut self, row: &Row, below: &[&Row]) -> bool {
        let Some((column, text)) = alone(row).or_else(|| self.only_category(row)) else {
            return false;
        };
        let fits = is_valid_title(&text) && self.is_title_column(column);
        let has_column = self.columns.get(ColumnKind::Category).is_some();
        if is_remark(&text) {
            let is_subtitle = self.title.is_some() && is_only_remark(&text);
            if !fits || is_subtitle || !self.has_dishes(below) {
                let place = Some(self.place(row, None));
                let text = "the row was left out: it is a remark, and no dish".to_owned();
                self.notes.push(Remark { place, text });
                self.end_diet_category(row, below);
                return true;
            }
        } else {
            // In a table that begins without a title, the row is a dish whose price is missing.
            let has_titles = self.has_parts || self.items.is_empty() || !self.titles.is_empty();
            if !fits || !(has_column || has_titles) {
                return false;
            }
        }
        if !has_column {
            self.only_title();
            self.title = Some(self.place(row, Some(column)));
            self.titles.push(text.clone());
        }
        self.category = Some(text);
        self.last = None;
        true
    }

    /// Returns the category of a row that says nothing about a dish, apart from a description.
    fn only_category(&self, row: &Row) -> Option<(usize, String)> {
        let columns = &self.columns;
        let column = columns.get(ColumnKind::Category)?;
        let Cell::Text(text) = row.cell(column) else { return None };
        let is_of_dish = |at| {
            let is = |kind| columns.get(kind) == Some(at);
            [ColumnKind::Name, ColumnKind::Handle, ColumnKind::Parent].into_iter().any(is)
                || (columns.describes_dish(at) && at != column && !is(ColumnKind::Description))
        };
        (!row.used().any(|(at, _)| is_of_dish(at))).then(|| (column, line(text)))
    }

    /// Whether these rows have a dish before their first title.
    fn has_dishes(&self, below: &[&Row]) -> bool {
        let rows = below.iter().take(LOOK_AHEAD).filter(|row| !self.columns.are_named_in(row));
        let mut texts = rows.map(|row| alone(row));
        texts.find(|text| !text.as_ref().is_some_and(|(_, text)| is_only_remark(text)))
            == Some(None)
    }

    /// Whether a row whose only text is in this column can be the title of a category.
    pub(super) fn is_title_column(&self, column: usize) -> bool {
        if let Some(categories) = self.columns.get(ColumnKind::Category) {
            return column == categories;
        }
        let names = self.columns.get(ColumnKind::Name);
        Some(column) == names || (Some(column) < names && !self.columns.is_read(column))
    }

    /// Ends a category that names a diet at a row that may be a title, but was not read as one.
    pub(super) fn end_diet_category(&mut self, row: &Row, below: &[&Row]) {
        let has_amount = self
            .columns
            .prices(row, None)
            .iter()
            .any(|(column, _)| row.cell(*column).shown().contains(char::is_numeric));
        let inherits = |next: &&Row| {
            let has = |kind| self.columns.shown(next, kind).is_some();
            has(ColumnKind::Name) && !has(ColumnKind::Category) && self.has_dishes(below)
        };
        if has_amount
            || self.last.is_none()
            || !self.is_under_diet()
            || !below.first().is_some_and(inherits)
        {
            return;
        }
        let category = self.category.take().unwrap_or_default();
        let text =
            format!("this row may be a title, so the dishes below it are not put under {category}");
        self.warnings.push(Remark { place: Some(self.place(row, None)), text });
    }

    /// Reports a title that has no dishes below it, because it may be a dish whose price is
    /// missing.
    pub(super) fn only_title(&mut self) {
        if let Some(place) = self.title.take() {
            self.titles.pop();
            let text = "there is no price, and no dish below that it could be the title of";
            self.problems.push(Remark { place: Some(place), text: text.to_owned() });
        }
    }
}

/// Returns the text and column of a row that has only one text. `None` for other rows.
pub(super) fn alone(row: &Row) -> Option<(usize, String)> {
    let mut used = row.used();
    let (Some((column, Cell::Text(text))), None) = (used.next(), used.next()) else { return None };
    Some((column, line(text)))
}

/// Returns whether a menu accepts this text as the title of a category.
pub(super) fn is_valid_title(text: &str) -> bool {
    (1..=NAME_LETTERS).contains(&text.chars().count()) && wrong(text).is_none()
}

/// Whether a text is a remark about the menu, for example about taxes or allergens.
fn is_remark(text: &str) -> bool {
    let is_sign = |word: &str| {
        REMARKS.contains(&word) || word.starts_with("allerg") || word.starts_with("alerg")
    };
    text.starts_with('*') || bare(text).split(' ').any(is_sign)
}

/// Whether a remark has no title before it, as `GRILL (prices per person)` and `** GRILL **` have.
fn is_only_remark(text: &str) -> bool {
    let text = if text.ends_with('*') { text.trim_matches('*') } else { text };
    text.split(['(', '-', '–', ':']).find(|part| !part.is_empty()).is_some_and(is_remark)
}
