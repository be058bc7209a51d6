//! Takes the columns in further languages out of a table, and adds their texts to its dishes.

use crate::cells::{Cell, CellPosition, Row, letters};
use crate::corrections::Role;
use crate::headings::{Columns, layout::kind_of};
use crate::text::{line, lines, wrong};
use crate::{FileDish, Remark};
use domain::limits::{NAME_LETTERS, TEXT_LETTERS};
use domain::menu::LocalizedText;
use std::collections::BTreeMap;

/// Texts of the columns that have a language.
#[derive(Debug, Default)]
pub(super) struct Translations {
    by_row: BTreeMap<(u32, Role), LocalizedText>,
    /// Titles of categories, by the text in their main column.
    categories: BTreeMap<String, LocalizedText>,
}

impl Translations {
    /// Empties all cells but those of the main columns, so that a title stands alone in its row.
    pub(super) fn take(
        columns: &Columns,
        body: &mut [Row],
        sheet: Option<&String>,
        problems: &mut Vec<Remark>,
    ) -> Self {
        let mut all = Self::default();
        let main = |role| kind_of(role).and_then(|kind| columns.get(kind));
        for row in body.iter_mut().filter(|_| !columns.texts.is_empty()) {
            for (at, (role, language)) in &columns.texts {
                let (text, most) = match row.cell(*at) {
                    Cell::Text(text) if *role == Role::Description => (lines(text), TEXT_LETTERS),
                    Cell::Text(text) => (line(text), NAME_LETTERS),
                    Cell::Number(number) => (number.to_string(), NAME_LETTERS),
                    Cell::Empty | Cell::Date(_) | Cell::Formula | Cell::Error => continue,
                };
                let long = || format!("the text has more than {most} letters");
                let why = wrong(&text).or_else(|| (text.chars().count() > most).then(long));
                if why.is_none() && !text.is_empty() {
                    let texts = all.by_row.entry((row.number, *role)).or_default();
                    texts.insert(language.clone(), text);
                }
                if main(*role) != Some(*at) {
                    row.cells[*at] = Cell::Empty;
                    let (sheet, column) = (sheet.cloned(), Some(letters(*at)));
                    let place = CellPosition { sheet, row: row.number, column, heading: None };
                    problems.extend(why.map(|text| Remark { place: Some(place), text }));
                }
            }
            let is_title = main(Role::Category).is_none() && row.used().count() == 1;
            let role = if is_title { Role::Name } else { Role::Category };
            if let Some((at, texts)) = main(role).zip(all.by_row.get(&(row.number, role))) {
                all.categories.entry(row.cell(at).shown()).or_insert_with(|| texts.clone());
            }
        }
        all
    }

    pub(super) fn add_to(&mut self, dish: &mut FileDish) {
        let mut take = |role| self.by_row.remove(&(dish.place.row, role)).unwrap_or_default();
        (dish.names, dish.descriptions) = (take(Role::Name), take(Role::Description));
        let titles = dish.category.as_ref().and_then(|title| self.categories.get(title));
        dish.category_titles = titles.cloned().unwrap_or_default();
    }
}
