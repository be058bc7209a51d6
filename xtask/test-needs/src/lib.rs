//! Finds programs and files that a test needs from outside the repository, and skips the test if
//! one is missing. Only tests use this crate.

mod s3;

pub use s3::{S3Program, S3Server};

use std::fmt::Display;
use std::io::Write;
use std::path::PathBuf;

/// Marks the running test as skipped. The test must then return.
///
/// `cargo xtask test` looks for the printed line, and lists the test with this reason instead of
/// counting it as passed. In CI that fails the run, unless `xtask/src/skips.rs` expects it.
pub fn skip(why: impl Display) {
    // `cargo test` would hide the output of `eprintln!`.
    let line = format!("\nTEST SKIPPED: {why}\n");
    std::io::stderr().write_all(line.as_bytes()).expect("a test can write to stderr");
}

/// Finds a program in `PATH`, or among those that `cargo xtask peers` has unpacked. Skips the test
/// and returns `None` if it is missing.
pub fn program(name: &str) -> Option<PathBuf> {
    let path = variable("PATH").unwrap_or_default();
    let folders = std::env::split_paths(&path).chain(peers().map(|peers| peers.join("bin")));
    let why = format!("no {name} in PATH or among the programs of `cargo xtask peers`");
    file_or_skip(folders.map(|folder| folder.join(name)), &why)
}

/// Finds a program in a Python environment of `cargo xtask peers`. Skips the test and returns
/// `None` if the environment is missing or incomplete.
pub fn python_program(environment: &str, name: &str) -> Option<PathBuf> {
    installed_file(environment, &format!("bin/{name}"))
}

/// Finds a file among the Python, npm or conda packages of `cargo xtask peers`. Skips the test and
/// returns `None` if they are missing or incomplete.
pub fn installed_file(environment: &str, path: &str) -> Option<PathBuf> {
    let folder = peers().map(|peers| peers.join(environment));
    let complete = folder.filter(|folder| folder.join("installed").is_file());
    let why = format!("no {environment}: `cargo xtask peers` installs it");
    file_or_skip(complete.map(|folder| folder.join(path)), &why)
}

/// Finds an extract of OpenStreetMap in the folder `FD_OSM_DIR`. Skips the test and returns `None`
/// if it is missing.
pub fn osm_extract(file: &str) -> Option<PathBuf> {
    let why = format!("no {file} in FD_OSM_DIR");
    file_or_skip(variable("FD_OSM_DIR").map(|folder| folder.join(file)), &why)
}

fn file_or_skip(paths: impl IntoIterator<Item = PathBuf>, why: &str) -> Option<PathBuf> {
    let found = paths.into_iter().find(|path| path.is_file());
    if found.is_none() {
        skip(why);
    }
    found
}

fn peers() -> Option<PathBuf> {
    let cache = variable("XDG_CACHE_HOME").or_else(|| Some(variable("HOME")?.join(".cache")));
    Some(cache?.join("fd/peers"))
}

fn variable(name: &str) -> Option<PathBuf> {
    std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
}
