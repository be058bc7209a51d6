//! Installs or unpacks Debian packages. No service is enabled or started.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::prepare::cache;
use crate::run;

/// Programs with which packages enable and start their services, and the scripts that stand in for
/// them during an installation. The first two record a new service as disabled, so that a later
/// upgrade of its package does not enable it.
const STAND_INS: &[(&str, &str)] = &[
    (
        "deb-systemd-helper",
        r#"for word; do shift; [ "$word" = enable ] && word=update-state; set -- "$@" "$word"; done
exec /usr/bin/deb-systemd-helper "$@""#,
    ),
    ("update-rc.d", r#"[ "$2" != defaults ] || exec /usr/sbin/update-rc.d "$1" defaults-disabled"#),
    ("deb-systemd-invoke", "exit 0"),
    ("invoke-rc.d", "exit 0"),
    ("service", "exit 0"),
    ("systemctl", "exit 0"),
];

/// Folders in which Debian has programs, relative to the root.
const PROGRAM_FOLDERS: [&str; 4] = ["usr/sbin", "usr/bin", "sbin", "bin"];

const INSTALL: [&str; 4] = ["install", "-qq", "-y", "--no-install-recommends"];

/// Whether the user is root on a Debian system.
pub(crate) fn may_install() -> bool {
    run::output("id", &["-u"]).is_ok_and(|id| id.trim() == "0") && has_apt()
}

fn has_apt() -> bool {
    run::works("apt-get", &["--version"])
}

/// Installs packages with their dependencies on this machine.
pub(crate) fn install(packages: &[&str]) -> Result<()> {
    ensure!(may_install(), "only root on Debian installs packages");
    let stand_ins = cache::root()?.join("apt/stand-ins");
    for (name, script) in STAND_INS {
        write_script(&stand_ins.join(name), script)?;
    }
    // On a file system that forbids programs, the shell would go on to the real ones.
    let runs = Command::new(stand_ins.join("service")).status();
    runs.with_context(|| format!("cannot run programs in {}", stand_ins.display()))?;
    update(&mut Command::new("apt-get"));
    let path = format!("DPkg::Path={}:/{}", stand_ins.display(), PROGRAM_FOLDERS.join(":/"));
    let mut apt = Command::new("apt-get");
    apt.env("DEBIAN_FRONTEND", "noninteractive").args(["-o", &path]);
    run::check(apt.args(INSTALL).args(packages))
}

/// Unpacks a package into `folder`, with the dependencies that this machine lacks. Any user can do
/// so. No script of a package runs.
pub(crate) fn unpack(package: &str, folder: &Path) -> Result<()> {
    ensure!(has_apt(), "this machine has no apt-get: put the program into PATH");
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| folder.display().to_string())?;
    }
    // Only root could update the package lists of the system.
    let (lists, downloads) = (cache::root()?.join("apt/lists"), folder.join("downloads"));
    for place in [&lists, &downloads] {
        fs::create_dir_all(place.join("partial")).with_context(|| place.display().to_string())?;
    }
    let config = downloads.join("apt.conf");
    fs::write(&config, private_config(&lists, &downloads))?;
    update(Command::new("apt-get").arg("-c").arg(&config));
    let mut apt = Command::new("apt-get");
    apt.arg("-c").arg(&config).args(INSTALL).args(["--download-only", "--reinstall", package]);
    run::check(&mut apt)?;
    for entry in fs::read_dir(&downloads)? {
        let file = entry?.path();
        if file.extension().is_some_and(|extension| extension == "deb") {
            run::check(Command::new("dpkg").arg("-x").arg(file).arg(folder))?;
        }
    }
    fs::remove_dir_all(&downloads).with_context(|| downloads.display().to_string())
}

/// Configuration with which apt writes only into these two folders.
fn private_config(lists: &Path, downloads: &Path) -> String {
    let (lists, downloads) = (lists.display(), downloads.display());
    format!(
        "Dir::State::Lists \"{lists}\";\nDir::Cache \"{downloads}\";\n\
         Dir::Cache::Archives \"{downloads}\";\nDebug::NoLocking true;\n#clear APT::Update;\n"
    )
}

/// Updates the package lists, which are empty in most container images. A failure is not fatal: if
/// a package is missing because of it, the next step fails.
fn update(apt: &mut Command) {
    if let Err(error) = run::check(apt.args(["update", "-qq"])) {
        eprintln!("xtask: {error}");
    }
}

/// Finds a program below the root of the system or of an unpacked package.
pub(crate) fn find(root: &Path, program: &str) -> Option<PathBuf> {
    PROGRAM_FOLDERS.iter().map(|folder| root.join(folder).join(program)).find(|it| it.is_file())
}

/// Writes the script `launcher`, which runs a program that was unpacked into `folder` with the
/// libraries there.
pub(crate) fn write_launcher(folder: &Path, program: &str, launcher: &Path) -> Result<()> {
    let path = find(folder, program).with_context(|| format!("the package has no {program}"))?;
    let platform = format!("{}-linux-gnu", std::env::consts::ARCH);
    let libraries = ["usr/lib", "lib"].map(|lib| quoted(&folder.join(lib).join(&platform)));
    let (libraries, path) = (libraries.join(":"), quoted(&path));
    write_script(launcher, &format!("export LD_LIBRARY_PATH={libraries}\nexec {path} \"$@\""))
}

fn quoted(path: &Path) -> String {
    format!("'{}'", path.display().to_string().replace('\'', r"'\''"))
}

fn write_script(path: &Path, body: &str) -> Result<()> {
    fs::create_dir_all(path.parent().context("a script lies in a folder")?)?;
    fs::write(path, format!("#!/bin/sh\n{body}\n")).with_context(|| path.display().to_string())?;
    Ok(fs::set_permissions(path, fs::Permissions::from_mode(0o755))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn launcher_passes_arguments_and_libraries_in_a_folder_with_any_name() {
        let folder = std::env::temp_dir().join(format!("xtask's debian {}", std::process::id()));
        fs::create_dir_all(folder.join("usr/sbin")).unwrap();
        std::os::unix::fs::symlink("/bin/sh", folder.join("usr/sbin/sh")).unwrap();
        let launcher = folder.join("launcher");
        assert!(write_launcher(&folder, "absent", &launcher).is_err());
        write_launcher(&folder, "sh", &launcher).unwrap();
        let said = run::output("sh", &[launcher.to_str().unwrap(), "-c", "echo $LD_LIBRARY_PATH"]);
        assert!(said.unwrap().starts_with(folder.join("usr/lib").to_str().unwrap()));
        fs::remove_dir_all(folder).unwrap();
    }
}
