//! Checks that no folder has more source files than a reader can survey.

use std::collections::BTreeMap;

use super::tree::Tree;

/// Folders of files that programs write: the built apps, and expected results of fault tests.
const GENERATED: &[&str] = &["web/dist/", "jepsen-style-tests/goldens/"];
/// Maximum number of files directly in one folder.
const MOST_FILES: usize = 40;

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let checked = tree.all().filter(|file| !GENERATED.iter().any(|it| file.path.starts_with(it)));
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
            (0..count).map(move |number| (format!("{folder}/f{number}.ts"), String::new()))
        };
        let all =
            files("web/src", 40).chain(files("web/src/ui", 41)).chain(files("web/dist/a", 41));
        let tree = Tree::new(all);
        let expected = "web/src/ui has 41 source files, more than 40: group them by subject";
        assert_eq!(check(&tree), [expected]);
    }
}
