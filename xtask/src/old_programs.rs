//! Programs of an earlier commit, for `cargo xtask chaos upgrade --from COMMIT`. They are built
//! once, with the debug profile, into `released/COMMIT` in the user's cache.

use std::ffi::OsString;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::prepare::{self, cache};
use crate::run;

const FROM: &str = "--from";
/// Length of the abbreviated commit id that names a folder.
const ID_LETTERS: usize = 8;
const NODE: &str = "fdnode";
/// Programs that are kept beside the node, if the commit has them.
const OTHERS: [&str; 5] = ["fdsandbox", "fdctl", "fddirectory", "fdload", "fdchaos"];

/// Returns the arguments of `fdchaos`, with a folder of programs in place of a commit.
pub(crate) fn resolve_from(args: &[&str]) -> Result<Vec<OsString>> {
    replace_from(args, folder_of)
}

fn replace_from(args: &[&str], folder_of: fn(&str) -> Result<PathBuf>) -> Result<Vec<OsString>> {
    let mut words: Vec<OsString> = Vec::new();
    for arg in args {
        if let Some((FROM, value)) = arg.split_once('=') {
            words.extend([FROM.into(), folder_of(value)?.into()]);
        } else if words.last().is_some_and(|last| last == FROM) {
            words.push(folder_of(arg)?.into());
        } else {
            words.push(arg.into());
        }
    }
    Ok(words)
}

/// Returns `from` if it is a folder, and otherwise the folder with the programs of that commit.
fn folder_of(from: &str) -> Result<PathBuf> {
    if run::root()?.join(from).is_dir() {
        return Ok(from.into());
    }
    let released = cache::root()?.join("released");
    // A shallow clone does not know the commit, but can use programs that were built before.
    if released.join(from).join(NODE).is_file() {
        return Ok(released.join(from));
    }
    let revision = format!("{from}^{{commit}}");
    let commit = run::output("git", &["rev-parse", "--verify", "--end-of-options", &revision]);
    let commit =
        commit.ok().with_context(|| format!("`{from}` is neither a folder nor a commit"))?;
    let folder = released.join(commit.get(..ID_LETTERS).context("git printed no commit id")?);
    fs::create_dir_all(&released).with_context(|| released.display().to_string())?;
    let lock = File::create(released.join("lock")).context("cannot create the lock file")?;
    lock.lock().context("cannot lock the released programs")?;
    if !folder.join(NODE).is_file() {
        eprintln!("xtask: building the programs of {from} into {}, once", folder.display());
        build(commit.trim(), &folder)?;
    }
    Ok(folder)
}

/// Builds a commit in a checkout of its own. An interrupted build continues where it stopped.
fn build(commit: &str, folder: &Path) -> Result<()> {
    let checkout = folder.join("checkout");
    fs::create_dir_all(&checkout).with_context(|| checkout.display().to_string())?;
    let sources = checkout.join("sources.tar");
    run::check(Command::new("git").args(["archive", "--output"]).arg(&sources).arg(commit))?;
    run::check(Command::new("tar").arg("-xf").arg(&sources).current_dir(&checkout))?;
    run::check(&mut prepare::cargo_in(&checkout, &["xtask", "prepare"]))?;
    let mut cargo = prepare::cargo_in(&checkout, &["build", "--locked", "--workspace", "--bins"]);
    run::check(cargo.env("FD_COMMIT", commit))?;
    let built = checkout.join("target/debug");
    // The node comes last, because it shows that the folder is complete.
    for name in OTHERS.into_iter().filter(|name| built.join(name).is_file()).chain([NODE]) {
        fs::rename(built.join(name), folder.join(name))
            .with_context(|| format!("cannot keep {name}"))?;
    }
    fs::remove_dir_all(&checkout).with_context(|| checkout.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_value_of_from_is_replaced() {
        let replaced = |args| replace_from(args, |id| Ok(Path::new("/c").join(id))).unwrap();
        assert_eq!(replaced(&["--from", "1a", "--gap", "2"]), ["--from", "/c/1a", "--gap", "2"]);
        assert_eq!(replaced(&["--from=1a", "--gap=2"]), ["--from", "/c/1a", "--gap=2"]);
    }

    #[test]
    fn folder_is_kept_and_an_unknown_name_is_rejected() {
        assert_eq!(folder_of("xtask").unwrap(), Path::new("xtask"));
        let error = folder_of("no/such/thing").unwrap_err().to_string();
        assert_eq!(error, "`no/such/thing` is neither a folder nor a commit");
    }
}
