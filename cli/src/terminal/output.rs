//! Writes data to stdout, as text for people or JSON for scripts. No other module writes to stdout,
//! and all other output goes to stderr.

use crate::exit::Exit;
use api::texts::{acts_on_terminal, escape_for_terminal, shown_lines};
use api::wire::Money;
use comfy_table::{ColumnConstraint, ContentArrangement, Table, Width, presets};
use serde::Serialize;
use std::io::{self, Write};

/// Spaces after a column.
const GAP: u16 = 2;

/// Format of data on stdout.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Output {
    json: bool,
}

impl Output {
    /// Selects JSON for scripts, or text for people.
    pub(crate) fn new(json: bool) -> Self {
        Self { json }
    }

    /// Prints a value as JSON, or as the text that `people` returns.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn value(
        self,
        value: &impl Serialize,
        people: impl FnOnce() -> String,
    ) -> anyhow::Result<()> {
        if self.json {
            return self.document(value);
        }
        self.write(&shown_lines(&people())).map(drop)
    }

    /// Prints a value as JSON even without `--json`, so that people can edit it and send it back.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn document(self, value: &impl Serialize) -> anyhow::Result<()> {
        self.write(&(plain_json(&serde_json::to_string_pretty(value)?) + "\n")).map(drop)
    }

    /// Prints values of an endless list. In JSON, each value is one line. Returns `false` if stdout
    /// is closed.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn lines<T: Serialize>(
        self,
        values: &[T],
        people: impl Fn(&T) -> String,
    ) -> anyhow::Result<bool> {
        let mut lines = String::new();
        for value in values {
            match self.json {
                true => lines += &plain_json(&serde_json::to_string(value)?),
                false => lines += &escape_for_terminal(&people(value)),
            }
            lines.push('\n');
        }
        self.write(&lines)
    }

    /// Prints a text that is the same for people and scripts.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn text(self, text: &str) -> anyhow::Result<Exit> {
        self.write(text)?;
        Ok(Exit::Yes)
    }

    /// Writes a part of a longer output. Returns `false` if the reader has closed stdout, as in
    /// `fdctl .. | head`.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn write(self, text: &str) -> anyhow::Result<bool> {
        let mut stdout = io::stdout().lock();
        match stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush()) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(false),
            other => Ok(other.map(|()| true)?),
        }
    }
}

/// Table layout of a list: names of the columns, and the lines for one row.
#[derive(Debug)]
pub(crate) struct Columns<T, const N: usize> {
    pub(crate) names: [&'static str; N],
    pub(crate) lines: fn(&T) -> Vec<[String; N]>,
}

impl<T, const N: usize> Columns<T, N> {
    /// Formats rows as a table.
    pub(crate) fn table(&self, rows: &[T]) -> String {
        table(self.names, rows.iter().flat_map(self.lines))
    }
}

/// Prints a list in parts, so that it can be larger than the memory. The result is one table or one
/// JSON list.
#[derive(Debug)]
pub(crate) struct Printer<'a, T, const N: usize> {
    output: Output,
    columns: &'a Columns<T, N>,
    /// Width of each column so far, so that later rows are aligned with earlier ones.
    widths: [u16; N],
    is_empty: bool,
}

impl<'a, T: Serialize, const N: usize> Printer<'a, T, N> {
    pub(crate) fn new(output: Output, columns: &'a Columns<T, N>) -> Self {
        Self { output, columns, widths: [0; N], is_empty: true }
    }

    /// Prints more rows. Returns `false` if stdout is closed.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn add(&mut self, rows: &[T]) -> anyhow::Result<bool> {
        if rows.is_empty() {
            return Ok(true);
        }
        let text = if self.output.json { self.members(rows)? } else { self.lines(rows) };
        self.is_empty = false;
        self.output.write(&text)
    }

    /// Prints the end of the list.
    ///
    /// # Errors
    /// If stdout cannot be written.
    pub(crate) fn end(self) -> anyhow::Result<()> {
        let text = match (self.output.json, self.is_empty) {
            (true, true) => "[]\n",
            (true, false) => "\n]\n",
            (false, true) => NONE,
            (false, false) => return Ok(()),
        };
        self.output.write(text).map(drop)
    }

    /// Formats rows as elements of a JSON list, like `serde_json` does for a whole list.
    fn members(&self, rows: &[T]) -> anyhow::Result<String> {
        let mut text = String::new();
        for (place, row) in rows.iter().enumerate() {
            text += if self.is_empty && place == 0 { "[\n  " } else { ",\n  " };
            // Indents each line. Texts in JSON contain no line breaks, so they do not change.
            text += &plain_json(&serde_json::to_string_pretty(row)?).replace('\n', "\n  ");
        }
        Ok(text)
    }

    fn lines(&mut self, rows: &[T]) -> String {
        let names = self.is_empty.then_some(self.columns.names);
        laid_out(names, rows.iter().flat_map(self.columns.lines), &mut self.widths)
    }
}

/// Text for an empty list.
const NONE: &str = "none\n";

/// Escapes characters in JSON that control a terminal. `serde_json` does not escape all of them.
fn plain_json(json: &str) -> String {
    let mut plain = String::with_capacity(json.len());
    for letter in json.chars() {
        if letter != '\n' && acts_on_terminal(letter) {
            plain.push_str(&format!("\\u{:04x}", u32::from(letter)));
        } else {
            plain.push(letter);
        }
    }
    plain
}

/// Formats a table, or "none" without rows.
pub(crate) fn table<const N: usize>(
    header: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    let mut rows = rows.into_iter().peekable();
    if rows.peek().is_none() {
        return NONE.to_owned();
    }
    laid_out(Some(header), rows, &mut [0; N])
}

/// Formats rows in columns of at least these widths, and updates the widths.
fn laid_out<const N: usize>(
    header: Option<[&str; N]>,
    rows: impl IntoIterator<Item = [String; N]>,
    widths: &mut [u16; N],
) -> String {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
    if let Some(header) = header {
        table.set_header(header.map(str::to_uppercase));
    }
    for row in rows {
        table.add_row(row.map(|cell| escape_for_terminal(&cell).into_owned()));
    }
    let needed = table.column_max_content_widths();
    for ((column, width), needed) in table.column_iter_mut().zip(widths).zip(needed) {
        *width = needed.max(*width);
        column.set_padding((0, GAP));
        column.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(*width + GAP)));
    }
    table.trim_fmt() + "\n"
}

/// Formats the fields of one object, one per line.
pub(crate) fn facts(known: Vec<(&str, String)>) -> String {
    known
        .into_iter()
        .map(|(what, value)| format!("{what:<11} {}\n", escape_for_terminal(&value)))
        .collect()
}

/// Formats a value, or `-` if there is none.
pub(crate) fn or_dash<T: ToString>(value: Option<T>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}

/// Formats an amount with its decimals, such as `41.09 EUR`. With `--json`, amounts are in minor
/// units, as in the API.
pub(crate) fn amount(money: &Money) -> String {
    money.to_string()
}

/// Returns the name that the API uses for a state, reason or kind.
pub(crate) fn name(thing: &impl Serialize) -> String {
    match serde_json::to_value(thing) {
        Ok(serde_json::Value::String(word)) => word,
        Ok(other) => other.to_string(),
        Err(_) => "?".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn table_columns_are_aligned() {
        let rows = [["1".to_owned(), or_dash(Some(7))], ["20".to_owned(), or_dash(None::<u8>)]];
        expect![[r#"
             ID  LAG
             1   7
             20  -
        "#]]
        .assert_eq(&table(["id", "lag"], rows));
        assert_eq!(table(["id"], []), "none\n");
    }

    #[test]
    fn control_characters_are_escaped() {
        let name = "\u{1b}[31mROJO\u{7}\nCasa \u{9b}2J";
        let escaped = "\\u{1b}[31mROJO\\u{7}\\nCasa \\u{9b}2J";
        assert!(table(["name"], [[name.to_owned()]]).contains(escaped));
        assert_eq!(facts(vec![("name", name.to_owned())]), format!("name        {escaped}\n"));

        let said = serde_json::json!({ "name": name, "turned": "exe.\u{202e}gpj", "é": "ñ 🥘" });
        let json = plain_json(&serde_json::to_string_pretty(&said).unwrap());
        assert!(!json.contains(|letter| letter != '\n' && acts_on_terminal(letter)), "{json}");
        assert!(json.contains("ñ 🥘"), "{json}");
        let read: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!(read, said);
    }

    const WORDS: Columns<&str, 2> =
        Columns { names: ["word", "letters"], lines: |word| vec![letters(word)] };

    fn letters(word: &str) -> [String; 2] {
        [word.to_owned(), word.len().to_string()]
    }

    #[test]
    fn list_printed_in_parts_equals_the_whole_list() {
        let all = ["a long first word", "b", "c"];
        let mut json = Printer::new(Output::new(true), &WORDS);
        let first = json.members(&all[..1]).unwrap();
        json.is_empty = false;
        let whole = first + &json.members(&all[1..]).unwrap() + "\n]";
        assert_eq!(whole, serde_json::to_string_pretty(&all).unwrap());

        let mut people = Printer::new(Output::new(false), &WORDS);
        let first = people.lines(&all[..1]);
        people.is_empty = false;
        assert_eq!(first + &people.lines(&all[1..]), WORDS.table(&all));
    }
}
