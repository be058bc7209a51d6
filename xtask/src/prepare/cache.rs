//! Cache of built libraries in the user's folder: one folder for each version, compiler and set of
//! flags.
//!
//! A folder is created under another name and then renamed, so it is always complete. Only one
//! process builds at a time. A second one waits and uses the result.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

pub(crate) const LIBRARY: &str = "librocksdb.a";

/// Root of the cache: `$XDG_CACHE_HOME/fd` or `~/.cache/fd`.
pub(crate) fn root() -> Result<PathBuf> {
    let set = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty());
    let cache = set("XDG_CACHE_HOME").map(PathBuf::from);
    let cache = cache.or_else(|| set("HOME").map(|home| PathBuf::from(home).join(".cache")));
    let root = cache.context("neither XDG_CACHE_HOME nor HOME is set")?.join("fd");
    // The linker gets this path and may run in any folder, so it must be absolute.
    std::path::absolute(&root).with_context(|| format!("cannot resolve {}", root.display()))
}

/// Name of the library's folder. It depends on everything that affects the library.
pub(crate) fn key(version: &str, compiler: &str, flags: &[String]) -> String {
    // The metadata after the plus repeats the version.
    let version = version.split('+').next().unwrap_or(version);
    let parts = [compiler.lines().next().unwrap_or_default(), std::env::consts::ARCH];
    let parts = parts.into_iter().chain(flags.iter().map(String::as_str));
    let text = parts.collect::<Vec<_>>().join("\n");
    format!("{version}-{:016x}", fnv1a(text.as_bytes()))
}

/// Returns the cached folder for `key`, if it exists.
pub(crate) fn existing(key: &str) -> Option<PathBuf> {
    let folder = place(&root().ok()?, key);
    folder.join(LIBRARY).is_file().then_some(folder)
}

fn place(root: &Path, key: &str) -> PathBuf {
    root.join(format!("rocksdb-{key}"))
}

/// Returns the cached folder for `key`. If it does not exist, `build` fills it first.
pub(crate) fn folder(key: &str, build: impl FnOnce(&Path) -> Result<()>) -> Result<PathBuf> {
    folder_in(&root()?, key, build)
}

fn folder_in(root: &Path, key: &str, build: impl FnOnce(&Path) -> Result<()>) -> Result<PathBuf> {
    let folder = place(root, key);
    if folder.join(LIBRARY).is_file() {
        return Ok(folder);
    }
    fs::create_dir_all(root).with_context(|| format!("cannot create {}", root.display()))?;
    let lock = File::create(root.join("lock")).context("cannot create the lock file")?;
    if lock.try_lock().is_err() {
        eprintln!("xtask: somebody else builds RocksDB just now, waiting");
        lock.lock().context("cannot lock the cache")?;
    }
    if folder.join(LIBRARY).is_file() {
        return Ok(folder);
    }
    // Removes the files of a build that was killed, and a folder without its library.
    let aside = root.join(format!("building-{key}"));
    for leftover in [&aside, &folder] {
        if leftover.exists() {
            fs::remove_dir_all(leftover)?;
        }
    }
    fs::create_dir(&aside)?;
    let built = build(&aside).and_then(|()| Ok(fs::rename(&aside, &folder)?));
    if built.is_err() {
        // An error here is ignored, because `built` already contains the reason. The next run
        // removes the files.
        let _ = fs::remove_dir_all(&aside);
    }
    built.map(|()| folder)
}

/// Calculates a hash that is the same with all compilers and versions, unlike that of the standard
/// library.
fn fnv1a(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scratch(name: &str) -> PathBuf {
        let path = std::env::temp_dir().join(format!("xtask-cache-{name}-{}", std::process::id()));
        fs::create_dir_all(&path).expect("a writable temporary folder");
        path
    }

    #[test]
    fn library_is_built_once_and_then_taken_from_the_cache() {
        let root = scratch("once");
        let build = |folder: &Path| Ok(fs::write(folder.join(LIBRARY), "!<arch>\n")?);
        let built = folder_in(&root, "k", build).expect("the build succeeds");
        assert!(built.join(LIBRARY).is_file());
        let again = folder_in(&root, "k", |_: &Path| panic!("it is there already"));
        assert_eq!(again.expect("found"), built);
        fs::remove_dir_all(root).expect("a writable temporary folder");
    }

    #[test]
    fn failed_build_leaves_no_files() {
        let root = scratch("failed");
        let failed = folder_in(&root, "k", |_| anyhow::bail!("no compiler"));
        assert!(failed.is_err());
        assert!(!root.join("rocksdb-k").exists() && !root.join("building-k").exists());
        fs::remove_dir_all(root).expect("a writable temporary folder");
    }

    #[test]
    fn cache_key_depends_on_library_version_compiler_and_flags() {
        let flags = ["-O2".to_owned()];
        let base = key("0.19.0+11.8.1", "g++ 12.2.0\nCopyright", &flags);
        assert!(base.starts_with("0.19.0-"));
        assert_eq!(base, key("0.19.0+11.8.1", "g++ 12.2.0", &flags));
        assert_ne!(base, key("0.19.0+11.8.1", "g++ 13.1.0", &flags));
        assert_ne!(base, key("0.19.0+11.8.1", "g++ 12.2.0", &["-O3".to_owned()]));
    }
}
