//! Runs other programs. Every command is printed before it starts, so that it can be repeated by
//! hand.

use std::convert::Infallible;
use std::ffi::OsString;
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Command, ExitStatus};

use anyhow::{Context, Result, bail};

/// Variable and value that make the allocator of rustc use huge pages. It then needs about 7 % less
/// processor time in a virtual machine.
const HUGE_PAGES: (&str, &str) = ("MALLOC_CONF", "thp:always,metadata_thp:always");

/// Root of the workspace, which is the parent of xtask's folder.
pub(crate) fn root() -> Result<PathBuf> {
    // Cargo sets the variable for programs that it runs. The value at compile time may be that of
    // another checkout.
    let manifest = std::env::var_os("CARGO_MANIFEST_DIR")
        .unwrap_or_else(|| OsString::from(env!("CARGO_MANIFEST_DIR")));
    let root = PathBuf::from(manifest).parent().map(PathBuf::from);
    root.context("xtask is not inside a workspace")
}

/// Whether this is a run of CI.
pub(crate) fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|ci| ci == "true")
}

/// Path of the cargo that started this program, or the one in `PATH`.
pub(crate) fn cargo_path() -> String {
    std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned())
}

/// Creates a cargo command without the variables that `cargo run` has set for xtask. Some build
/// scripts run again if these variables differ from those of a plain `cargo build`.
pub(crate) fn cargo(args: &[&str]) -> Command {
    let mut command = Command::new(cargo_path());
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if ["CARGO_PKG_", "CARGO_MANIFEST_"].iter().any(|about| text.starts_with(about)) {
            command.env_remove(&name);
        }
    }
    if std::env::var_os(HUGE_PAGES.0).is_none() {
        command.env(HUGE_PAGES.0, HUGE_PAGES.1);
    }
    command.args(args);
    command
}

/// Runs a command and waits for it. A failure is an error. Without a folder of its own, it runs in
/// the root of the workspace.
pub(crate) fn check(command: &mut Command) -> Result<()> {
    let status = status(command)?;
    if !status.success() {
        bail!("`{}` failed: {status}", shown(command));
    }
    Ok(())
}

/// Replaces this process with another program, which then handles Ctrl-C itself and sets the exit
/// code.
pub(crate) fn become_program(command: &mut Command) -> Result<Infallible> {
    eprintln!("xtask: {}", shown(command));
    let error = command.current_dir(root()?).exec();
    Err(error).with_context(|| format!("cannot run `{}`", shown(command)))
}

fn status(command: &mut Command) -> Result<ExitStatus> {
    eprintln!("xtask: {}", shown(command));
    if command.get_current_dir().is_none() {
        command.current_dir(root()?);
    }
    command.status().with_context(|| format!("cannot run `{}`", shown(command)))
}

/// Whether the program exists and succeeds.
pub(crate) fn works(program: &str, args: &[&str]) -> bool {
    Command::new(program).args(args).output().is_ok_and(|output| output.status.success())
}

/// Runs a program and returns its output on stdout. Its output on stderr is shown if it fails.
pub(crate) fn output(program: &str, args: &[&str]) -> Result<String> {
    let mut command = Command::new(program);
    let output = command.args(args).current_dir(root()?).output();
    let output = output.with_context(|| format!("cannot run `{}`", shown(&command)))?;
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        bail!("`{}` failed: {said}", shown(&command));
    }
    String::from_utf8(output.stdout).context("a program printed something that is no text")
}

/// Returns a command as a person would type it.
pub(crate) fn shown(command: &Command) -> String {
    let program = std::path::Path::new(command.get_program()).file_name();
    let parts = program.into_iter().chain(command.get_args());
    parts.map(|part| part.to_string_lossy().into_owned()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_cargo_does_not_inherit_the_variables_that_cargo_set_for_xtask() {
        let command = cargo(&["build"]);
        // Cargo has set this variable for the test as well.
        assert!(command.get_envs().any(|it| it == ("CARGO_PKG_NAME".as_ref(), None)));
    }
}
