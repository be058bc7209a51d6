//! Decides when builds become incremental.
//!
//! Saving the compiler's state makes a crate's first build half as long again, and only helps
//! after an edit. Switching it on compiles the crates of the workspace again. So the first build
//! lasts until a source changes: the demo and the tests of a fresh clone share it.

use std::fs::{self, File};
use std::path::Path;
use std::time::SystemTime;

use anyhow::{Context, Result};

/// File in the target folder whose date is the beginning of the first build.
const STAMP: &str = "first-build";
/// Folders without sources of the workspace.
const NOT_SOURCES: &[&str] = &[".git", "node_modules", "target"];

/// Whether a Rust source below `root` has changed since the first call for this target folder.
pub(super) fn is_over(root: &Path, target: &Path) -> Result<bool> {
    let stamp = target.join(STAMP);
    if let Ok(began) = modified(&stamp) {
        return Ok(has_newer_source(root, target, began));
    }
    let created = fs::create_dir_all(target).and_then(|()| File::create(&stamp));
    created.with_context(|| format!("cannot write {}", stamp.display()))?;
    Ok(false)
}

fn has_newer_source(folder: &Path, target: &Path, than: SystemTime) -> bool {
    fs::read_dir(folder).into_iter().flatten().flatten().any(|entry| {
        let path = entry.path();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            let left_out = path == target || NOT_SOURCES.iter().any(|name| path.ends_with(name));
            return !left_out && has_newer_source(&path, target, than);
        }
        path.extension().is_some_and(|it| it == "rs") && modified(&path).is_ok_and(|at| at > than)
    })
}

fn modified(path: &Path) -> std::io::Result<SystemTime> {
    fs::metadata(path)?.modified()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn first_build_lasts_until_a_source_changes() {
        let root = std::env::temp_dir().join(format!("xtask-first-{}", std::process::id()));
        let target = root.join("built");
        fs::create_dir_all(root.join("src")).unwrap();
        fs::write(root.join("src/lib.rs"), "").unwrap();
        let later = SystemTime::now() + Duration::from_secs(3_600);
        let edit = |name| File::create(root.join(name)).unwrap().set_modified(later).unwrap();
        assert!(!is_over(&root, &target).unwrap());
        edit("built/generated.rs");
        edit("README.md");
        assert!(!is_over(&root, &target).unwrap());
        edit("src/lib.rs");
        assert!(is_over(&root, &target).unwrap());
        fs::remove_dir_all(root).unwrap();
    }
}
