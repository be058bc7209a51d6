//! Finds lists beside a table, from which a spreadsheet offers the values of a column.

use super::guess::COLUMNS;
use super::{ColumnKind, Columns};
use crate::cells::{Cell, Row};
use crate::corrections::Role;
use crate::text::bare;
use crate::unread::filled;
use crate::words::yes_or_no;
use std::collections::BTreeSet;

/// Maximum number of values of such a list.
const CHOICES: usize = 50;

impl Columns {
    /// Stops reading such lists, since their cells say nothing about the dish in their row. The
    /// column whose values a list offers gets its meaning, if it has none.
    pub(super) fn skip_choices(&mut self, body: &[Row]) {
        for column in 0..self.headings.len().min(COLUMNS) {
            let Some(source) = self.offered_by(column, body) else { continue };
            let role = self.role(column).filter(|role| *role != Role::Ignore);
            self.assign(column, Role::Ignore, None);
            self.chosen.insert(column);
            if let Some(role) = role.filter(|_| !self.is_read(source)) {
                self.assign(source, role, None);
                self.guessed.insert(source);
            }
        }
    }

    /// Finds the column whose values this one lists, each once and from the top.
    fn offered_by(&self, column: usize, body: &[Row]) -> Option<usize> {
        let word = |cell: &Cell| bare(&cell.shown());
        let cells = filled(body, column);
        // A yes is more likely to be about its row.
        let has_answers = || cells.iter().any(|cell| yes_or_no(cell).is_some());
        if cells.is_empty() || cells.len() > CHOICES || has_answers() {
            return None;
        }
        let heading = bare(self.heading(column));
        let list: BTreeSet<_> = cells.iter().map(|it| word(it)).chain([heading.clone()]).collect();
        let top = &body[..cells.len()];
        if list.len() <= cells.len() || top.iter().any(|row| row.cell(column).is_empty()) {
            return None;
        }
        let is_gap = |at| self.heading(at).is_empty() && filled(body, at).is_empty();
        let names = self.get(ColumnKind::Name).unwrap_or(0);
        let gaps: Vec<usize> = (0..COLUMNS).filter(|at| is_gap(*at)).collect();
        let has_gap =
            |at: usize| gaps.iter().any(|gap| (at.min(names)..at.max(names)).contains(gap));
        let is_state = |column| self.sale.iter().any(|(at, _)| *at == column);
        let others = 0..self.headings.len().min(COLUMNS);
        others.filter(|at| *at != column && !has_gap(*at)).find(|at| {
            let values = filled(body, *at);
            let is_covered = values.iter().all(|it| list.contains(&word(it)));
            // Without a gap, only a heading that is one of the values shows the list.
            let is_apart = if has_gap(column) {
                (is_state(*at) && is_state(column)) || (is_covered && values.len() > cells.len())
            } else {
                is_covered && values.iter().any(|it| word(it) == heading)
            };
            is_apart && values.iter().all(|it| word(it).contains(char::is_alphabetic))
        })
    }
}
