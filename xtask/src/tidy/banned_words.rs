//! Rejects other words for a courier, and references to documents that readers do not have.
//!
//! Checks Rust and Markdown files. Markdown may quote a banned word in backticks. In Rust, explain
//! another meaning on the line above: `// tidy: allow(words) and the reason`.

use super::source::Source;
use super::tree::Tree;

const SAY_COURIER: &str = "say courier";
const SAY_THE_RULE: &str = "state the requirement itself, since readers do not have that document";

/// Banned phrases in lower case, each with the advice for it.
const BANNED: &[(&str, &str)] = &[
    ("rider", SAY_COURIER),
    ("riders", SAY_COURIER),
    ("driver", SAY_COURIER),
    ("drivers", SAY_COURIER),
    ("the brief", SAY_THE_RULE),
];

/// Paths that are not checked for banned words: released files never change, and this file has to
/// name the words.
const EXEMPT: &[&str] = &["released/", "xtask/src/tidy/banned_words.rs"];

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let is_checked = |source: &&Source| {
        let path = &source.path;
        (path.ends_with(".rs") || path.ends_with(".md"))
            && !EXEMPT.iter().any(|exempt| path.starts_with(exempt))
            && !source.is_generated()
    };
    tree.all().filter(is_checked).flat_map(banned_in).collect()
}

fn banned_in(source: &Source) -> Vec<String> {
    let path = &source.path;
    let mut violations = Vec::new();
    for (index, line) in source.text.lines().enumerate() {
        let (number, words) = (index + 1, spaced_words(line));
        for (phrase, advice) in BANNED {
            let is_used = words.match_indices(phrase).any(|(at, _)| {
                words[..at].ends_with(' ') && words[at + phrase.len()..].starts_with(' ')
            });
            let is_quoted = || path.ends_with(".md") && line.contains(&format!("`{phrase}`"));
            if is_used && !is_quoted() && !source.allows(number, "words") {
                violations.push(format!("{path}:{number}: `{phrase}`: {advice}"));
            }
        }
    }
    violations
}

/// Returns the words of a line in lower case, with a space before and after each. Names such as
/// `TestCourier` and `courier_id` are split into their words.
fn spaced_words(line: &str) -> String {
    let mut words = String::from(" ");
    let mut previous = ' ';
    for letter in line.chars().chain([' ']) {
        let is_boundary =
            !letter.is_alphabetic() || (letter.is_uppercase() && previous.is_lowercase());
        if is_boundary && !words.ends_with(' ') {
            words.push(' ');
        }
        if letter.is_alphabetic() {
            words.push(letter.to_ascii_lowercase());
        }
        previous = letter;
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn banned_word_is_found_in_names_comments_and_pages() {
        let code = "struct TestRider;\nlet driver_id = RIDERS;\n// As The brief says.\n";
        let tree = Tree::of(&[("a/src/lib.rs", code), ("docs/a.md", "A rider waits.\n")]);
        let violations = check(&tree);
        assert_eq!(violations.len(), 5, "{violations:?}");
        assert_eq!(violations[0], "a/src/lib.rs:1: `rider`: say courier");
        assert!(violations[3].starts_with("a/src/lib.rs:3: `the brief`"));
        assert!(violations[4].starts_with("docs/a.md:1: "));
    }

    #[test]
    fn banned_word_is_allowed_in_longer_words_quotes_released_files_or_with_a_reason() {
        let tree = Tree::of(&[
            ("a/src/lib.rs", "// A screwdriver, an overrider and the briefest wait.\n"),
            ("a/src/db.rs", "// tidy: allow(words) a program, not a person\nlet driver = 1;\n"),
            ("CONTRIBUTING.md", "Never say `rider`.\n"),
            ("released/contract/tour.md", "RIDER=1\n"),
        ]);
        assert_eq!(check(&tree), [""; 0]);
    }
}
