//! Rejects names without a meaning, for example `utils`, which would collect unrelated code, or
//! a type `Told`, which says nothing in a search result.

use super::source::{line_of, words};
use super::tree::Tree;

const FILES: &[&str] = &["util", "utils", "helper", "helpers", "common", "misc"];
const SUFFIXES: &[&str] = &["Manager", "Service", "Impl"];
/// Words that do not say what a type is. They may be part of a longer name.
const VAGUE_TYPES: &[&str] = &[
    "About", "Answer", "Asked", "Done", "Found", "Heard", "Held", "Kept", "Known", "Parts", "Said",
    "Seen", "Shared", "Shown", "Sight", "Taken", "Told", "Wanted", "Way", "What", "Which", "Who",
    "Why", "Wish", "Words", "Written",
];
/// Folders that still have types with vague names. This list may only shrink.
const VAGUE_ALLOWED_IN: &[&str] = &[
    "search/",
    "node/derived/src/lists/",
    "node/derived/src/names.rs",
    "benches/src/bench/search/",
];

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let mut violations = Vec::new();
    for source in tree.rust() {
        let path = &source.path;
        let mut parts = path.trim_end_matches(".rs").split('/');
        if let Some(part) = parts.find(|part| FILES.contains(part)) {
            violations.push(format!("{path}: `{part}` says nothing, name what is inside"));
        }
        let checks_vague = !VAGUE_ALLOWED_IN.iter().any(|folder| path.starts_with(folder));
        for keyword in ["struct", "enum", "trait", "type"] {
            for at in words(&source.code, keyword) {
                let name = source.code[at + keyword.len()..].trim_start();
                let name = name.split(|c: char| !c.is_alphanumeric() && c != '_').next();
                let name = name.unwrap_or_default();
                let line = line_of(&source.code, at);
                let suffix = SUFFIXES.iter().find(|suffix| name.ends_with(*suffix));
                if let Some(suffix) = suffix.filter(|_| !source.allows(line, "names")) {
                    violations.push(format!("{path}:{line}: `{name}`: no type is a {suffix}"));
                }
                if checks_vague && VAGUE_TYPES.contains(&name) && !source.allows(line, "names") {
                    violations.push(format!(
                        "{path}:{line}: `{name}` is vague: say what the type is, as in \
                         `PositionsMessage` or `SearchQuery`"
                    ));
                }
            }
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn vague_names_such_as_utils_or_manager_are_reported() {
        let tree = Tree::of(&[
            ("node/src/utils.rs", ""),
            ("node/src/common/x.rs", ""),
            ("node/src/orders.rs", "pub struct OrderService;\npub(crate) enum CityManager {}\n"),
        ]);
        assert_eq!(check(&tree).len(), 4);
    }

    #[test]
    fn type_named_by_a_bare_vague_word_is_found() {
        let text = "struct Told;\npub enum Found {}\ntype Answer<T> = Option<T>;\n";
        let violations = check(&Tree::of(&[("node/src/a.rs", text)]));
        assert_eq!(violations.len(), 3);
        assert!(violations[1].starts_with("node/src/a.rs:2: `Found` is vague"), "{violations:?}");
    }

    #[test]
    fn vague_word_is_allowed_in_a_longer_name_as_a_variant_or_with_a_reason() {
        let text = "struct LoginAnswer;\nenum Lookup { Found }\n\
                    // tidy: allow(names) the protocol calls it so\nstruct Answer;\n";
        assert!(check(&Tree::of(&[("node/src/a.rs", text)])).is_empty());
    }

    #[test]
    fn vague_name_check_ignores_imports_comments_and_similar_words() {
        let text =
            "use tower::Service; // struct FooImpl\nstruct Serviced;\nimpl Service for A {}\n";
        assert!(check(&Tree::of(&[("node/src/a.rs", text)])).is_empty());
    }
}
