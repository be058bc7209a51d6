//! Checks that the files exist which the Markdown pages link to or name.

use super::source::{Source, line_of};
use super::tree::Tree;

/// Endings of the files that are checked. The tree has no pictures and no generated files.
const CHECKED: &[&str] = &[".md", ".rs"];

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let mut violations = Vec::new();
    // Pages of a release are never changed.
    let is_page =
        |file: &&Source| file.path.ends_with(".md") && !file.path.starts_with("released/");
    for page in tree.all().filter(is_page) {
        let lost_links = between(&page.text, "](", &[')', '#'])
            .filter(|(_, link)| tree.get(&resolved(&page.path, link)).is_none());
        // A page may leave out the folders that it has just named.
        let lost_names = between(&page.text, "`", &['`']).filter(|(_, name)| {
            let end = format!("/{name}");
            !tree.all().any(|file| file.path == *name || file.path.ends_with(&end))
        });
        violations.extend(lost_links.chain(lost_names).map(|(at, path)| {
            let line = line_of(&page.text, at);
            format!("{}:{line}: there is no {path}: write its present path", page.path)
        }));
    }
    violations
}

/// Finds the paths of checked files between `open` and one of `ends`, with their positions.
fn between<'a>(
    text: &'a str,
    open: &'a str,
    ends: &'a [char],
) -> impl Iterator<Item = (usize, &'a str)> {
    text.match_indices(open).filter_map(move |(at, _)| {
        let (path, _) = text[at + open.len()..].split_once(ends)?;
        let is_path = path.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c));
        (is_path && CHECKED.iter().any(|end| path.ends_with(end))).then_some((at, path))
    })
}

/// Returns the path from the root of the project to the target of a relative link.
fn resolved(page: &str, link: &str) -> String {
    let mut names: Vec<&str> = page.split('/').collect();
    names.pop();
    for name in link.split('/').filter(|name| *name != ".") {
        if name != ".." || names.pop().is_none() {
            names.push(name);
        }
    }
    names.join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn link_or_name_of_a_missing_file_is_reported() {
        let page = "[a](../b.md#top), `node/src/c.rs`, `c.rs`, [d](https://example.org/d.md)\n\
                    [a](b.md), `raft/src/c.rs`";
        let tree = Tree::of(&[("docs/use/a.md", page), ("docs/b.md", ""), ("node/src/c.rs", "")]);
        let expected = [
            "docs/use/a.md:2: there is no b.md: write its present path",
            "docs/use/a.md:2: there is no raft/src/c.rs: write its present path",
        ];
        assert_eq!(check(&tree), expected);
    }
}
