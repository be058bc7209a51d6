//! Decides how a sheet is read: by its known headings, then by the owner's corrections, and by
//! guesses for the rest.

use super::{ColumnKind, Columns, guess, languages, of_row};
use crate::cells::{Row, Sheet, beginning, letters};
use crate::contents::ContentsColumn;
use crate::corrections::Role;
use crate::currency::Currency;
use crate::sale::SaleColumn;
use crate::text::{name_key, printable};
use crate::unread::filled;
use crate::words::only_number;
use crate::{Corrections, FileColumn, FileError, ReadOptions};

/// Number of values of a column that a preview shows, and their length.
const EXAMPLES: (usize, usize) = (3, 40);
/// Roles of which one column is read.
const SINGLE: [(Role, ColumnKind); 8] = [
    (Role::Name, ColumnKind::Name),
    (Role::Description, ColumnKind::Description),
    (Role::Category, ColumnKind::Category),
    (Role::Price, ColumnKind::Price),
    (Role::Cents, ColumnKind::Price),
    (Role::Size, ColumnKind::Variation),
    (Role::Key, ColumnKind::Key),
    (Role::Tax, ColumnKind::Tax),
];
const CONTENTS: [(Role, ContentsColumn); 4] = [
    (Role::Allergens, ContentsColumn::Allergens),
    (Role::Diets, ContentsColumn::Diets),
    (Role::Alcohol, ContentsColumn::Alcohol),
    (Role::Age, ContentsColumn::Age),
];

/// Reads the headings in the row with this number. If there is no such row, an empty one is added.
pub(crate) fn in_row(sheet: &mut Sheet, number: u32, includes_tax: bool) -> Option<Columns> {
    let row = sheet.rows.partition_point(|row| row.number < number);
    if sheet.rows.get(row)?.number != number {
        let width = sheet.rows.iter().map(|row| row.cells.len()).max()?;
        sheet.rows.insert(row, Row { number, cells: vec![Default::default(); width] });
    }
    Some(Columns { row, ..of_row(&sheet.rows[row], includes_tax, false)? })
}

impl Columns {
    /// Applies corrections and guesses. `prefix` stands before the letters of this sheet's columns.
    ///
    /// # Errors
    /// If the reading was cancelled.
    pub(crate) fn complete(
        &mut self,
        body: &[Row],
        prefix: &str,
        given: &Corrections,
        currency: &Currency,
        options: &ReadOptions,
    ) -> Result<(), FileError> {
        self.check_against(body, options)?;
        self.skip_choices(body);
        let samples = guess::samples(self, body, currency);
        languages::find(self, &samples);
        for (key, role, language) in &given.columns {
            let Some(column) = self.called(key, prefix) else { continue };
            self.assign(column, *role, language.clone());
            self.chosen.insert(column);
            self.guessed.remove(&column);
        }
        guess::fill(self, &samples, body);
        languages::choose_main(self, &samples, &options.language);
        match (self.get(ColumnKind::Price), self.sizes.as_slice()) {
            (None, [(first, _), ..]) => drop(self.of.insert(ColumnKind::Price, *first)),
            // A single size beside the regular price makes that a size, too.
            (Some(price), [(size, _)]) if price != *size => {
                self.sizes.push((price, self.size_name(price)));
            }
            (Some(price), [_, _, ..]) if body.iter().any(|row| self.hides(row, price)) => {
                self.sizes.push((price, self.size_name(price)));
            }
            _ => {}
        }
        self.sizes.sort();
        let names = given.sizes.iter().flat_map(|list| list.split(['/', '|']));
        let is_unnamed = self.sizes.iter().all(|(at, _)| self.heading(*at).is_empty());
        if is_unnamed && names.clone().count() == self.sizes.len() {
            self.sizes.iter_mut().zip(names).for_each(|(size, name)| size.1 = printable(name));
        }
        options.go_on()
    }

    /// Checks that a row has sizes, and a regular price that none of them has.
    fn hides(&self, row: &Row, price: usize) -> bool {
        let amount = |at| only_number(&row.cell(at).shown());
        amount(price) > Some(0.0)
            && self.prices(row, None).iter().all(|(at, _)| amount(*at) != amount(price))
    }

    /// Finds a column by its letter or its heading, in lower case.
    pub(crate) fn called(&self, key: &str, prefix: &str) -> Option<usize> {
        let key = key.strip_prefix(prefix).unwrap_or(key);
        let lettered = (0..self.width).find(|at| letters(*at).eq_ignore_ascii_case(key));
        lettered.or_else(|| self.headings.iter().position(|heading| name_key(heading) == key))
    }

    pub(crate) fn heading(&self, column: usize) -> &str {
        self.headings.get(column).map_or("", String::as_str)
    }

    fn size_name(&self, column: usize) -> String {
        let heading = guess::spaced(self.heading(column));
        let name = super::size(&heading).unwrap_or(heading);
        if name.is_empty() { letters(column) } else { name }
    }

    /// Gives a column a role, which the column that had it in this language loses.
    pub(super) fn assign(&mut self, column: usize, role: Role, language: Option<String>) {
        let was_price = self.get(ColumnKind::Price) == Some(column);
        self.of.retain(|_, at| *at != column);
        self.groups.retain(|(at, _)| *at != column);
        self.sizes.retain(|(at, _)| *at != column);
        self.options.retain(|at| *at != column);
        self.contents.retain(|(at, _)| *at != column);
        self.sale.retain(|(at, _)| *at != column);
        self.tax_rates.retain(|(at, _)| *at != column);
        self.texts.remove(&column);
        if let Some(language) = language {
            let text = (role, language);
            self.texts.retain(|_, other| *other != text);
            self.texts.insert(column, text);
            return;
        }
        self.of.extend(kind_of(role).map(|kind| (kind, column)));
        let contents = CONTENTS.into_iter().filter(|(known, _)| *known == role);
        self.contents.extend(contents.map(|(_, kind)| (column, kind)));
        if role == Role::Available {
            self.sale.push((column, SaleColumn::Available));
        } else if role == Role::SizePrice {
            self.sizes.push((column, self.size_name(column)));
        } else if matches!(role, Role::Price | Role::Cents) {
            self.sizes.retain(|(at, _)| self.chosen.contains(at));
            self.converts_tax &= was_price;
            self.is_in_cents = role == Role::Cents;
        }
    }

    /// Role of a column. `None` if it has a meaning that only a heading can give.
    pub(crate) fn role(&self, column: usize) -> Option<Role> {
        if self.sizes.iter().any(|(at, _)| *at == column) {
            return Some(Role::SizePrice);
        }
        let single = SINGLE.into_iter().find(|(_, kind)| self.get(*kind) == Some(column));
        let contents =
            CONTENTS.into_iter().find(|(_, kind)| self.contents.contains(&(column, kind.clone())));
        let role = single.map(|(role, _)| role).or(contents.map(|(role, _)| role));
        match role.or(self.texts.get(&column).map(|(role, _)| *role)) {
            Some(Role::Price) if self.is_in_cents => Some(Role::Cents),
            Some(role) => Some(role),
            None if self.sale.contains(&(column, SaleColumn::Available)) => Some(Role::Available),
            None => (!self.is_read(column)).then_some(Role::Ignore),
        }
    }

    /// Describes a column for the preview. `None` if it is empty.
    pub(crate) fn described(
        &self,
        column: usize,
        body: &[Row],
        prefix: &str,
    ) -> Option<FileColumn> {
        let mut examples = Vec::new();
        for cell in filled(body, column).into_iter().take(guess::SAMPLE) {
            let text = beginning(&cell.shown(), EXAMPLES.1).to_owned();
            if !examples.contains(&text) {
                examples.push(text);
            }
            if examples.len() == EXAMPLES.0 {
                break;
            }
        }
        (!examples.is_empty()).then(|| FileColumn {
            column: format!("{prefix}{}", letters(column)),
            heading: self.heading(column).to_owned(),
            examples,
            meaning: self.role(column).map_or("other", Role::name).to_owned(),
            language: self.texts.get(&column).map(|(_, language)| language.clone()),
            is_guessed: self.guessed.contains(&column) && self.is_read(column),
        })
    }
}

/// Kind of the one column that has a role. `None` if several can have it.
pub(crate) fn kind_of(role: Role) -> Option<ColumnKind> {
    SINGLE.iter().find(|(known, _)| *known == role).map(|(_, kind)| *kind)
}
