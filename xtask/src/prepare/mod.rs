//! Prepares the machine before cargo builds the rest.
//!
//! The C++ code of RocksDB takes most of the time of a first build. It is compiled here once,
//! several times as fast as by its crate, into the user's cache. All profiles and checkouts use it
//! from there. If this fails, cargo builds RocksDB from the crate, which is slower but works too.

pub(crate) mod cache;
pub(crate) mod machine;
mod rarely_run;
mod recipe;
mod unity;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, bail};

use crate::metadata::Metadata;
use crate::run;

/// Variable with the folder of a RocksDB library that is already built. The build script of
/// librocksdb-sys reads it.
const LIB_DIR: &str = "ROCKSDB_LIB_DIR";
/// Environment variable that tells the build script of librocksdb-sys to link RocksDB statically.
const STATIC: &str = "ROCKSDB_STATIC";

/// Cargo's variable that turns incremental compilation on or off.
const INCREMENTAL: &str = "CARGO_INCREMENTAL";

/// `-D warnings` in the format in which clippy's compiler reads it from the environment.
const DENY_WARNINGS: &str = "-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__";

/// Configuration that contains the path of the library for a plain `cargo build`.
/// `.cargo/config.toml` includes it. It is not in git.
const LOCAL_CONFIG: &str = ".cargo/local.toml";

/// Proof that the machine can build the workspace, with the settings for cargo.
#[derive(Debug)]
pub(crate) struct BuildSetup {
    /// Folder with the prepared library `librocksdb.a`. If `None`, the crate builds its own.
    rocksdb: Option<PathBuf>,
    /// Path of clippy's compiler, if lints are checked.
    clippy: Option<PathBuf>,
}

impl BuildSetup {
    /// Compiles the workspace with clippy, so that lints need no separate build. Warnings become
    /// errors. `cargo clippy` passes its compiler to `cargo check` in the same way.
    pub(crate) fn with_lints(mut self) -> Result<Self> {
        let sysroot = run::output("rustc", &["--print", "sysroot"])?;
        // tidy: allow(words) the name of a program of Rust
        let clippy = Path::new(sysroot.trim()).join("bin/clippy-driver");
        if !clippy.is_file() {
            bail!("clippy is not installed: run `rustup component add clippy`");
        }
        self.clippy = Some(clippy);
        Ok(self)
    }

    /// Whether lints are checked during the build.
    pub(crate) fn lints(&self) -> bool {
        self.clippy.is_some()
    }

    /// Creates a cargo command that links the prepared library.
    pub(crate) fn cargo(&self, args: &[&str]) -> Command {
        let mut command = run::cargo(args);
        // Saving the state for incremental builds makes a crate's first build half as long again.
        if args.contains(&"--workspace") && std::env::var_os(INCREMENTAL).is_none() {
            command.env(INCREMENTAL, "0");
        }
        if let Some(clippy) = &self.clippy {
            command.env("RUSTC_WORKSPACE_WRAPPER", clippy).env("CLIPPY_ARGS", DENY_WARNINGS);
        }
        match &self.rocksdb {
            Some(folder) => command.env(LIB_DIR, folder).env(STATIC, "1"),
            None => command.env_remove(LIB_DIR).env_remove(STATIC),
        };
        command
    }
}

/// Checks the machine and prepares the library. Takes a tenth of a second if nothing has to be
/// done.
pub(crate) fn prepare() -> Result<BuildSetup> {
    machine::check()?;
    if let Some(folder) = set_by_the_user()? {
        eprintln!("xtask: using the RocksDB of {LIB_DIR}={}", folder.display());
        return Ok(BuildSetup { rocksdb: Some(folder), clippy: None });
    }
    // Continues if the manifest is invalid, because cargo could not build anything then.
    let graph = Metadata::resolved()?;
    let rocksdb = match library(&graph) {
        Ok(folder) => folder,
        Err(why) => {
            eprintln!("xtask: cargo builds RocksDB itself, which takes long: {why:#}");
            None
        }
    };
    write_local_config(&run::root()?.join(LOCAL_CONFIG), rocksdb.as_deref())?;
    Ok(BuildSetup { rocksdb, clippy: None })
}

/// Returns the folder of a RocksDB library that the user has chosen. It has priority. Cargo also
/// passes the path of the library that xtask has built, which is ignored here.
fn set_by_the_user() -> Result<Option<PathBuf>> {
    let Some(folder) = std::env::var_os(LIB_DIR).map(PathBuf::from) else { return Ok(None) };
    Ok((!folder.starts_with(cache::root()?)).then_some(folder))
}

/// Returns the folder of the prepared RocksDB library. It is built first if it does not exist.
/// `None` if no package needs it.
fn library(graph: &Metadata) -> Result<Option<PathBuf>> {
    let Some((version, rocksdb)) = graph.package("librocksdb-sys")? else { return Ok(None) };
    let (_, lz4) = graph.package("lz4-sys")?.context("RocksDB is built without lz4-sys")?;
    let features = graph.features("librocksdb-sys");
    let sources = recipe::Sources { version, features, rocksdb, lz4 };
    sources.check()?;

    let contents = recipe::Sources::contents();
    let with_key = |compiler: String| {
        let version = run::output(&compiler, &["--version"]).ok()?;
        Some((compiler, cache::key(&sources.version, &version, &contents)))
    };
    let compilers: Vec<_> = machine::rocksdb_compilers().into_iter().filter_map(with_key).collect();
    if let Some(folder) = compilers.iter().find_map(|(_, key)| cache::existing(key)) {
        return Ok(Some(folder));
    }
    for (compiler, key) in &compilers {
        match cache::folder(key, |building| build_library(&sources, compiler, building)) {
            Ok(folder) => return Ok(Some(folder)),
            Err(why) => eprintln!("xtask: cannot build RocksDB with {compiler}: {why:#}"),
        }
    }
    bail!("the shorter build failed")
}

fn build_library(sources: &recipe::Sources, compiler: &str, folder: &Path) -> Result<()> {
    eprintln!("xtask: building RocksDB {} with {compiler}, once for this machine", sources.version);
    let started = Instant::now();
    let flags = sources.flags();
    let objects = folder.join("objects");
    fs::create_dir(&objects)?;
    let build = unity::Build { compiler, flags: &flags, folder: &objects };
    build.archive(&sources.parts()?, &folder.join(cache::LIBRARY))?;
    fs::remove_dir_all(&objects)?;
    eprintln!("xtask: RocksDB is ready after {} s", started.elapsed().as_secs());
    Ok(())
}

fn write_local_config(path: &Path, rocksdb: Option<&Path>) -> Result<()> {
    let text = local_config(rocksdb);
    // An unchanged file is not written again, so that its date stays the same.
    if fs::read_to_string(path).is_ok_and(|old| old == text) {
        return Ok(());
    }
    fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}

fn local_config(rocksdb: Option<&Path>) -> String {
    let head = "# Written by `cargo xtask prepare` for this machine.\n";
    let Some(folder) = rocksdb else { return head.to_owned() };
    // A literal string, in which TOML has no escapes.
    format!("{head}[env]\n{LIB_DIR} = '{}'\n{STATIC} = \"1\"\n", folder.display())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn local_cargo_configuration_points_to_rocksdb_only_if_it_is_prebuilt() {
        let text = local_config(Some(Path::new("/c/rocksdb-1")));
        assert!(
            text.ends_with("[env]\nROCKSDB_LIB_DIR = '/c/rocksdb-1'\nROCKSDB_STATIC = \"1\"\n")
        );
        assert!(!local_config(None).contains("[env]"));
    }
}
