//! Reads the four files of an instance, and names the file, line and column of any mistake.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::path::Path;

/// Names of the files, in the order of [`InstanceFiles::texts`].
pub const FILES: [&str; 4] =
    ["restaurants.txt", "orders.txt", "couriers.txt", "instance_parameters.txt"];
/// Columns of each file.
const COLUMNS: [&[&str]; 4] = [
    &["restaurant", "x", "y"],
    &["order", "x", "y", "placement_time", "restaurant", "ready_time"],
    &["courier", "x", "y", "on_time", "off_time"],
    &[
        "meters_per_minute",
        "pickup service minutes",
        "dropoff service minutes",
        "target click-to-door",
        "maximum click-to-door",
        "pay per order",
        "guaranteed pay per hour",
    ],
];
/// Latest time in an instance, in minutes: one week.
const LAST_MINUTE: f64 = 10_080.0;

/// Contents of the files of one instance.
#[derive(Clone, Debug)]
pub struct InstanceFiles {
    pub texts: [String; 4],
}

/// Line of a file, with at least the columns that the file needs.
pub struct Row<'a> {
    file: usize,
    line: usize,
    pub cells: Vec<&'a str>,
}

impl InstanceFiles {
    pub fn read(folder: &Path) -> Result<Self, String> {
        let [restaurants, orders, couriers, parameters] = FILES.map(|file| {
            std::fs::read_to_string(folder.join(file)).map_err(|error| format!("{file}: {error}"))
        });
        Ok(Self { texts: [restaurants?, orders?, couriers?, parameters?] })
    }

    /// Returns the rows of all four files. Checks that each file has at least one row, and that no
    /// id occurs twice.
    pub fn tables(&self) -> Result<[Vec<Row<'_>>; 4], String> {
        let tables = [self.rows(0)?, self.rows(1)?, self.rows(2)?, self.rows(3)?];
        let mut ids = BTreeSet::new();
        for row in tables[..3].iter().flatten() {
            let id = row.cells[0];
            // Solution files are separated by spaces, and 0 is the start of each courier in them.
            if id.is_empty() || id == "0" || id.contains(char::is_whitespace) {
                return Err(row.mistake(0, "must be one word other than 0"));
            }
            if !ids.insert(id) {
                return Err(row.mistake(0, "is used twice in the instance"));
            }
        }
        Ok(tables)
    }

    fn rows(&self, file: usize) -> Result<Vec<Row<'_>>, String> {
        let (name, columns) = (FILES[file], COLUMNS[file]);
        let lines = self.texts[file].trim_start_matches('\u{feff}').lines();
        let mut rows =
            (1..).zip(lines).filter(|(_, text)| !text.trim().is_empty()).map(|(line, text)| Row {
                file,
                line,
                cells: text.split('\t').map(str::trim).collect(),
            });
        if !rows.next().is_some_and(|header| header.cells.starts_with(columns)) {
            let columns = columns.join(", ");
            return Err(format!("{name} must begin with these columns, between tabs: {columns}"));
        }
        let rows: Vec<Row<'_>> = rows.collect();
        if let Some(Row { line, cells, .. }) = rows.iter().find(|it| it.cells.len() < columns.len())
        {
            let missing = columns[cells.len()];
            return Err(format!(
                "{name}, line {line}: {missing} is missing; tabs separate columns"
            ));
        }
        if rows.is_empty() {
            return Err(format!("{name} has nothing below its first line"));
        }
        Ok(rows)
    }

    /// Creates files that have only their first lines.
    pub fn without_rows() -> Self {
        Self { texts: COLUMNS.map(|columns| columns.join("\t") + "\n") }
    }

    /// Lays several instances over each other, as one city with the parameters of the first.
    pub fn merged(parts: &[Self]) -> Result<Self, String> {
        let Self { mut texts } = Self::without_rows();
        for (number, part) in parts.iter().enumerate() {
            for row in part.tables()?.iter().flatten().filter(|row| row.file < 3 || number == 0) {
                let cells = row.cells.iter().zip(COLUMNS[row.file]).map(|(cell, column)| {
                    let is_id = ["restaurant", "order", "courier"].contains(column);
                    if is_id { format!("{cell}_{number}") } else { (*cell).to_owned() }
                });
                texts[row.file] += &(cells.collect::<Vec<_>>().join("\t") + "\n");
            }
        }
        Ok(Self { texts })
    }

    /// Leaves out every second courier, in the order in which their shifts end. The last one stays.
    pub fn with_half_of_the_couriers(&self) -> Result<Self, String> {
        let mut shifts = Vec::new();
        for row in self.rows(2)? {
            shifts.push((row.minute(4, 0)?, row.minute(3, 0)?, row.cells.join("\t") + "\n"));
        }
        shifts.sort();
        let mut half = self.clone();
        half.texts[2] = COLUMNS[2].join("\t") + "\n";
        half.texts[2].extend(shifts.into_iter().rev().step_by(2).map(|(.., line)| line));
        Ok(half)
    }

    pub fn write(&self, folder: &Path) -> std::io::Result<()> {
        std::fs::create_dir_all(folder)?;
        let mut files = FILES.iter().zip(&self.texts);
        files.try_for_each(|(file, text)| std::fs::write(folder.join(file), text))
    }
}

impl Row<'_> {
    /// Formats an error about a cell of this row, with its file, line, column and value.
    pub fn mistake(&self, column: usize, problem: &str) -> String {
        let (file, name) = (FILES[self.file], COLUMNS[self.file][column]);
        format!("{file}, line {}: {name} {:?} {problem}", self.line, self.cells[column])
    }

    pub fn number(&self, column: usize, valid: RangeInclusive<f64>) -> Result<f64, String> {
        let number = self.cells[column].parse().ok().filter(|number| valid.contains(number));
        let (low, high) = valid.into_inner();
        number.ok_or_else(|| self.mistake(column, &format!("is no number from {low} to {high}")))
    }

    /// Reads a time that is not before `earliest`.
    pub fn minute(&self, column: usize, earliest: i32) -> Result<i32, String> {
        let minute = self.number(column, f64::from(earliest)..=LAST_MINUTE)?;
        if minute.fract() != 0.0 {
            return Err(self.mistake(column, "is no whole minute"));
        }
        Ok(minute as i32)
    }

    /// Reads the columns x and y, in metres.
    pub fn point(&self) -> Result<[f64; 2], String> {
        Ok([self.number(1, -1e7..=1e7)?, self.number(2, -1e7..=1e7)?])
    }
}
