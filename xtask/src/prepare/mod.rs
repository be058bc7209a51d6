//! Prepares the machine before cargo builds the rest.
//!
//! The C++ code of RocksDB takes most of the time of a first build. It is compiled here once,
//! several times as fast as by its crate, into the user's cache. All checkouts use it from there.
//! Release builds have a library of their own, which is fully optimized. If this fails, cargo
//! builds RocksDB from the crate, which is slower but works too.

pub(crate) mod cache;
mod first_build;
mod machine;
mod rarely_run;
mod recipe;
mod unity;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, bail};

use self::recipe::Variant;
use crate::build::Profile;
use crate::metadata::Metadata;
use crate::run;

/// Variable with the folder of a RocksDB library that is already built. The build script of
/// librocksdb-sys reads it.
const LIB_DIR: &str = "ROCKSDB_LIB_DIR";
/// Environment variable that tells the build script of librocksdb-sys to link RocksDB statically.
const STATIC: &str = "ROCKSDB_STATIC";
/// Variable that makes that build script compile RocksDB, even if [`LOCAL_CONFIG`] names a library.
const COMPILE: &str = "ROCKSDB_COMPILE";

/// Cargo's variable that turns incremental compilation on or off.
const INCREMENTAL: &str = "CARGO_INCREMENTAL";

/// Configuration that contains the path of the library for a plain `cargo build`.
/// `.cargo/config.toml` includes it. It is not in git.
const LOCAL_CONFIG: &str = ".cargo/local.toml";

/// Proof that the machine can build the workspace, with the settings for cargo.
#[derive(Debug)]
pub(crate) struct BuildSetup {
    /// Folder with the prepared library `librocksdb.a`. If `None`, the crate builds its own.
    rocksdb: Option<PathBuf>,
    /// Whether the compiler may save its state for builds after an edit.
    incremental: bool,
    profile: Profile,
}

impl BuildSetup {
    /// Creates a cargo command that links the prepared library.
    pub(crate) fn cargo(&self, args: &[&str]) -> Command {
        let mut command = run::cargo(args);
        if !self.incremental && std::env::var_os(INCREMENTAL).is_none() {
            command.env(INCREMENTAL, "0");
        }
        match &self.rocksdb {
            Some(folder) => command.env(LIB_DIR, folder).env(STATIC, "1"),
            None if self.profile == Profile::Debug => {
                command.env_remove(LIB_DIR).env_remove(STATIC)
            }
            None => command.env(COMPILE, "1"),
        };
        command
    }
}

/// Creates a cargo command for a single build of another checkout, which may need another version
/// of RocksDB.
pub(crate) fn cargo_in(checkout: &Path, args: &[&str]) -> Command {
    let mut command = run::cargo(args);
    command.current_dir(checkout).env("CARGO_TARGET_DIR", checkout.join("target"));
    command.env_remove(LIB_DIR).env_remove(STATIC).env(INCREMENTAL, "0");
    command
}

/// Prepares the machine for a debug build.
pub(crate) fn prepare() -> Result<BuildSetup> {
    prepare_for(Profile::Debug)
}

/// Checks the machine and prepares the library for this profile. Takes a tenth of a second if
/// nothing has to be done.
pub(crate) fn prepare_for(profile: Profile) -> Result<BuildSetup> {
    machine::check()?;
    let (root, graph) = (run::root()?, Metadata::resolved()?);
    let incremental = !run::is_ci() && first_build::is_over(&root, &graph.target_directory()?)?;
    if let Some(folder) = set_by_the_user()? {
        eprintln!("xtask: using the RocksDB of {LIB_DIR}={}", folder.display());
        return Ok(BuildSetup { rocksdb: Some(folder), incremental, profile });
    }
    let variant = match profile {
        Profile::Debug => Variant::QuickToCompile,
        Profile::Release | Profile::Optimized => Variant::FullyOptimized,
    };
    let rocksdb = match library(&graph, variant) {
        Ok(folder) => folder,
        Err(why) => {
            eprintln!("xtask: cargo builds RocksDB itself, which takes long: {why:#}");
            None
        }
    };
    if profile == Profile::Debug {
        write_local_config(&root.join(LOCAL_CONFIG), rocksdb.as_deref())?;
    }
    Ok(BuildSetup { rocksdb, incremental, profile })
}

/// Returns the folder of a RocksDB library that the user has chosen. It has priority. Cargo also
/// passes the path of the library that xtask has built, which is ignored here.
fn set_by_the_user() -> Result<Option<PathBuf>> {
    let Some(folder) = std::env::var_os(LIB_DIR).map(PathBuf::from) else { return Ok(None) };
    Ok((!folder.starts_with(cache::root()?)).then_some(folder))
}

/// Returns the folder of the prepared RocksDB library. It is built first if it does not exist.
/// `None` if no package needs it.
fn library(graph: &Metadata, variant: Variant) -> Result<Option<PathBuf>> {
    let Some((version, rocksdb)) = graph.package("librocksdb-sys")? else { return Ok(None) };
    let (_, lz4) = graph.package("lz4-sys")?.context("RocksDB is built without lz4-sys")?;
    let features = graph.features("librocksdb-sys");
    let sources = recipe::Sources { version, features, rocksdb, lz4 };
    sources.check()?;

    let contents = recipe::Sources::contents(variant);
    let with_key = |compiler: String| {
        let version = run::output(&compiler, &["--version"]).ok()?;
        Some((compiler, cache::key(&sources.version, &version, &contents)))
    };
    let compilers: Vec<_> = machine::rocksdb_compilers().into_iter().filter_map(with_key).collect();
    if let Some(folder) = compilers.iter().find_map(|(_, key)| cache::existing(key)) {
        return Ok(Some(folder));
    }
    for (compiler, key) in &compilers {
        match cache::folder(key, |building| build_library(&sources, variant, compiler, building)) {
            Ok(folder) => return Ok(Some(folder)),
            Err(why) => eprintln!("xtask: cannot build RocksDB with {compiler}: {why:#}"),
        }
    }
    bail!("the shorter build failed")
}

fn build_library(
    sources: &recipe::Sources,
    variant: Variant,
    compiler: &str,
    folder: &Path,
) -> Result<()> {
    eprintln!("xtask: building RocksDB {} with {compiler}, once for this machine", sources.version);
    let started = Instant::now();
    let flags = sources.flags();
    let objects = folder.join("objects");
    fs::create_dir(&objects)?;
    let build = unity::Build { compiler, flags: &flags, folder: &objects };
    build.archive(&sources.parts(variant)?, &folder.join(cache::LIBRARY))?;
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
