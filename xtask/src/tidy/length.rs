//! Checks lengths: a file has at most 500 lines without its tests and tables, and a line at most
//! 100 characters.

use super::source::Source;
use super::tree::Tree;

const FILE_LINES: usize = 500;
const LINE_CHARS: usize = 100;

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let sources = tree.rust().filter(|source| !source.is_generated());
    sources.flat_map(|source| [file(source), lines(source)].concat()).collect()
}

fn file(source: &Source) -> Vec<String> {
    let mut in_table = false;
    let counted = (1..).zip(source.code.lines()).filter(|(number, line)| {
        in_table = (in_table && *line != "}") || opens_table(line);
        !in_table && !source.in_test(*number)
    });
    let lines = counted.count();
    let path = &source.path;
    let long = lines > FILE_LINES;
    let violation = || format!("{path}: {lines} lines without tests, at most {FILE_LINES}");
    long.then(violation).into_iter().collect()
}

/// Whether a line calls a macro with braces outside of any item, as in `events! {`.
fn opens_table(line: &str) -> bool {
    let name = line.strip_suffix("! {");
    name.is_some_and(|name| name.chars().all(|letter| letter.is_alphanumeric() || letter == '_'))
}

fn lines(source: &Source) -> Vec<String> {
    let mut violations = Vec::new();
    for (index, (line, code)) in source.text.lines().zip(source.code.lines()).enumerate() {
        let (path, number) = (&source.path, index + 1);
        // Expected texts in tests can be wider. Only the code is checked.
        let length =
            if source.in_test(number) { code_chars(line, code) } else { line.chars().count() };
        // A URL cannot be split.
        if length > LINE_CHARS && !line.contains("://") {
            violations.push(format!("{path}:{number}: {length} characters, at most {LINE_CHARS}"));
        }
    }
    violations
}

/// Counts the characters of a line. Each string counts as one space.
fn code_chars(line: &str, code: &str) -> usize {
    let indent = line.len() - line.trim_start().len();
    let parts: Vec<&str> = code.split_whitespace().collect();
    indent + parts.join(" ").len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_do_not_count_for_the_length_of_a_file() {
        let short =
            format!("{}#[cfg(test)]\nmod t {{\n{}}}\n", "//\n".repeat(400), "//\n".repeat(400));
        let long = "//\n".repeat(501);
        let tree = Tree::of(&[("a/src/short.rs", &short), ("a/src/long.rs", &long)]);
        assert_eq!(check(&tree), ["a/src/long.rs: 501 lines without tests, at most 500"]);
    }

    #[test]
    fn rows_of_a_table_do_not_count_but_the_code_after_it_does() {
        let text =
            |after| format!("rows! {{\n{}}}\n{}", "    A;\n".repeat(600), "//\n".repeat(after));
        let tree = Tree::of(&[("a/src/short.rs", &text(499)), ("a/src/long.rs", &text(500))]);
        assert_eq!(check(&tree), ["a/src/long.rs: 501 lines without tests, at most 500"]);
    }

    #[test]
    fn line_length_is_counted_in_characters_not_bytes() {
        let text = format!("// {}\n// {}\n", "é".repeat(97), "e".repeat(98));
        let tree = Tree::of(&[("a/src/lib.rs", &text)]);
        assert_eq!(check(&tree), ["a/src/lib.rs:2: 101 characters, at most 100"]);
    }

    #[test]
    fn long_line_with_expected_text_is_allowed_in_tests() {
        let table = format!("    \"{}\n{}\"; a();\n", "x".repeat(120), "x".repeat(120));
        let code = format!("    {}();\n", "x".repeat(120));
        let tree = Tree::of(&[("a/tests/it.rs", &table), ("a/tests/wide.rs", &code)]);
        assert_eq!(check(&tree).len(), 1);
    }
}
