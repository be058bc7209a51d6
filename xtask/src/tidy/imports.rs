//! Finds the paths with which a Rust file names other modules of its crate.

use super::source::{Source, closing_brace, line_of, words};

/// A path that begins with `crate` or `super`, in a `use` or anywhere else.
#[derive(Debug)]
pub(super) struct Import<'a> {
    pub(super) line: usize,
    /// Names from the root of the crate.
    pub(super) path: Vec<&'a str>,
}

/// Returns the imports of a file outside its tests. `module` is the file's path in its crate.
pub(super) fn imports<'a>(file: &'a Source, module: &[&'a str]) -> Vec<Import<'a>> {
    let code = file.code.as_str();
    let mut found = Vec::new();
    for at in words(code, "crate").chain(words(code, "super")) {
        let line = line_of(code, at);
        let before = &code[..at];
        if file.in_test(line) || ["::", "pub(", "pub(in "].iter().any(|it| before.ends_with(it)) {
            continue;
        }
        let here = module.iter().copied().chain(inline_modules(code, at)).collect();
        let mut paths = Vec::new();
        read_paths(&code[at..], here, &mut paths);
        found.extend(paths.into_iter().map(|path| Import { line, path }));
    }
    found
}

/// Returns the module from which the root of a crate imports a name. `None` if the name is the
/// root's own.
pub(super) fn origin<'a>(root: &'a Source, name: &str) -> Option<&'a str> {
    if root.code.contains(&format!("mod {name};")) {
        return None;
    }
    words(&root.code, "use").find_map(|at| {
        let (tree, _) = root.code[at + "use".len()..].split_once(';')?;
        words(tree, name).next()?;
        let mut paths = Vec::new();
        read_paths(tree, Vec::new(), &mut paths);
        let path = paths.iter().find(|path| path.last() == Some(&name)).or(paths.first())?;
        path.first().copied()
    })
}

/// Returns the names of the `mod name { .. }` blocks around a position, from the outside in.
fn inline_modules(code: &str, at: usize) -> impl Iterator<Item = &str> {
    words(&code[..at], "mod").filter_map(move |start| {
        let (name, rest) = first_name(&code[start + "mod".len()..]);
        let is_around = rest.starts_with('{') && at < closing_brace(code, code.len() - rest.len())?;
        is_around.then_some(name)
    })
}

/// Reads one path, or a tree such as `a::{b, c::d}`, from the module `path`. Returns the text after
/// it.
fn read_paths<'a>(text: &'a str, mut path: Vec<&'a str>, found: &mut Vec<Vec<&'a str>>) -> &'a str {
    if let Some(mut rest) = text.trim_start().strip_prefix('{') {
        while !rest.trim_start().starts_with('}') {
            rest = read_paths(rest, path.clone(), found);
            // Skips `*` and `as other`.
            let Some(end) = rest.find([',', '}']) else { return "" };
            rest = rest[end..].trim_start_matches(',');
        }
        return &rest.trim_start()[1..];
    }
    let (name, rest) = first_name(text);
    match name {
        "crate" => path.clear(),
        "super" => path.truncate(path.len().saturating_sub(1)),
        "self" | "" => {}
        name => path.push(name),
    }
    if let Some(rest) = rest.strip_prefix("::") {
        return read_paths(rest, path, found);
    }
    found.push(path);
    rest
}

/// Splits a text into its first name, which may be empty, and the rest.
fn first_name(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len());
    (&text[..end], text[end..].trim_start())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(text: &str) -> Vec<String> {
        let file = Source::new("node/src/a/b.rs", text);
        imports(&file, &["a", "b"]).iter().map(|import| import.path.join("::")).collect()
    }

    #[test]
    fn nested_renamed_and_relative_paths_are_resolved() {
        assert_eq!(paths("use crate::{c::{self, D as E}, f::*,\n g,\n};"), ["c", "c::D", "f", "g"]);
        assert_eq!(paths("fn f() { super::super::c::run::<u8>(); }"), ["c::run"]);
        assert_eq!(paths("mod inner { use super::C; }\nuse super::D;"), ["a::b::C", "a::D"]);
    }

    #[test]
    fn comments_visibilities_and_tests_import_nothing() {
        let text = "// crate::c\npub(in crate::a) struct A(pub(super) u8);\n\
                    #[cfg(test)]\nmod tests { use crate::c; }";
        assert!(paths(text).is_empty());
    }
}
