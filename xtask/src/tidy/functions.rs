//! Checks that functions have at most 70 lines. Longer ones must be in a list, which can only
//! become shorter. Tables have no limit.

use super::source::{Source, closing_brace, line_of, words};
use super::tree::Tree;

const LINES: usize = 70;

/// List of the functions that were too long when the rule was added. Each line has the path, the
/// name and the length.
const LIST: &str = "xtask/src/tidy/functions.allow";

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let list = tree.get(LIST).map(|list| list.text.as_str()).unwrap_or_default();
    let mut allowed: Vec<(&str, &str, usize)> = list.lines().filter_map(entry).collect();
    let mut violations = Vec::new();
    for source in tree.rust().filter(|source| !source.is_generated()) {
        for (line, name, lines) in functions(source).into_iter().filter(|found| found.2 > LINES) {
            let path = &source.path;
            let known = allowed.iter().position(|&(at, called, _)| at == path && called == name);
            match known.map(|known| allowed.swap_remove(known).2) {
                Some(before) if lines == before => {}
                Some(before) if lines < before => violations.push(format!(
                    "{path}:{line}: `{name}` shrank to {lines} lines: say so in {LIST}"
                )),
                Some(before) => violations
                    .push(format!("{path}:{line}: `{name}` grew from {before} to {lines} lines")),
                None => violations
                    .push(format!("{path}:{line}: `{name}` has {lines} lines, at most {LINES}")),
            }
        }
    }
    // The remaining entries are functions that are now short enough or were removed.
    violations.extend(allowed.iter().map(|(path, name, _)| {
        format!("{path}: `{name}` is no longer too long: remove it from {LIST}")
    }));
    violations
}

fn entry(line: &str) -> Option<(&str, &str, usize)> {
    let mut parts = line.split_whitespace();
    let path = parts.next().filter(|path| !path.starts_with('#'))?;
    Some((path, parts.next()?, parts.next()?.parse().ok()?))
}

/// Finds all functions outside tests. Returns their line, name and length from `fn` to the closing
/// brace.
fn functions(source: &Source) -> Vec<(usize, String, usize)> {
    let code = &source.code;
    let mut found = Vec::new();
    for at in words(code, "fn") {
        let name = code[at + 2..].trim_start();
        let name: String = name.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
        let line = line_of(code, at);
        // Without a name it is a type, for example `fn(u8) -> u8`.
        if name.is_empty() || source.in_test(line) {
            continue;
        }
        let Some(open) = body(code, at) else { continue };
        if let Some(end) = closing_brace(code, open).filter(|end| !is_table(&code[open..*end])) {
            found.push((line, name, line_of(code, end) - line + 1));
        }
    }
    found
}

/// Whether the body of a function is a single `match` without any statement.
fn is_table(body: &str) -> bool {
    let inside = body[1..body.len() - 1].trim();
    let end = inside.find('{').and_then(|open| closing_brace(inside, open));
    inside.starts_with("match ") && end == Some(inside.len()) && !inside.contains(';')
}

/// Position of the brace that opens the body of a function. `None` for a declaration in a trait.
fn body(code: &str, at: usize) -> Option<usize> {
    let mut depth = 0_usize;
    for (at, byte) in code.bytes().enumerate().skip(at) {
        match byte {
            b'(' | b'[' => depth += 1,
            b')' | b']' => depth = depth.checked_sub(1)?,
            b'{' if depth == 0 => return Some(at),
            b';' if depth == 0 => return None,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn function(name: &str, lines: usize) -> String {
        format!("fn {name}(a: [u8; 4]) {{\n{}}}\n", "    a();\n".repeat(lines - 2))
    }

    fn found(text: &str, list: &str) -> Vec<String> {
        check(&Tree::of(&[("a/src/lib.rs", text), (LIST, list)]))
    }

    #[test]
    fn function_can_have_at_most_seventy_lines() {
        assert!(found(&function("short", 70), "").is_empty());
        let violations = found(&function("long", 71), "");
        assert_eq!(violations, ["a/src/lib.rs:1: `long` has 71 lines, at most 70"]);
    }

    #[test]
    fn long_match_is_allowed_only_without_statements() {
        let table =
            |arm: &str| format!("fn a() {{\n    match b {{\n{}    }}\n}}\n", arm.repeat(80));
        assert!(found(&table("        1 => c,\n"), "").is_empty());
        let chained = table("        1 => c,\n").replace("    }\n}", "    }.map(d)\n}");
        assert_eq!(found(&chained, "").len(), 1);
        assert_eq!(found(&table("        1 => { c(); }\n"), "").len(), 1);
    }

    #[test]
    fn function_on_the_list_of_too_long_functions_can_only_become_shorter() {
        let list = "# why\na/src/lib.rs long 80\n";
        assert!(found(&function("long", 80), list).is_empty());
        assert!(found(&function("long", 81), list)[0].contains("grew from 80 to 81"));
        assert!(found(&function("long", 75), list)[0].contains("shrank to 75"));
        assert!(found(&function("long", 20), list)[0].contains("remove it"));
    }

    #[test]
    fn length_limit_skips_trait_declarations_fn_types_and_test_functions() {
        let test = format!("#[cfg(test)]\nmod t {{\n{}}}\n", function("long", 90));
        let text = format!("trait A {{ fn a(&self) -> u8; }}\ntype F = fn(u8) -> u8;\n{test}");
        assert!(functions(&Source::new("a/src/lib.rs", &text)).is_empty());
    }
}
