//! Finds types that are stored or sent between nodes, with the names that the stored bytes contain.

use std::fmt;

use crate::tidy::source::{Source, closing_brace};
use crate::tidy::tree::Tree;

/// Folders whose types are stored or sent between nodes.
const FOLDERS: &[&str] = &["domain/src/", "storage/src/record/", "node/people/src/vault/"];
/// Files that convert text to commands for tests. Their types are not stored.
const SCRIPTS: &[&str] = &["domain/src/script.rs", "domain/src/script/"];

/// A type that is stored, or a message of a `.proto` file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StoredType {
    /// Name in the source, which is not stored.
    pub(super) name: String,
    /// Serde attributes of the whole type. Includes `ordered` if stored keys depend on the sort
    /// order of its values.
    pub(super) notes: Vec<String>,
    pub(super) members: Vec<Member>,
}

/// A field or a variant of a stored type. A field of a variant is called `Variant.field`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Member {
    pub(super) name: String,
    /// Serde attributes of the field or variant.
    pub(super) notes: Vec<String>,
}

/// Word that marks a type whose values have an order (it derives `Ord`).
pub(super) const ORDERED: &str = "ordered";

/// All stored types, sorted by name.
pub(super) fn of(tree: &Tree) -> Vec<StoredType> {
    let is_stored = |file: &&Source| {
        FOLDERS.iter().any(|folder| file.path.starts_with(folder))
            && !SCRIPTS.iter().any(|script| file.path.starts_with(script))
            && !file.is_test
    };
    let files: Vec<&Source> = tree.rust().filter(is_stored).collect();
    let mut found: Vec<StoredType> = files.iter().flat_map(|file| of_file(file, &files)).collect();
    let protos = tree.all().filter(|file| file.path.ends_with(".proto"));
    found.extend(protos.flat_map(|file| messages(&file.text)));
    found.sort_by(|a, b| a.name.cmp(&b.name));
    found
}

/// Reads a list of types in the format in which `Display` of [`StoredType`] writes it.
pub(super) fn read(list: &str) -> Vec<StoredType> {
    let mut found: Vec<StoredType> = Vec::new();
    for line in list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (name, notes) = line.split_once(": ").unwrap_or((line, ""));
        let notes = split(notes, notes).into_iter().map(str::to_owned).collect();
        let name_of = name.trim().to_owned();
        match found.last_mut().filter(|_| line.starts_with(' ')) {
            Some(of) => of.members.push(Member { name: name_of, notes }),
            None => found.push(StoredType { name: name_of, notes, members: Vec::new() }),
        }
    }
    found
}

impl fmt::Display for StoredType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut line = |indent: &str, name: &str, notes: &[String]| match notes {
            [] => writeln!(f, "{indent}{name}"),
            notes => writeln!(f, "{indent}{name}: {}", notes.join(", ")),
        };
        line("", &self.name, &self.notes)?;
        self.members.iter().try_for_each(|member| line("  ", &member.name, &member.notes))
    }
}

fn of_file(file: &Source, all: &[&Source]) -> Vec<StoredType> {
    let code = &file.code;
    let mut found = Vec::new();
    for (at, _) in code.match_indices("#[derive(") {
        let derives = &code[at..at + code[at..].find(")]").unwrap_or_default()];
        if !derives.contains("Serialize") && !derives.contains("Deserialize") {
            continue;
        }
        let line = crate::tidy::source::line_of(code, at);
        let keyword = ["struct ", "enum "].iter().filter_map(|word| code[at..].find(word)).min();
        let Some(keyword) = keyword.map(|from| at + from).filter(|_| !file.in_test(line)) else {
            continue;
        };
        let rest = code[keyword..].split_once(' ').map_or("", |(_, rest)| rest);
        let name: String = rest.chars().take_while(|c| c.is_alphanumeric()).collect();
        let mut notes = serde_notes(&file.text[at..keyword], &code[at..keyword]);
        if derives.contains(" Ord") {
            notes.push(ORDERED.to_owned());
        }
        let end = code[keyword..].find([';', '{']).map_or(code.len(), |end| keyword + end);
        let members = match closing_brace(code, end).filter(|_| code[end..].starts_with('{')) {
            // A type without named fields, for example `struct Money(i64)`, consists only of its
            // serde attributes.
            None => {
                notes.extend(serde_notes(&file.text[keyword..end], &code[keyword..end]));
                Vec::new()
            }
            Some(close) if is_command_table(&code[..at]) => {
                commands(&file.text[end + 1..close - 1], &code[end + 1..close - 1])
            }
            Some(close) if code[end + 1..].trim_start().starts_with('$') => {
                let _ = close;
                table_around(file, at, all)
            }
            Some(close) => members(&file.text[end + 1..close - 1], &code[end + 1..close - 1]),
        };
        found.push(StoredType { name, notes, members });
    }
    found
}

/// Reads the fields or variants between the braces of a type.
fn members(text: &str, code: &str) -> Vec<Member> {
    let mut found = Vec::new();
    for piece in split(text, code) {
        let at = piece.as_ptr() as usize - text.as_ptr() as usize;
        member(piece, &code[at..at + piece.len()], &mut found);
    }
    found
}

/// Whether the type after this code is the enum of the macro `commands!`.
fn is_command_table(before: &str) -> bool {
    before.trim_end().ends_with("\ncommands! {")
}

/// Reads the variants in a table of commands. The columns of a row begin with `=` or `in`, and it
/// ends with a semicolon.
fn commands(text: &str, code: &str) -> Vec<Member> {
    let (mut found, mut from) = (Vec::new(), 0);
    for row in code.split_inclusive(";\n") {
        let columns = ["= ", ") in "].iter().filter_map(|start| row.find(start)).min();
        let end = from + columns.unwrap_or(row.len());
        member(&text[from..end], &code[from..end], &mut found);
        from += row.len();
    }
    found
}

/// Adds a field or variant, followed by its own fields.
fn member(text: &str, code: &str, into: &mut Vec<Member>) {
    // Skips attributes. Comments are already blank.
    let mut at = code.len() - code.trim_start().len();
    while code[at..].starts_with("#[") {
        let close = code[at..].find(']').map_or(code.len(), |close| at + close + 1);
        at = close + code[close..].len() - code[close..].trim_start().len();
    }
    let notes = serde_notes(&text[..at], &code[..at]);
    let declared = code[at..].trim_start_matches("pub(crate) ").trim_start_matches("pub ");
    let letters = |c: &char| c.is_alphanumeric() || *c == '_';
    let name: String = declared.chars().take_while(letters).collect();
    if name.is_empty() {
        return;
    }
    into.push(Member { name: name.clone(), notes });
    let open = code[at..].find('{').map(|open| at + open);
    if let Some((open, close)) = open.and_then(|open| Some((open, closing_brace(code, open)?))) {
        let fields = members(&text[open + 1..close - 1], &code[open + 1..close - 1]);
        let of_variant = |it: Member| Member { name: format!("{name}.{}", it.name), ..it };
        into.extend(fields.into_iter().map(of_variant));
    }
}

/// Returns the single attributes in `#[serde(..)]`.
fn serde_notes(text: &str, code: &str) -> Vec<String> {
    let mut notes = Vec::new();
    for (at, found) in code.match_indices("#[serde(") {
        let from = at + found.len();
        let end = code[from..].find(")]").map_or(code.len(), |end| from + end);
        notes.extend(split(&text[from..end], &code[from..end]).into_iter().map(str::to_owned));
    }
    notes
}

/// Splits a text at commas outside of brackets.
fn split<'a>(text: &'a str, code: &str) -> Vec<&'a str> {
    let (mut depth, mut from, mut pieces) = (0_i32, 0, Vec::new());
    for (at, byte) in code.bytes().enumerate() {
        match byte {
            b'(' | b'[' | b'{' | b'<' => depth += 1,
            b')' | b']' | b'}' | b'>' => depth -= 1,
            b',' if depth == 0 => {
                pieces.push(text[from..at].trim());
                from = at + 1;
            }
            _ => {}
        }
    }
    pieces.push(text[from..].trim());
    pieces.retain(|piece| !piece.is_empty());
    pieces
}

/// Reads the variants of a type that a macro creates from a table. Each row of the table begins
/// with a name, and ends with a semicolon or the fields.
fn table_around(file: &Source, at: usize, all: &[&Source]) -> Vec<Member> {
    let head = file.code[..at].rsplit_once("macro_rules! ").map_or("", |(_, rest)| rest);
    let name = head.split([' ', '{']).next().unwrap_or_default();
    let call = format!("\n{name}! {{");
    let tables = all.iter().filter_map(|file| Some((file, file.code.find(&call)?)));
    let mut found = Vec::new();
    for (file, at) in tables {
        let open = at + call.len() - 1;
        let Some(close) = closing_brace(&file.code, open) else { continue };
        let mut rest = open + 1;
        while let Some(end) = file.code[rest..close - 1].find([';', '}']) {
            let end = rest + end + 1;
            let (text, code) = (&file.text[rest..end], &file.code[rest..end]);
            member(text, code, &mut found);
            rest = end;
        }
    }
    found
}

/// Reads the messages of a `.proto` file, with fields such as `name = 3`. Comments and line breaks
/// are ignored.
fn messages(text: &str) -> Vec<StoredType> {
    let lines = text.lines().map(|line| line.split("//").next().unwrap_or_default());
    let text = lines.collect::<Vec<_>>().join(" ");
    let mut found = Vec::new();
    for kind in ["message ", "enum "] {
        for (at, _) in text.match_indices(kind) {
            let Some(open) = text[at..].find('{').map(|open| at + open) else { continue };
            let Some(close) = closing_brace(&text, open) else { continue };
            let name = format!("proto {}", text[at + kind.len()..open].trim());
            let fields = text[open + 1..close - 1].split([';', '{', '}']).filter_map(|field| {
                let (declared, number) = field.split_once('=')?;
                let name = declared.split_whitespace().next_back()?;
                Some(Member { name: format!("{name} = {}", number.trim()), notes: Vec::new() })
            });
            found.push(StoredType { name, notes: Vec::new(), members: fields.collect() });
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = r#"
/// A thing, with {braces} in words.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Thing {
    /// Which.
    pub id: BTreeMap<Id, Vec<u8>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub more: Option<u8>,
}

#[derive(Clone, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    One,
    Two(u8),
    Three { a: u8, b: (u8, u8) },
}

#[derive(Clone)]
struct NotStored { a: u8 }

macro_rules! facts {
    ($($name:ident = $text:literal { $($field:ident: $type:ty),* })*) => {
        #[derive(Serialize)]
        pub enum Fact { $($name { $($field: $type),* },)* }
    };
}

facts! {
    /// It came.
    Came = "came" { id: Id }
    Went = "went" { id: Id, at: u8 }
}

commands! {
    /// An order.
    #[derive(Serialize)]
    pub enum Order {
        Go(c: [u8; 2]) = "go", since Level::ONE => go(c);
        /// With fields.
        Wait { days: u8 } = "wait", since Level::TWO,
            about Some(format!("{days}")) => { wait(days) };
        Other(c: Box<Other>) in Other => c.decide();
    }
}
"#;

    #[test]
    fn list_of_stored_types_is_written_and_parsed_back() {
        let proto = "message Node { string a = 1; oneof x { bool b = 2; } } // c\n";
        let tree = Tree::of(&[("domain/src/a.rs", SOURCE), ("raft/proto/raft.proto", proto)]);
        let list: String = of(&tree).iter().map(ToString::to_string).collect();
        let expected = "\
Choice: rename_all = \"snake_case\", ordered
  One
  Two
  Three
  Three.a
  Three.b
Fact
  Came
  Came.id
  Went
  Went.id
  Went.at
Order
  Go
  Wait
  Wait.days
  Other
Thing
  id
  more: default, skip_serializing_if = \"Option::is_none\"
proto Node
  a = 1
  b = 2
";
        assert_eq!(list, expected);
        assert_eq!(read(&list), of(&tree));
    }
}
