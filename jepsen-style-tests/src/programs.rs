//! Programs of a city. They are built in the same folder as this one.

use anyhow::{Context, Result, ensure};
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::{PoisonError, RwLock};

/// Sets another `fdnode` program for all later clusters of this process.
pub fn use_fdnode(program: PathBuf) {
    *FDNODE.write().unwrap_or_else(PoisonError::into_inner) = Some(program);
}

static FDNODE: RwLock<Option<PathBuf>> = RwLock::new(None);

/// Path of `fdnode`.
///
/// # Errors
/// If it is not built.
pub fn fdnode() -> Result<PathBuf> {
    match &*FDNODE.read().unwrap_or_else(PoisonError::into_inner) {
        Some(program) => Ok(program.clone()),
        None => built("fdnode"),
    }
}

/// Finds a built program in the folder of this executable or above it, since cargo puts tests into
/// `build/CRATE/HASH/out`.
///
/// # Errors
/// If it is not built.
pub fn built(name: &str) -> Result<PathBuf> {
    let own = std::env::current_exe().context("where am I?")?;
    let folders = own.ancestors().skip(1).take(5);
    let found = folders.map(|folder| folder.join(name)).find(|path| path.is_file());
    found.with_context(|| {
        format!("{name} is not built beside {}: run `cargo xtask test`", own.display())
    })
}

/// Runs `fdctl` with these arguments and environment variables. Returns its output.
///
/// # Errors
/// If `fdctl` fails. The error contains its messages.
pub async fn fdctl(args: &[&str], env: &[(&str, &str)]) -> Result<String> {
    let mut command = tokio::process::Command::new(built("fdctl")?);
    command.args(args).envs(env.iter().copied()).stdin(Stdio::null()).kill_on_drop(true);
    let output = command.output().await.context("cannot run fdctl")?;
    let said = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "`fdctl {}`: {}\n{said}", args.join(" "), output.status);
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}
