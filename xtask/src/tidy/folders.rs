//! Checks that no folder of `node` or `raft` has more source files than a reader can survey.

use std::collections::BTreeMap;

use super::tree::Tree;

/// Folders that the limit applies to, with all folders below them.
const CHECKED: &[&str] = &["node/", "raft/"];
/// Maximum number of Rust files directly in one folder.
const MOST_FILES: usize = 40;

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let checked = tree.rust().filter(|file| CHECKED.iter().any(|it| file.path.starts_with(it)));
    for (folder, _) in checked.filter_map(|file| file.path.rsplit_once('/')) {
        *counts.entry(folder).or_default() += 1;
    }
    counts.retain(|_, files| *files > MOST_FILES);
    let violation = |(folder, files)| {
        format!("{folder} has {files} source files, more than {MOST_FILES}: group them by subject")
    };
    counts.into_iter().map(violation).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folder_is_reported_from_its_41st_own_file() {
        let files = |folder: &'static str, count| {
            (0..count).map(move |number| (format!("{folder}/f{number}.rs"), String::new()))
        };
        let tree = Tree::new(files("node/src", 40).chain(files("node/src/http", 41)));
        let expected = "node/src/http has 41 source files, more than 40: group them by subject";
        assert_eq!(check(&tree), [expected]);
    }
}
