//! `cargo xtask package`: creates a Debian package of the programs, with Debian's own tools.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::build::{self, Profile};
use crate::metadata::Metadata;
use crate::{prepare, run};

/// Programs that the package installs for operators.
const PROGRAMS: [&str; 3] = ["fdnode", "fddirectory", "fdctl"];
/// Other installed files, with their paths in the repository and on the machine.
const FILES: [(&str, &str); 13] = [
    ("ops/fdnode@.service", "usr/lib/systemd/system/fdnode@.service"),
    ("ops/fddirectory.service", "usr/lib/systemd/system/fddirectory.service"),
    ("ops/fd.rules.yml", "usr/share/fd/fd.rules.yml"),
    ("ops/grafana.json", "usr/share/fd/grafana.json"),
    ("cluster-config/reference.toml", "usr/share/fd/reference.toml"),
    ("README.md", "usr/share/doc/fd/README.md"),
    ("CHANGELOG.md", "usr/share/doc/fd/CHANGELOG.md"),
    ("ARCHITECTURE.md", "usr/share/doc/fd/ARCHITECTURE.md"),
    ("CONTRIBUTING.md", "usr/share/doc/fd/CONTRIBUTING.md"),
    ("docs/use/apps.png", "usr/share/doc/fd/docs/use/apps.png"),
    ("papers/LICENSE-DEJAVU", "usr/share/doc/fd/papers/LICENSE-DEJAVU"),
    ("LICENSE-MIT", "usr/share/doc/fd/copyright"),
    ("LICENSE-APACHE", "usr/share/doc/fd/LICENSE-APACHE"),
];
/// Required programs from the Debian package `dpkg-dev`.
const TOOLS: [&str; 2] = ["dpkg-deb", "dpkg-shlibdeps"];
/// Script that creates the services' user after installation, and a folder in which that user can
/// restore a city. It starts and restarts nothing, because operators upgrade one node at a time.
const AFTER_INSTALL: &str = "\
#!/bin/sh
set -e
if [ \"$1\" = configure ]; then
    getent passwd fd >/dev/null ||
        useradd --system --user-group --home-dir /var/lib/fd --shell /usr/sbin/nologin fd
    install -d -m 0750 -g fd /etc/fd
    install -d -m 0750 -o fd -g fd /var/lib/fd
    if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
fi
";

/// Builds the programs, packs them, and prints the path of the package.
pub(crate) fn package(profile: Profile) -> Result<()> {
    if let Some(missing) = TOOLS.iter().find(|tool| !run::works(tool, &["--version"])) {
        bail!("{missing} is missing: `apt-get install dpkg-dev`");
    }
    let prepared = prepare::prepare_for(profile)?;
    build::programs(&prepared, profile)?;
    let metadata = Metadata::members_only()?;
    let target = metadata.target_directory()?;
    let folder = target.join("package");
    if folder.exists() {
        fs::remove_dir_all(&folder).with_context(|| folder.display().to_string())?;
    }
    let root = folder.join("fd");
    for name in PROGRAMS {
        let to = root.join("usr/bin").join(name);
        put(&build::program(profile, name)?, &to, 0o755)?;
        run::check(Command::new("strip").arg("--strip-unneeded").arg(&to))?;
    }
    let tree = run::root()?;
    for (from, to) in FILES {
        put(&tree.join(from), &root.join(to), 0o644)?;
    }
    put_manual(&tree.join("docs"), &root.join("usr/share/doc/fd/docs"))?;
    let fdctl = root.join("usr/bin/fdctl").display().to_string();
    let completions = run::output(&fdctl, &["completions", "bash"])?;
    write(&root.join("usr/share/bash-completion/completions/fdctl"), &completions, 0o644)?;
    write(&root.join("DEBIAN/postinst"), AFTER_INSTALL, 0o755)?;
    let control = control(&version(&fdctl)?, &architecture()?, &libraries(&folder)?);
    write(&root.join("DEBIAN/control"), &control, 0o644)?;
    run::check(
        Command::new("dpkg-deb").args(["--root-owner-group", "--build"]).arg(&root).arg(&target),
    )
}

/// Copies the pages of the manual, since help texts and alerts name them.
fn put_manual(from: &Path, to: &Path) -> Result<()> {
    for entry in fs::read_dir(from).with_context(|| from.display().to_string())? {
        let entry = entry?;
        if entry.path().is_dir() {
            put_manual(&entry.path(), &to.join(entry.file_name()))?;
        } else if entry.path().extension().is_some_and(|extension| extension == "md") {
            put(&entry.path(), &to.join(entry.file_name()), 0o644)?;
        }
    }
    Ok(())
}

/// Reads the version from output such as `fdctl 0.2.0 (1a2b3c4)`.
fn version(fdctl: &str) -> Result<String> {
    let told = run::output(fdctl, &["--version"])?;
    let version = told.split_whitespace().nth(1).context("fdctl tells no version")?;
    Ok(version.to_owned())
}

fn architecture() -> Result<String> {
    Ok(run::output("dpkg", &["--print-architecture"])?.trim().to_owned())
}

/// Debian packages of the libraries that the programs need.
fn libraries(folder: &Path) -> Result<String> {
    // The tool requires the control file of a source package.
    write(&folder.join("debian/control"), "Source: fd\n\nPackage: fd\nArchitecture: any\n", 0o644)?;
    let programs = PROGRAMS.map(|name| format!("fd/usr/bin/{name}"));
    let mut command = Command::new("dpkg-shlibdeps");
    let output = command.arg("-O").args(programs).current_dir(folder).output();
    let output = output.context("cannot run dpkg-shlibdeps")?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let depends = text.trim().strip_prefix("shlibs:Depends=").map(str::to_owned);
    depends.with_context(|| String::from_utf8_lossy(&output.stderr).into_owned())
}

fn control(version: &str, architecture: &str, libraries: &str) -> String {
    format!(
        "Package: fd\nVersion: {version}\nArchitecture: {architecture}\nSection: net\n\
         Priority: optional\nMaintainer: the fd authors <fd@example.org>\n\
         Depends: {libraries}, ca-certificates, passwd\n\
         Description: food delivery for a city\n \
         Three copies of fdnode run the whole business of a city: restaurants, orders,\n \
         payments, couriers and live tracking. fdctl is the operators' tool.\n"
    )
}

fn put(from: &Path, to: &PathBuf, mode: u32) -> Result<()> {
    make_folder(to)?;
    fs::copy(from, to).with_context(|| format!("copying {}", from.display()))?;
    Ok(fs::set_permissions(to, fs::Permissions::from_mode(mode))?)
}

fn write(to: &Path, text: &str, mode: u32) -> Result<()> {
    make_folder(to)?;
    fs::write(to, text).with_context(|| format!("writing {}", to.display()))?;
    Ok(fs::set_permissions(to, fs::Permissions::from_mode(mode))?)
}

fn make_folder(of: &Path) -> Result<()> {
    let folder = of.parent().context("a file lies in a folder")?;
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_packaged_file_is_in_the_repository() {
        let tree = run::root().unwrap();
        for (from, _) in FILES {
            assert!(tree.join(from).is_file(), "{from}");
        }
    }

    #[test]
    fn debian_control_file_has_no_empty_field() {
        let text = control("0.2.0", "amd64", "libc6 (>= 2.34)");
        let fields = text.lines().filter(|line| !line.starts_with(' '));
        assert!(fields.clone().count() > 7);
        for field in fields {
            assert!(field.split_once(": ").is_some_and(|(_, value)| !value.is_empty()), "{field}");
        }
    }
}
