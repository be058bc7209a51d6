//! Checks that names in stored or sent data never change: those of fields, variants and messages.
//!
//! `released/level-N/stored.txt` lists the names of each release. If a name is removed or changed,
//! old data cannot be read. A new field must not change the stored bytes while it is unused.
//! `docs/develop/compatibility.md` explains the rules.

mod renamed;
mod types;

use std::collections::BTreeSet;

use super::tree::Tree;
use renamed::with_released_names;
use types::{Member, ORDERED, StoredType};

const HEAD: &str =
    "# What this release stores and sends, by the names that its bytes carry. Never changed.\n";

/// Creates the list of all stored names, which each release writes to its folder.
pub(crate) fn list(tree: &Tree) -> String {
    let types = types::of(tree);
    types.iter().fold(HEAD.to_owned(), |list, stored| list + &stored.to_string())
}

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let now = with_released_names(types::of(tree));
    let is_list = |path: &str| path.starts_with("released/") && path.ends_with("/stored.txt");
    let lists = tree.all().filter(|file| is_list(&file.path));
    let lists: Vec<(&str, Vec<StoredType>)> = lists
        .map(|file| (file.path.as_str(), with_released_names(types::read(&file.text))))
        .collect();
    let mut violations: Vec<String> =
        lists.iter().flat_map(|(list, released)| lost(list, released, &now)).collect();
    let released: Vec<&StoredType> = lists.iter().flat_map(|(_, released)| released).collect();
    violations.extend(now.iter().flat_map(|stored| careless(stored, &released)));
    violations
}

/// Finds names in the list of a release that are missing or changed today.
fn lost(list: &str, released: &[StoredType], now: &[StoredType]) -> Vec<String> {
    let mut violations = Vec::new();
    for old in released {
        let called_so: Vec<&StoredType> = now.iter().filter(|new| new.name == old.name).collect();
        // The name of a type is not stored, so it may have changed.
        let holds = |new: &&StoredType| changes(old, new).is_empty();
        let candidates =
            if called_so.is_empty() { now.iter().collect() } else { called_so.clone() };
        if candidates.iter().any(holds) {
            continue;
        }
        let closest = called_so.iter().map(|new| changes(old, new)).min_by_key(Vec::len);
        let changes = closest.unwrap_or_else(|| vec!["is gone".to_owned()]);
        violations.extend(changes.iter().map(|change| {
            let name = &old.name;
            format!("`{name}` {change}, and {list} has it: old data could not be read; undo that")
        }));
    }
    violations
}

/// Finds reasons why today's type cannot read or write the data of the released one.
fn changes(old: &StoredType, new: &StoredType) -> Vec<String> {
    let mut changes = Vec::new();
    if old.notes != new.notes {
        let said = |notes: &[String]| notes.join(", ");
        changes.push(format!("had `{}`, not `{}`", said(&old.notes), said(&new.notes)));
    }
    let mut rest = new.members.iter();
    for member in &old.members {
        match new.members.iter().find(|it| it.name == member.name) {
            None => changes.push(format!("has lost `{}`", member.name)),
            Some(now) if now.notes != member.notes => {
                let notes = member.notes.join(", ");
                changes.push(format!("has other serde words at `{}` than `{notes}`", member.name));
            }
            Some(now) if !rest.any(|it| it == now) => {
                changes.push(format!("has `{}` at another place", member.name));
                rest = new.members.iter();
            }
            Some(_) => {}
        }
    }
    let is_at_front = new.members.iter().zip(&old.members).all(|(new, old)| new.name == old.name);
    if changes.is_empty() && old.notes.iter().any(|note| note == ORDERED) && !is_at_front {
        changes.push("has an order that keys depend on, and new ones go to its end".to_owned());
    }
    changes
}

/// Finds new fields of a released type that are serialized even if they are unused, and so change
/// its stored bytes.
fn careless(now: &StoredType, released: &[&StoredType]) -> Vec<String> {
    let known: Vec<_> = released.iter().filter(|old| old.name == now.name).collect();
    if known.is_empty() || now.name.starts_with("proto ") {
        return Vec::new();
    }
    let names: BTreeSet<&str> =
        known.iter().flat_map(|old| &old.members).map(|member| member.name.as_str()).collect();
    let is_field = |member: &Member| match member.name.split_once('.') {
        // Fields of a new variant are allowed, because they were added with it.
        Some((variant, _)) => names.contains(variant),
        None => member.name.starts_with(|first: char| first.is_ascii_lowercase()),
    };
    let told = |member: &Member, word: &str| member.notes.iter().any(|it| it.starts_with(word));
    let new = now.members.iter().filter(|it| !names.contains(it.name.as_str()) && is_field(it));
    let careless = new.filter(|it| !told(it, "default") || !told(it, "skip_serializing_if"));
    careless
        .map(|member| {
            let (of, field) = (&now.name, &member.name);
            format!(
                "the new field `{field}` of `{of}` needs `#[serde(default, skip_serializing_if = \
                 \"..\")]`: unused, it must leave the bytes as a released version writes them"
            )
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const RELEASED: &str = "\
Choice: rename_all = \"snake_case\", ordered
  One
  Two
Thing
  id
  how: default
";

    fn found(thing: &str, choice: &str) -> Vec<String> {
        let source = format!(
            "#[derive(Serialize)]\npub struct Thing {{ {thing} }}\n\
             #[derive(PartialOrd, Ord, Serialize)]\n#[serde(rename_all = \"snake_case\")]\n\
             pub enum Choice {{ {choice} }}\n"
        );
        check(&Tree::of(&[("domain/src/a.rs", &source), ("released/level-1/stored.txt", RELEASED)]))
    }

    #[test]
    fn only_incompatible_changes_of_stored_types_are_reported() {
        let (thing, choice) = ("pub id: u8, #[serde(default)] pub how: u8,", "One, Two,");
        let more = "#[serde(default, skip_serializing_if = \"Option::is_none\")] more: Option<u8>,";
        assert_eq!(found(thing, choice), [""; 0]);
        assert_eq!(found(&format!("{thing} {more}"), "One, Two, Three { a: u8 },"), [""; 0]);
        let cases = [
            ("pub key: u8, #[serde(default)] pub how: u8,", choice, "has lost `id`"),
            ("pub id: u8, pub how: u8,", choice, "has other serde words at `how`"),
            ("#[serde(default)] pub how: u8, pub id: u8,", choice, "at another place"),
            (thing, "One, Three, Two,", "an order that keys depend on"),
            (thing, "One,", "has lost `Two`"),
        ];
        for (thing, choice, expected) in cases {
            let found = found(thing, choice);
            assert!(found.iter().any(|it| it.contains(expected)), "{expected}: {found:?}");
        }
        let careless = found(&format!("{thing} #[serde(default)] pub new: u8,"), choice);
        assert_eq!(careless.len(), 1);
        assert!(careless[0].starts_with("the new field `new` of `Thing` needs"), "{careless:?}");
    }

    #[test]
    fn name_that_only_a_later_release_has_is_checked() {
        let found = check(&Tree::of(&[
            ("domain/src/a.rs", "#[derive(Serialize)]\nstruct ReportedTime { at: u8 }\n"),
            ("released/level-1/stored.txt", "Told\n  at\n"),
            ("released/level-2/stored.txt", "ReportedTime\n  at\n  by\n"),
        ]));
        assert_eq!(found.len(), 1);
        assert!(found[0].contains("has lost `by`, and released/level-2/"), "{found:?}");
    }

    #[test]
    fn new_field_of_a_renamed_type_is_still_checked() {
        let source = "#[derive(Serialize)]\nstruct ReportedTime { at: u8, by: u8 }\n";
        let tree = [("domain/src/a.rs", source), ("released/level-1/stored.txt", "Told\n  at\n")];
        let found = check(&Tree::of(&tree));
        assert_eq!(found.len(), 1);
        assert!(found[0].starts_with("the new field `by` of `Told` needs"), "{found:?}");
    }

    #[test]
    fn renaming_a_stored_type_is_allowed_because_its_name_is_not_stored() {
        let source = "#[derive(Serialize)]\nstruct Object { id: u8, #[serde(default)] how: u8 }\n\
             #[derive(PartialOrd, Ord, Serialize)]\n#[serde(rename_all = \"snake_case\")]\n\
             enum Choice { One, Two }\n";
        let tree = [("domain/src/a.rs", source), ("released/level-1/stored.txt", RELEASED)];
        assert_eq!(check(&Tree::of(&tree)), [""; 0]);
    }
}
