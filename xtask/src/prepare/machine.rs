//! Requirements of the build: a C++ compiler, and libclang for the bindings.
//!
//! Missing ones are installed if possible (as root on Debian). Otherwise the command for installing
//! them is shown, so that the build does not fail only after several minutes.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

use crate::{debian, run};

/// Folders in which common distributions install libclang. `LIBCLANG_PATH` is searched as well.
const LIBRARY_FOLDERS: &[&str] = &[
    "/usr/lib",
    "/usr/lib64",
    "/usr/local/lib",
    "/usr/lib/x86_64-linux-gnu",
    "/usr/lib/aarch64-linux-gnu",
];

/// Returns the C++ compiler that build scripts of the crates would choose.
fn compiler() -> String {
    std::env::var("CXX").unwrap_or_else(|_| "c++".to_owned())
}

/// Returns the compilers to try for RocksDB, in order. Clang needs two thirds of the time of GCC.
pub(crate) fn rocksdb_compilers() -> Vec<String> {
    let clang = std::env::var_os("CXX").is_none().then(|| "clang++".to_owned());
    clang.into_iter().chain([compiler()]).collect()
}

/// Installs missing requirements, or explains how to install them.
pub(crate) fn check() -> Result<()> {
    let missing = missing();
    if missing.is_empty() {
        return Ok(());
    }
    let lacking = missing.join(" ");
    // Clang is not required, but it shortens the build.
    let wanted = [&missing[..], &["clang"]].concat();
    let packages = wanted.join(" ");
    if debian::may_install() {
        eprintln!("xtask: installing {packages}");
        debian::install(&wanted)?;
        if self::missing().is_empty() {
            return Ok(());
        }
    }
    bail!(
        "this machine lacks: {lacking}\n\
         Debian, Ubuntu:  sudo apt-get install {packages}\n\
         Fedora:          sudo dnf install gcc-c++ clang clang-devel\n\
         Arch:            sudo pacman -S gcc clang\n\
         A libclang elsewhere is found through LIBCLANG_PATH, a compiler through CXX."
    );
}

/// Debian packages of the missing requirements.
fn missing() -> Vec<&'static str> {
    let mut missing = Vec::new();
    if !run::works(&compiler(), &["--version"]) {
        missing.push("g++");
    }
    if !library_folders().iter().any(|folder| holds_libclang(folder)) {
        missing.push("libclang-dev");
    }
    missing
}

fn library_folders() -> Vec<PathBuf> {
    let mut folders: Vec<PathBuf> =
        std::env::var_os("LIBCLANG_PATH").map(PathBuf::from).into_iter().collect();
    folders.extend(LIBRARY_FOLDERS.iter().map(PathBuf::from));
    // Debian has a folder for each version, for example `/usr/lib/llvm-14/lib`.
    let versions = fs::read_dir("/usr/lib").into_iter().flatten().flatten();
    let llvm = versions.filter(|entry| entry.file_name().to_string_lossy().starts_with("llvm"));
    folders.extend(llvm.map(|entry| entry.path().join("lib")));
    folders
}

fn holds_libclang(folder: &Path) -> bool {
    // `LIBCLANG_PATH` can also be the path of the file itself.
    if folder.is_file() {
        return true;
    }
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.into_iter().any(|entry| is_libclang(&entry.file_name().to_string_lossy()))
}

/// Whether a file is libclang: `libclang.so`, `libclang-14.so` or `libclang.so.1`, but not the C++
/// library `libclang-cpp.so`.
fn is_libclang(name: &str) -> bool {
    let Some(rest) = name.strip_prefix("libclang") else { return false };
    let version = |text: &str| text.chars().all(|c| c.is_ascii_digit() || c == '.');
    let Some((before, after)) = rest.split_once(".so") else { return false };
    version(before.strip_prefix('-').unwrap_or(before)) && version(after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn libclang_is_distinguished_from_similar_libraries() {
        for name in ["libclang.so", "libclang-14.so", "libclang.so.1", "libclang-14.so.14.0.6"] {
            assert!(is_libclang(name), "{name}");
        }
        for name in ["libclang-cpp.so.14", "libclangAST.a", "libclang.a", "libLLVM.so"] {
            assert!(!is_libclang(name), "{name}");
        }
    }
}
