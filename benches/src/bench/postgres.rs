//! Finds and runs the programs of Debian's PostgreSQL.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use rustix::process::geteuid;
use tokio::process::Command;

/// Folder in which Debian installs each version.
const VERSIONS: &str = "/usr/lib/postgresql";
/// User of the Debian package. PostgreSQL does not run as root.
const USER: &str = "postgres";

/// Folder with the programs of the newest version that has this file.
pub(super) fn programs(file: &str, packages: &str) -> Result<PathBuf> {
    let versions = std::fs::read_dir(VERSIONS).into_iter().flatten().flatten();
    let complete = versions.map(|it| it.path()).filter(|it| it.join(file).is_file());
    let newest = complete.max().map(|folder| folder.join("bin"));
    newest.with_context(|| format!("Debian's {packages} must be installed"))
}

/// Returns the command line that runs a PostgreSQL program. If the caller is root, it runs as
/// another user.
pub(super) fn command(program: &Path) -> Vec<String> {
    let mut words = Vec::new();
    if geteuid().is_root() {
        // The change of the user cancels the signal that `Launch::leashed` has requested.
        let other = ["setpriv", "--reuid", USER, "--regid", USER, "--clear-groups"];
        let other = other.into_iter().chain(["--pdeathsig", "KILL", "--"]);
        words.extend(other.map(str::to_owned));
    }
    words.push(program.display().to_string());
    words
}

/// Runs a command to its end.
pub(super) async fn run(words: &[String]) -> Result<()> {
    let (program, args) = words.split_first().context("a command has a program")?;
    let output = Command::new(program).args(args).kill_on_drop(true).output().await;
    let output = output.with_context(|| format!("cannot run {program}"))?;
    let said = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "`{}` failed: {said}", words.join(" "));
    Ok(())
}

/// Gives a folder to the user of [`command`].
pub(super) async fn hand_over(folder: &Path) -> Result<()> {
    let words = ["chown", "-R", &format!("{USER}:"), &folder.display().to_string()];
    if geteuid().is_root() { run(&words.map(str::to_owned)).await } else { Ok(()) }
}
